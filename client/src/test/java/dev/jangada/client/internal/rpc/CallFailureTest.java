package dev.jangada.client.internal.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import org.junit.jupiter.api.Test;

class CallFailureTest {

    /** The description is gRPC's for a server that speaks TLS but not HTTP/2, as the console's port does. */
    @Test
    void portOfAnotherProtocolIsNamedAndTheOtherMastersAreAsked() {
        CallFailure failure = CallFailure.of(Status.UNAVAILABLE
                .withDescription("Failed ALPN negotiation: Unable to find compatible protocol")
                .asRuntimeException());

        assertThat(failure.text()).contains("not the API port").doesNotContain("ALPN");
        assertThat(failure.kind()).isEqualTo(CallFailure.Kind.ELSEWHERE);
    }
}
