package dev.jangada.client.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import org.junit.jupiter.api.Test;

class FailureTest {

    /** The description is gRPC's for a server that speaks TLS but not HTTP/2, as the console's port does. */
    @Test
    void portOfAnotherProtocolIsNamedAndTheOtherMastersAreAsked() {
        Failure failure = Failure.of(Status.UNAVAILABLE
                .withDescription("Failed ALPN negotiation: Unable to find compatible protocol")
                .asRuntimeException());

        assertThat(failure.text()).contains("not the API port").doesNotContain("ALPN");
        assertThat(failure.kind()).isEqualTo(Failure.Kind.ELSEWHERE);
    }
}
