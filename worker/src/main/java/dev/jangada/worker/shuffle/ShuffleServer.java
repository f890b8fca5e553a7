package dev.jangada.worker.shuffle;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.stream.ChunkedWriteHandler;
import io.netty.handler.timeout.IdleStateHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;

/**
 * The server from which other workers fetch map outputs. {@code docs/internals/formats/data-port.md} describes the
 * protocol.
 */
public final class ShuffleServer implements Closeable {

    /**
     * One thread per core, because TLS encrypts in these threads. Small hosts get more, because a thread that sends an
     * uncached file blocks on the disk, which stalls its other connections.
     */
    private static final int THREADS =
            Math.max(4, Math.min(64, Runtime.getRuntime().availableProcessors()));

    private static final int IDLE_SECONDS = 300;
    private static final int WAITING_CONNECTIONS = 1024;
    /** Each connection may hold several open files. */
    static final int MAX_CONNECTIONS = 4096;

    private final ServerBootstrap bootstrap;
    private final EventLoopGroup threads;
    private volatile Channel listening;

    /** Limits the number of open connections. Further clients wait in the kernel's backlog. */
    private static final class Acceptor {
        private final int most;
        private int open;

        Acceptor(int maxCount) {
            this.most = maxCount;
        }

        void opened(Channel connection) {
            count(connection.parent(), 1);
            connection.closeFuture().addListener(closed -> count(connection.parent(), -1));
        }

        private synchronized void count(Channel listening, int change) {
            open += change;
            if (listening.isOpen()) {
                listening.config().setAutoRead(open < most);
            }
        }
    }

    private ShuffleServer(ServerBootstrap bootstrap, Channel listening, EventLoopGroup threads) {
        this.bootstrap = bootstrap;
        this.listening = listening;
        this.threads = threads;
    }

    /**
     * Starts listening.
     *
     * @throws IOException if the address cannot be bound
     */
    public static ShuffleServer start(InetSocketAddress address, ShuffleService service) throws IOException {
        return start(address, service, MAX_CONNECTIONS);
    }

    /** Starts listening, with the given connection limit. */
    static ShuffleServer start(InetSocketAddress address, ShuffleService service, int connections) throws IOException {
        Acceptor acceptor = new Acceptor(connections);
        EventLoopGroup threads = new MultiThreadIoEventLoopGroup(
                THREADS, new DefaultThreadFactory("shuffle-server", true), NioIoHandler.newFactory());
        ServerBootstrap bootstrap = new ServerBootstrap()
                .group(threads)
                .channel(NioServerSocketChannel.class)
                .option(ChannelOption.SO_BACKLOG, WAITING_CONNECTIONS)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childHandler(new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel connection) {
                        acceptor.opened(connection);
                        if (!service.guard().accept(connection)) {
                            ChannelFuture unused = connection.close();
                            return;
                        }
                        connection
                                .pipeline()
                                .addLast(new IdleStateHandler(true, 0, 0, IDLE_SECONDS, TimeUnit.SECONDS))
                                .addLast(new ChunkedWriteHandler())
                                .addLast(new RequestDecoder())
                                .addLast(new RequestHandler(service));
                    }
                });
        ChannelFuture bound = bootstrap.bind(address).awaitUninterruptibly();
        ShuffleServer server = new ShuffleServer(bootstrap, bound.channel(), threads);
        if (!bound.isSuccess()) {
            server.close();
            throw new IOException("cannot listen on " + address, bound.cause());
        }
        return server;
    }

    /**
     * Listens on another address of this host instead, with the same port. Open connections stay open.
     *
     * @throws IOException if the address cannot be bound; the server then keeps its old address
     */
    public void moveTo(InetAddress address) throws IOException {
        ChannelFuture bound = bootstrap.bind(address, port()).awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw new IOException("cannot listen on " + address.getHostAddress() + ": " + bound.cause(), bound.cause());
        }
        Channel old = listening;
        listening = bound.channel();
        old.close().awaitUninterruptibly();
    }

    /** Returns the port that the server listens on. */
    public int port() {
        return ((InetSocketAddress) listening.localAddress()).getPort();
    }

    /** Stops listening and closes all connections. */
    @Override
    public void close() {
        listening.close().awaitUninterruptibly();
        threads.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    }
}
