package dev.jangada.master.ratis.workaround;

import java.util.Optional;
import java.util.function.Function;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.Status;

/** The two ways in which a filter keeps a request from reaching Ratis as it was sent. */
final class Listeners {
    private Listeners() {}

    /** Passes on what {@code rewrite} returns for each message, which must have the class of that message. */
    static <Q> ServerCall.Listener<Q> rewriting(ServerCall.Listener<Q> next, Function<Object, Object> rewrite) {
        return new SimpleForwardingServerCallListener<>(next) {
            @Override
            @SuppressWarnings("unchecked")
            public void onMessage(Q message) {
                super.onMessage((Q) rewrite.apply(message));
            }
        };
    }

    /** Closes the call at the first message for which {@code refusal} has a status. Ratis sees a cancelled call. */
    static <Q> ServerCall.Listener<Q> refusing(
            ServerCall<Q, ?> call, ServerCall.Listener<Q> next, Function<Q, Optional<Status>> refusal) {
        return new SimpleForwardingServerCallListener<>(next) {
            private boolean isRefused;

            @Override
            public void onMessage(Q message) {
                if (isRefused) {
                    return;
                }
                Optional<Status> status = refusal.apply(message);
                if (status.isPresent()) {
                    isRefused = true;
                    call.close(status.get(), new Metadata());
                    super.onCancel();
                } else {
                    super.onMessage(message);
                }
            }

            @Override
            public void onHalfClose() {
                if (!isRefused) {
                    super.onHalfClose();
                }
            }

            @Override
            public void onCancel() {
                if (!isRefused) {
                    super.onCancel();
                }
            }
        };
    }
}
