package dev.jangada.client.internal.rpc;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.client.RefusedException;
import dev.jangada.client.address.MasterAddresses;
import dev.jangada.protocol.Errors;
import dev.jangada.protocol.v1.ClientGrpc;
import dev.jangada.protocol.v1.ErrorCode;
import dev.jangada.protocol.v1.GetJobRequest;
import dev.jangada.protocol.v1.JobResponse;
import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.Test;

class MasterClientTest {

    /** Responds only after the client has stopped looking for a leader, as happens on an overloaded machine. */
    private static final class LateMaster extends ClientGrpc.ClientImplBase {
        private volatile boolean isHeard;

        @Override
        public void getJob(GetJobRequest request, StreamObserver<JobResponse> answer) {
            if (isHeard || request.getHeader().getAnyMaster()) {
                isHeard = true;
                answer.onError(Errors.exception(ErrorCode.UNKNOWN_JOB, "there is no job-7"));
            }
        }
    }

    @Test
    void refusalThatComesLateIsNotTakenForALostMajority() throws IOException {
        Server server = NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0))
                .addService(new LateMaster())
                .build()
                .start();
        try (MasterClient client = new MasterClient(
                MasterAddresses.parse("127.0.0.1:" + server.getPort()), MasterClient.RESPONSE_TIMEOUT)) {
            assertThatThrownBy(() -> client.query(ClientGrpc.getGetJobMethod(), GetJobRequest.getDefaultInstance()))
                    .isInstanceOf(RefusedException.class)
                    .hasMessageContaining("there is no job-7");
        } finally {
            server.shutdownNow();
        }
    }
}
