package dev.jangada.storage.s3.client;

import dev.jangada.common.DaemonThreads;
import dev.jangada.storage.StorageRetries;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;

/**
 * Adds a write timeout to an HTTP client, and reports each response as progress. Thread-safe.
 *
 * <p>The JDK's socket timeout applies only to reads. A write to a store that has stopped reading blocks forever, and so
 * does closing its TLS socket. A request with a body is therefore sent by another thread. That thread is abandoned if
 * it takes no bytes from the body for the duration of the timeout. An upload that is slow but progressing never times
 * out.
 */
final class WriteTimeoutHttpClient implements SdkHttpClient {

    /** The thread limit. It includes abandoned threads, which end when the kernel drops their connections. */
    private static final int MAX_THREADS = 1_024;

    private static final ExecutorService THREADS = new ThreadPoolExecutor(
            0,
            MAX_THREADS,
            10,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            DaemonThreads.shared("s3-send", WriteTimeoutHttpClient.class.getClassLoader()));

    private final SdkHttpClient client;
    private final Duration timeout;

    WriteTimeoutHttpClient(SdkHttpClient client, Duration timeout) {
        this.client = client;
        this.timeout = timeout;
    }

    @Override
    public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
        return new Call(request);
    }

    @Override
    public String clientName() {
        return client.clientName();
    }

    @Override
    public void close() {
        client.close();
    }

    private final class Call implements ExecutableHttpRequest {
        private final ExecutableHttpRequest request;
        private final boolean hasBody;
        private volatile long progressNanos;
        private volatile boolean isAbandoned;

        Call(HttpExecuteRequest original) {
            HttpExecuteRequest.Builder watched = HttpExecuteRequest.builder().request(original.httpRequest());
            original.metricCollector().ifPresent(watched::metricCollector);
            original.contentStreamProvider().map(this::watch).ifPresent(watched::contentStreamProvider);
            this.hasBody = original.contentStreamProvider().isPresent();
            this.request = client.prepareRequest(watched.build());
        }

        private ContentStreamProvider watch(ContentStreamProvider body) {
            return () -> new WatchedBody(body.newStream());
        }

        @Override
        public HttpExecuteResponse call() throws IOException {
            HttpExecuteResponse response = hasBody ? sendInAnotherThread() : request.call();
            StorageRetries.reportProgress();
            return response;
        }

        private HttpExecuteResponse sendInAnotherThread() throws IOException {
            progressNanos = System.nanoTime();
            try {
                return await(THREADS.submit(request));
            } catch (RejectedExecutionException e) {
                throw new IOException(MAX_THREADS + " uploads of this process are waiting for the store", e);
            } catch (InterruptedException e) {
                abort();
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("the request was stopped");
            } catch (ExecutionException e) {
                if (e.getCause() instanceof RuntimeException unchecked) {
                    throw unchecked;
                }
                throw e.getCause() instanceof IOException failure ? failure : new IOException(e.getCause());
            }
        }

        private HttpExecuteResponse await(Future<HttpExecuteResponse> response)
                throws IOException, InterruptedException, ExecutionException {
            while (true) {
                long seen = progressNanos;
                try {
                    return response.get(seen + timeout.toNanos() - System.nanoTime(), TimeUnit.NANOSECONDS);
                } catch (TimeoutException e) {
                    if (seen == progressNanos) {
                        abort();
                        throw new SocketTimeoutException("no progress for " + timeout.toMillis() + " ms");
                    }
                }
            }
        }

        @Override
        public void abort() {
            isAbandoned = true;
            try {
                THREADS.execute(request::abort);
            } catch (RejectedExecutionException e) {
                // The sender closes the connection when its write returns.
            }
        }

        /**
         * Records progress, and fails once the request is abandoned, because the caller then reuses the body's buffer.
         */
        private final class WatchedBody extends FilterInputStream {
            WatchedBody(InputStream body) {
                super(body);
            }

            @Override
            public int read() throws IOException {
                progress();
                return super.read();
            }

            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                progress();
                return super.read(bytes, offset, length);
            }

            private void progress() throws IOException {
                if (isAbandoned) {
                    throw new InterruptedIOException("the request was abandoned");
                }
                progressNanos = System.nanoTime();
            }
        }
    }
}
