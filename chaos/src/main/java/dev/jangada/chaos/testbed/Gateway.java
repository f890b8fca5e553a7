package dev.jangada.chaos.testbed;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The process that holds the network namespace of a test bed's bridge. It is an HTTP CONNECT proxy on a Unix socket,
 * which is the only way into the test bed's network: such a socket is a file, so it can be reached from any network
 * namespace.
 */
public final class Gateway {
    /** The name of the socket in the working directory. */
    static final String SOCKET = "gateway.socket";

    private static final Pattern REQUEST = Pattern.compile("CONNECT ([^ :]+):([0-9]{1,5}) ");
    private static final int MAX_REQUEST_BYTES = 4_096;
    private static final int CONNECT_TIMEOUT_MILLIS = 2_000;

    private Gateway() {}

    /** Serves until standard input ends. There are no arguments. */
    public static void main(String[] arguments) throws IOException {
        try (ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            server.bind(UnixDomainSocketAddress.of(SOCKET));
            Relay.start(server, Gateway::connect);
            System.out.println("ready");
            System.in.transferTo(OutputStream.nullOutputStream());
        }
    }

    private static SocketChannel connect(SocketChannel caller) throws IOException {
        Matcher request = REQUEST.matcher(readRequest(caller));
        if (!request.lookingAt()) {
            answer(caller, "405 Only CONNECT is supported");
            throw new IOException("not a CONNECT request");
        }
        SocketChannel target = SocketChannel.open();
        try {
            InetSocketAddress address = new InetSocketAddress(request.group(1), Integer.parseInt(request.group(2)));
            target.socket().connect(address, CONNECT_TIMEOUT_MILLIS);
            answer(caller, "200 OK");
            return target;
        } catch (IOException e) {
            target.close();
            answer(caller, "502 " + e.getMessage());
            throw e;
        }
    }

    /** Reads one byte at a time, because what follows the request belongs to the target. */
    private static String readRequest(SocketChannel caller) throws IOException {
        StringBuilder request = new StringBuilder();
        ByteBuffer one = ByteBuffer.allocate(1);
        while (request.indexOf("\r\n\r\n") < 0) {
            if (request.length() >= MAX_REQUEST_BYTES || caller.read(one.clear()) < 0) {
                throw new IOException("the request is incomplete");
            }
            request.append((char) one.get(0));
        }
        return request.toString();
    }

    private static void answer(SocketChannel caller, String status) throws IOException {
        caller.write(StandardCharsets.US_ASCII.encode("HTTP/1.1 " + status + "\r\n\r\n"));
    }
}
