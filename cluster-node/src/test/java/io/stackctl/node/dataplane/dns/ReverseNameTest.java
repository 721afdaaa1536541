package io.stackctl.node.dataplane.dns;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ReverseNameTest {
    @Test
    void aPlainAddressIsReadAsBusyboxSendsIt() {
        assertThat(ReverseName.address("10.0.1.5")).contains(InetAddress.ofLiteral("10.0.1.5"));
        assertThat(ReverseName.address("10.0.1.example")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "4.3.2.1.in-addr.arpa, 1.2.3.4",
        "5.0.1.0.0.0.a.0.0.0.0.0.0.0.0.0.3.0.0.0.2.0.0.0.1.0.0.0.0.0.d.f.ip6.arpa, fd00:1:2:3::a00:105"
    })
    void aNameStandsForItsAddress(String name, String address) {
        assertThat(ReverseName.address(name)).contains(InetAddress.ofLiteral(address));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"4.3.2.in-addr.arpa", "256.3.2.1.in-addr.arpa", "web", "1.0.ip6.arpa", "x.ip6.arpa", ".ip6.arpa"
            })
    void otherNamesStandForNone(String name) {
        assertThat(ReverseName.address(name)).isEmpty();
    }
}
