package dev.jangada.worker.shuffle;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.jangada.protocol.v1.FetchRequest;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.util.List;

/** Decodes the request frames of a data port connection. */
final class RequestDecoder extends ByteToMessageDecoder {

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> requests)
            throws FetchException, InvalidProtocolBufferException {
        if (in.readableBytes() < FrameHeader.BYTES) {
            return;
        }
        FrameHeader header = FrameHeader.decode(in.nioBuffer(in.readerIndex(), FrameHeader.BYTES));
        if (in.readableBytes() < FrameHeader.BYTES + header.length()) {
            return;
        }
        in.skipBytes(FrameHeader.BYTES);
        byte[] message = new byte[header.length()];
        in.readBytes(message);
        requests.add(FetchRequest.parseFrom(header.verify(message)));
    }
}
