package dev.jangada.master.grpc;

import dev.jangada.common.Causes;
import dev.jangada.core.command.Reply;
import dev.jangada.core.state.ClusterState;
import dev.jangada.master.codec.MalformedMessageException;
import dev.jangada.master.leader.CommandResult;
import dev.jangada.master.leader.OverloadedException;
import dev.jangada.master.leader.RefusalDetails;
import dev.jangada.master.replication.NotLeadingException;
import dev.jangada.master.view.ResponseDates;
import dev.jangada.protocol.Errors;
import dev.jangada.protocol.v1.ErrorCode;
import dev.jangada.protocol.v1.ErrorDetail;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Completes unary gRPC calls from futures, and maps exceptions to gRPC statuses. */
public final class Responses {
    private static final Logger LOG = LoggerFactory.getLogger(Responses.class);

    private Responses() {}

    /** Starts the work of a call. It may throw to refuse the call. */
    public interface Work<T> {
        CompletableFuture<T> begin() throws MalformedMessageException;
    }

    /** Runs {@code work} and completes {@code call} with its result or failure. Log times are sent as dates. */
    public static <T> void answer(RequestGuard guard, StreamObserver<T> call, Work<T> work) {
        CompletableFuture<T> answer;
        try {
            answer = work.begin();
        } catch (MalformedMessageException | RuntimeException e) {
            call.onError(status(guard, e));
            return;
        }
        var unused = answer.whenComplete((value, failure) -> {
            if (failure != null) {
                call.onError(status(guard, failure));
            } else {
                call.onNext(ResponseDates.of(value, guard.core().read(ClusterState::dates)));
                call.onCompleted();
            }
        });
    }

    /** Returns the gRPC status for {@code failure}. */
    public static StatusRuntimeException status(RequestGuard guard, Throwable failure) {
        Throwable cause = Causes.unwrap(failure);
        if (cause instanceof StatusRuntimeException refusal) {
            return refusal;
        }
        if (cause instanceof NotLeadingException) {
            return guard.notLeading();
        }
        if (cause instanceof OverloadedException) {
            return Errors.exception(ErrorCode.OVERLOADED, String.valueOf(cause.getMessage()));
        }
        if (cause instanceof MalformedMessageException) {
            return Errors.exception(ErrorCode.INVALID, String.valueOf(cause.getMessage()));
        }
        LOG.error("a call failed", cause);
        return Errors.exception(ErrorDetail.newBuilder()
                .setCode(ErrorCode.INTERNAL)
                .setMessage("the master could not process this request (" + cause + "); see its log for details")
                .setOutcomeUnknown(true)
                .build());
    }

    /** Returns the result if the command was accepted, and otherwise throws the refusal. */
    public static CommandResult accepted(CommandResult decided) {
        if (decided.reply() instanceof Reply.Refused refused) {
            throw Errors.exception(RefusalDetails.detail(refused));
        }
        return decided;
    }
}
