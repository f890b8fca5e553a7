package dev.jangada.chaos.proxy;

import dev.jangada.common.DaemonThreads;
import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * The TCP proxies of a cluster. Each listens on a node's advertised address and forwards to its real address.
 * Half-closed connections are closed completely, because Jangada's protocols do not use them.
 *
 * <p>Thread-safe. One event loop forwards all data. While any rule is set, a new connection waits until its caller is
 * identified. These lookups run in parallel: a queue would delay links that no fault has touched, and an election opens
 * many connections at once.
 */
public final class Proxies implements AutoCloseable {
    private static final int CONNECT_MILLIS = 5_000;
    private static final int MAX_PARALLEL_LOOKUPS = 64;

    private final Callers callers;
    private final LinkRules rules = new LinkRules();
    private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final List<Channel> servers = new CopyOnWriteArrayList<>();
    private final Map<Integer, String> nodes = new ConcurrentHashMap<>();
    private final List<Forwarder> forwarders = new CopyOnWriteArrayList<>();
    private final ExecutorService asking =
            Executors.newFixedThreadPool(MAX_PARALLEL_LOOKUPS, DaemonThreads.named("chaos-proxy-callers"));

    private volatile boolean isRuleComing;

    /** How long a new connection to each port is held before it is forwarded. */
    private final Map<Integer, Duration> openingDelays = new ConcurrentHashMap<>();

    /** Finds the process at the other end of a connection. */
    @FunctionalInterface
    public interface Callers {
        /**
         * Returns the node that connected from a local port to a proxy's port, or {@link Link#CLIENT} if it is not a
         * node.
         */
        String name(int callerPort, int proxyPort);
    }

    /** Creates an empty set of proxies. */
    public Proxies(Callers callers) {
        this.callers = callers;
    }

    /** Returns once the rules apply to all data that is sent afterwards. */
    private void applyRulesAndWait() {
        if (!loop.isShuttingDown()) {
            var unused = loop.next().submit(this::applyRules).awaitUninterruptibly();
        }
    }

    private void applyRules() {
        forwarders.forEach(Forwarder::applyRule);
    }

    /**
     * Adds a proxy.
     *
     * @param node the node behind the proxy
     * @param at the address on which to listen; port 0 selects a free port
     * @param host the host on which the node listens, at the same port
     * @return the port
     */
    public int add(String node, InetSocketAddress at, String host) {
        ChannelFuture bound = new ServerBootstrap()
                .group(loop)
                .channel(NioServerSocketChannel.class)
                .option(ChannelOption.SO_REUSEADDR, true)
                .childOption(ChannelOption.AUTO_READ, false)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childHandler(new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel caller) {
                        accept(node, host, caller);
                    }
                })
                .bind(at)
                .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw new IllegalStateException("the proxy of " + node + " cannot listen at " + at, bound.cause());
        }
        servers.add(bound.channel());
        int port = ((InetSocketAddress) bound.channel().localAddress()).getPort();
        nodes.put(port, node);
        return port;
    }

    /** Returns the ports of the proxies in front of a node. */
    public List<Integer> ports(String node) {
        return nodes.keySet().stream()
                .filter(port -> node.equals(nodes.get(port)))
                .sorted()
                .toList();
    }

    private void accept(String node, String host, Channel caller) {
        int port = ((InetSocketAddress) caller.localAddress()).getPort();
        int callerPort = ((InetSocketAddress) caller.remoteAddress()).getPort();
        LazyLink link = new LazyLink(() -> new Link(callers.name(callerPort, port), node));
        Runnable connectNow = () -> connect(link, new InetSocketAddress(host, port), caller);
        Duration delay = openingDelays.get(port);
        Runnable connect = delay == null
                ? connectNow
                : () -> {
                    var unused = caller.eventLoop().schedule(connectNow, delay.toNanos(), TimeUnit.NANOSECONDS);
                };
        if (!isRuleComing && rules.isEmpty()) {
            connect.run();
            return;
        }
        asking.execute(() -> {
            if (caller.isOpen()) {
                var unused = link.get();
                caller.eventLoop().execute(connect);
            }
        });
    }

    private void connect(LazyLink link, InetSocketAddress address, Channel caller) {
        if (isReset(link)) {
            Forwarder.reset(caller);
            return;
        }
        ChannelFuture connecting = new Bootstrap()
                .group(caller.eventLoop())
                .channel(NioSocketChannel.class)
                .option(ChannelOption.AUTO_READ, false)
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS)
                .handler(new ChannelInboundHandlerAdapter())
                .connect(address);
        connecting.addListener(done -> {
            if (done.isSuccess() && caller.isActive() && !isReset(link)) {
                join(link, caller, connecting.channel());
            } else {
                Forwarder.reset(caller);
                Forwarder.reset(connecting.channel());
            }
        });
    }

    private boolean isReset(LazyLink link) {
        return rules.of(link).kind() == LinkRule.Kind.RESET
                || rules.of(link.reversed()).kind() == LinkRule.Kind.RESET;
    }

    private void join(LazyLink link, Channel caller, Channel node) {
        Forwarder there = new Forwarder(link, rules, caller, node);
        Forwarder back = new Forwarder(link.reversed(), rules, node, caller);
        forwarders.add(there);
        forwarders.add(back);
        caller.pipeline().addLast(there, new WritabilityListener(back));
        node.pipeline().addLast(back, new WritabilityListener(there));
        caller.closeFuture()
                .addListener(
                        closed -> node.closeFuture().addListener(both -> forwarders.removeAll(List.of(there, back))));
        there.applyRule();
        back.applyRule();
    }

    /** Notifies the forwarder that writes to a channel when the channel's writability changes. */
    private static final class WritabilityListener extends ChannelInboundHandlerAdapter {
        private final Forwarder towards;

        WritabilityListener(Forwarder towards) {
            this.towards = towards;
        }

        @Override
        public void channelWritabilityChanged(ChannelHandlerContext context) {
            towards.applyRule();
        }
    }

    /** Sets the rules of the given links. Other links keep theirs. */
    public void set(Map<Link, LinkRule> changes) {
        isRuleComing = true; // Otherwise the event loop would have to identify the connections that open meanwhile.
        forwarders.forEach(Forwarder::identify);
        rules.set(changes);
        applyRulesAndWait();
        isRuleComing = false;
    }

    /** Sets the rule for all links between two groups of nodes, in both directions. */
    public void between(List<String> ones, List<String> others, LinkRule rule) {
        Map<Link, LinkRule> changes = new HashMap<>();
        for (String one : ones) {
            for (String other : others) {
                Link link = new Link(one, other);
                changes.put(link, rule);
                changes.put(link.reversed(), rule);
            }
        }
        set(changes);
    }

    /**
     * Holds each new connection to a port for a time, as slow name resolution or TLS would. It then has its full speed.
     */
    public void delayOpening(int port, Duration delay) {
        openingDelays.put(port, delay);
    }

    /** Removes all rules and delays. */
    public void heal() {
        openingDelays.clear();
        rules.clear();
        applyRulesAndWait();
    }

    /** Returns whether any bytes are waiting at a link with the rule {@link LinkRule#HOLD}. */
    public boolean isHoldingBytes() {
        return forwarders.stream().anyMatch(Forwarder::isHoldingBytes);
    }

    /** Returns the number of open connections. */
    public int connections() {
        return forwarders.size() / 2;
    }

    @Override
    public void close() {
        asking.shutdownNow();
        servers.forEach(server -> {
            var unused = server.close();
        });
        loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    }
}
