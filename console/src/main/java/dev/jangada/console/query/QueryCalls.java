package dev.jangada.console.query;

import dev.jangada.console.monitor.MetricHistory;
import dev.jangada.master.MasterParts;
import dev.jangada.master.codec.MalformedMessageException;
import dev.jangada.master.grpc.RequestGuard;
import dev.jangada.master.grpc.Responses;
import dev.jangada.master.grpc.service.StateQueries;
import dev.jangada.protocol.v1.ClientGrpc;
import dev.jangada.protocol.v1.PeerGrpc;
import io.grpc.MethodDescriptor;
import io.grpc.ServerMethodDefinition;
import io.grpc.stub.ServerCalls;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Lists the gRPC calls that the console implements for a master. */
public final class QueryCalls {
    private QueryCalls() {}

    private interface Query<Q, A> {
        CompletableFuture<A> answer(Q request) throws MalformedMessageException;
    }

    /** Returns the calls, which read the state of {@code master} and the metrics in {@code history}. */
    public static List<ServerMethodDefinition<?, ?>> of(MasterParts master, MetricHistory history) {
        RequestGuard guard = master.guard();
        StateQueries reads = new StateQueries(guard, master.peers());
        Queries queries = new Queries(guard, reads, master.peers(), master.workers(), history);
        Inspections inspections = new Inspections(guard, reads, master.workers(), master.configuration()::warehouse);
        return List.of(
                unary(guard, ClientGrpc.getExplainJobMethod(), queries::explanation),
                unary(guard, ClientGrpc.getListAttemptsMethod(), queries::attempts),
                unary(guard, ClientGrpc.getGetJobLogsMethod(), queries::logs),
                unary(guard, ClientGrpc.getGetJobGraphMethod(), queries::graph),
                unary(guard, ClientGrpc.getListStepsMethod(), queries::steps),
                unary(guard, ClientGrpc.getGetStepMethod(), queries::step),
                unary(guard, ClientGrpc.getGetMetricHistoryMethod(), queries::metrics),
                unary(
                        guard,
                        ClientGrpc.getGetCallerMethod(),
                        request -> CompletableFuture.completedFuture(queries.caller(request))),
                unary(guard, ClientGrpc.getGetProfileMethod(), inspections::profile),
                unary(guard, ClientGrpc.getGetThreadDumpMethod(), inspections::threads),
                unary(guard, ClientGrpc.getPreviewOutputMethod(), inspections::output),
                unary(guard, ClientGrpc.getListDataSetsMethod(), inspections::dataSets),
                unary(guard, ClientGrpc.getPreviewDataSetMethod(), inspections::dataSet),
                unary(guard, ClientGrpc.getGetStatusMethod(), queries::status),
                unary(guard, ClientGrpc.getListEventsMethod(), queries::events),
                unary(guard, ClientGrpc.getGetUsageMethod(), queries::usage),
                unary(guard, PeerGrpc.getGetSamplesMethod(), queries::samples));
    }

    private static <Q, A> ServerMethodDefinition<Q, A> unary(
            RequestGuard guard, MethodDescriptor<Q, A> method, Query<Q, A> query) {
        return ServerMethodDefinition.create(
                method,
                ServerCalls.asyncUnaryCall(
                        (request, call) -> Responses.answer(guard, call, () -> query.answer(request))));
    }
}
