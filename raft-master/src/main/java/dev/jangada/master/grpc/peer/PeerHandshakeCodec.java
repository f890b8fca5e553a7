package dev.jangada.master.grpc.peer;

import dev.jangada.master.codec.MalformedMessageException;
import dev.jangada.master.replication.PeerHandshake;
import dev.jangada.master.replication.PeerHandshake.KnownPeer;
import dev.jangada.protocol.v1.HandshakeMessage;
import dev.jangada.protocol.v1.KnownMaster;
import dev.jangada.protocol.v1.RequestHeader;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Converts a {@link PeerHandshake} to and from protobuf. */
public final class PeerHandshakeCodec {
    private static final Pattern WORD = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,99}(\\+[0-9a-f]{8})?");
    private static final Pattern ADDRESS = Pattern.compile("[!-~]{1,260}");
    private static final int KNOWN_MAX = 1_000;

    private PeerHandshakeCodec() {}

    /** Encodes a handshake. */
    public static HandshakeMessage encode(PeerHandshake handshake) {
        HandshakeMessage.Builder message = HandshakeMessage.newBuilder()
                .setHeader(RequestHeader.newBuilder().setClusterId(handshake.cluster()))
                .setMaster(handshake.master())
                .setApiAddress(handshake.api())
                .setDisk(handshake.disk())
                .setBoot(handshake.boot())
                .setStart(handshake.start())
                .setGeneration(handshake.generation())
                .setIndex(handshake.index())
                .setRunning(handshake.runs())
                .setKnownFormat(handshake.formats().known())
                .setAgreedFormat(handshake.formats().agreed())
                .setHeapBytes(handshake.heapBytes());
        for (KnownPeer known : handshake.known()) {
            message.addKnown(KnownMaster.newBuilder()
                    .setMaster(known.master())
                    .setApiAddress(known.api())
                    .setDisk(known.disk())
                    .setBoot(known.boot())
                    .setStart(known.start())
                    .setIndex(known.index()));
        }
        return message.build();
    }

    /** Decodes a handshake. Every field is validated, because the values are later written to a line-based file. */
    public static PeerHandshake decode(HandshakeMessage message) throws MalformedMessageException {
        if (message.getKnownCount() > KNOWN_MAX) {
            throw new MalformedMessageException("a master knows " + message.getKnownCount() + " others");
        }
        List<KnownPeer> known = new ArrayList<>();
        for (KnownMaster one : message.getKnownList()) {
            known.add(new KnownPeer(
                    word("master", one.getMaster()),
                    address(one.getApiAddress()),
                    word("disk", one.getDisk()),
                    one.getBoot(),
                    word("start", one.getStart()),
                    one.getIndex()));
        }
        return new PeerHandshake(
                word("cluster", message.getHeader().getClusterId()),
                word("master", message.getMaster()),
                address(message.getApiAddress()),
                message.getDisk().isEmpty() ? "" : word("disk", message.getDisk()),
                message.getBoot(),
                word("start", message.getStart()),
                message.getGeneration(),
                message.getIndex(),
                message.getRunning(),
                new PeerHandshake.Formats(message.getKnownFormat(), message.getAgreedFormat()),
                message.getHeapBytes(),
                known);
    }

    private static String word(String what, String text) throws MalformedMessageException {
        if (!WORD.matcher(text).matches()) {
            throw new MalformedMessageException("'" + text + "' is no id of a " + what);
        }
        return text;
    }

    private static String address(String text) throws MalformedMessageException {
        if (!ADDRESS.matcher(text).matches()) {
            throw new MalformedMessageException("'" + text + "' is no address");
        }
        return text;
    }
}
