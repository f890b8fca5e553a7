package dev.jangada.master.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.protocol.RefusalCounter;
import dev.jangada.protocol.v1.ClientGrpc;
import dev.jangada.protocol.v1.PeerGrpc;
import dev.jangada.protocol.v1.WorkerGrpc;
import dev.jangada.security.Access;
import dev.jangada.security.Role;
import dev.jangada.security.Security;
import io.grpc.BindableService;
import io.grpc.ServerCall;
import io.grpc.ServerServiceDefinition;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AccessTest {
    @Test
    void everyMethodHasARowAndEveryRowItsCall() {
        Stream<String> methods = Stream.of(
                        ClientGrpc.getServiceDescriptor(),
                        WorkerGrpc.getServiceDescriptor(),
                        PeerGrpc.getServiceDescriptor())
                .flatMap(service -> service.getMethods().stream())
                .map(Authorization::accessKey);
        assertThat(Stream.concat(methods, Stream.of(Access.FETCH, Access.RAFT, Access.METRICS, Access.STREAM)))
                .containsExactlyInAnyOrderElementsOf(Access.table().keySet());
    }

    @Test
    void manualShowsTheTable() throws IOException {
        List<String> lines = Files.readAllLines(Path.of("../docs/security.md"));
        Access.table()
                .forEach((call, roles) -> assertThat(lines)
                        .filteredOn(line -> line.contains("`" + call + "`"))
                        .singleElement()
                        .asString()
                        .startsWith("| " + roles.stream().map(Role::word).collect(Collectors.joining(", ")) + " |"));
    }

    @Test
    void serverWithAMethodWithoutARowDoesNotStart() {
        BindableService unlisted = () -> ServerServiceDefinition.builder("jangada.v1.New")
                .addMethod(
                        ClientGrpc.getGetJobMethod().toBuilder()
                                .setFullMethodName("jangada.v1.New/Call")
                                .build(),
                        (call, headers) -> new ServerCall.Listener<>() {})
                .build();
        assertThatThrownBy(() -> ApiServer.start(
                        "m1",
                        new InetSocketAddress(0),
                        new Authorization(Security.NONE, nobody -> false, job -> Optional.empty()),
                        new RefusalCounter(),
                        List.of(unlisted)))
                .hasMessageContaining("New/Call has no rule");
    }

    @Test
    void callsOfOnePersonAreBoundedAndThoseOfOthersGoOn() {
        AtomicLong nanos = new AtomicLong();
        CallQuotas quotas = new CallQuotas(nanos::get);
        for (int i = 0; i < CallQuotas.MAX_CALLS_PER_SECOND; i++) {
            quotas.begin("ana");
            quotas.end("ana");
        }
        assertThatThrownBy(() -> quotas.begin("ana")).hasMessageContaining("reduce the number of calls");
        nanos.addAndGet(1_000_000_000);
        for (int i = 0; i < CallQuotas.MAX_OPEN_CALLS; i++) {
            quotas.begin("ana");
        }
        assertThatThrownBy(() -> quotas.begin("ana")).hasMessageContaining("reduce the number of calls");
        quotas.begin("bo");
    }
}
