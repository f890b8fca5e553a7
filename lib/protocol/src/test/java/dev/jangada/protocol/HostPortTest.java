package dev.jangada.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HostPortTest {
    /** gRPC parses a target as a URI, and its DNS resolver takes the path for the address. */
    @ParameterizedTest
    @ValueSource(strings = {"m1:7102", "unix:7102", "10.0.0.1:7102", "[::1]:7102", "[fe80::1%eth0]:7102"})
    void targetCarriesTheAddressToTheDnsResolver(String address) {
        URI target = URI.create(HostPort.target(address));
        assertThat(target.getScheme()).isEqualTo("dns");
        assertThat(target.getPath()).isEqualTo("/" + address);
    }
}
