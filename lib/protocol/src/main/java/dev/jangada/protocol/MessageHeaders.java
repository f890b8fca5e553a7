package dev.jangada.protocol;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import dev.jangada.protocol.v1.RequestHeader;
import dev.jangada.protocol.v1.ResponseHeader;

/** Reads and sets the {@code header} field of any request or response of the {@code Client} service. */
public final class MessageHeaders {
    private static final String FIELD = "header";

    private MessageHeaders() {}

    /** Returns a copy of {@code request} with this header. */
    @SuppressWarnings("unchecked") // a message's builder builds its own type
    public static <Q extends Message> Q with(Q request, RequestHeader header) {
        return (Q) request.toBuilder()
                .setField(request.getDescriptorForType().findFieldByName(FIELD), header)
                .build();
    }

    /** Returns the header of a response, or an empty header if it has none. */
    public static ResponseHeader of(Message answer) {
        FieldDescriptor field = answer.getDescriptorForType().findFieldByName(FIELD);
        return field == null ? ResponseHeader.getDefaultInstance() : (ResponseHeader) answer.getField(field);
    }
}
