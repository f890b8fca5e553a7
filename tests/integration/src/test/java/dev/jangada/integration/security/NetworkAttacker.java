package dev.jangada.integration.security;

import dev.jangada.protocol.HostPort;
import dev.jangada.protocol.Transport;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.ClientGrpc;
import dev.jangada.protocol.v1.FetchRequest;
import dev.jangada.protocol.v1.Hello;
import dev.jangada.protocol.v1.ListJobsRequest;
import dev.jangada.protocol.v1.TaskStage;
import dev.jangada.protocol.v1.WorkerDetails;
import dev.jangada.protocol.v1.WorkerGrpc;
import dev.jangada.protocol.v1.WorkerMessage;
import dev.jangada.security.Credentials;
import dev.jangada.security.Role;
import dev.jangada.security.Security;
import dev.jangada.security.Tls;
import dev.jangada.worker.shuffle.Frames;
import io.grpc.CallOptions;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Sends handcrafted requests to the ports of a cluster. Each method returns the response. */
final class NetworkAttacker {
    private NetworkAttacker() {}

    private static String atPort(String address, Path identity, Function<ManagedChannel, String> call) {
        ManagedChannel channel =
                Transport.open(NettyChannelBuilder.forTarget(address), Security.of(Credentials.in(identity)));
        try {
            return call.apply(channel);
        } catch (StatusRuntimeException e) {
            return String.valueOf(e.getMessage());
        } finally {
            channel.shutdownNow();
        }
    }

    /** Calls any method with an empty message. */
    static String call(String address, Path identity, String method, Metadata headers) {
        return atPort(
                address,
                identity,
                channel -> "answered "
                        + ClientCalls.blockingUnaryCall(
                                ClientInterceptors.intercept(
                                        channel, MetadataUtils.newAttachHeadersInterceptor(headers)),
                                ClientGrpc.getListJobsMethod().toBuilder()
                                        .setFullMethodName(method)
                                        .build(),
                                CallOptions.DEFAULT,
                                ListJobsRequest.getDefaultInstance()));
    }

    static String hello(String address, Path identity, String worker) {
        Hello.Builder hello = Hello.newBuilder()
                .setWorker(worker)
                .setIncarnation("other")
                .setDetails(WorkerDetails.newBuilder().setSlots(1));
        return atPort(
                address,
                identity,
                channel -> ClientCalls.blockingServerStreamingCall(
                                channel,
                                WorkerGrpc.getSessionMethod(),
                                CallOptions.DEFAULT,
                                WorkerMessage.newBuilder().setHello(hello).build())
                        .next()
                        .toString());
    }

    /** Requests a map output of {@code job} from a data port, and copies all traffic to {@code recording}. */
    static String fetch(HostPort at, Credentials shown, String job, OutputStream recording) throws IOException {
        Socket tapped = new Socket(at.host(), at.port()) {
            @Override
            public OutputStream getOutputStream() throws IOException {
                return new FilterOutputStream(super.getOutputStream()) {
                    @Override
                    public void write(byte[] bytes, int from, int length) throws IOException {
                        recording.write(bytes, from, length);
                        out.write(bytes, from, length);
                    }
                };
            }
        };
        try (Socket socket =
                Tls.client(shown, Role.WORKER).getSocketFactory().createSocket(tapped, at.host(), at.port(), true)) {
            socket.getOutputStream()
                    .write(Frames.of(FetchRequest.newBuilder()
                            .setMap(AttemptRef.newBuilder().setJob(job).setStage(TaskStage.MAP))
                            .build()));
            byte[] answer = new byte[1_000];
            return new String(answer, 0, socket.getInputStream().read(answer), StandardCharsets.ISO_8859_1);
        }
    }

    /** Sends {@code bytes}, and reads until the peer closes the connection. */
    static String send(HostPort at, byte[] bytes) throws IOException {
        try (Socket socket = new Socket(at.host(), at.port())) {
            socket.getOutputStream().write(bytes);
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
        } catch (SocketException e) {
            return "reset";
        }
    }

    /**
     * Opens 10,000 connections from a separate address, and runs {@code meanwhile} while the accepted ones stay open.
     */
    static String flood(InetSocketAddress at, Runnable meanwhile) throws IOException {
        List<Socket> held = new ArrayList<>();
        String said = "";
        try {
            for (int i = 0; i < 10_000; i++) {
                held.add(new Socket(at.getAddress(), at.getPort(), InetAddress.getByName("127.0.0.9"), 0));
                if (i % 500 == 499) {
                    for (Socket socket : held) {
                        if (!socket.isClosed() && socket.getInputStream().available() > 0) {
                            byte[] words = socket.getInputStream()
                                    .readNBytes(socket.getInputStream().available());
                            said = words.length > said.length() ? new String(words, StandardCharsets.ISO_8859_1) : said;
                            socket.close();
                        }
                    }
                }
            }
            meanwhile.run();
            return said;
        } finally {
            for (Socket socket : held) {
                socket.close();
            }
        }
    }
}
