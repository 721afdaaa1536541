package io.stackctl.node.member.host;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostAddressesTest {
    @ParameterizedTest
    @CsvSource({
        "192.0.2.1, true",
        "2001:db8::1, true",
        "dc0, false",
        "e0.100, false",
        "0.0.0.0, false",
        "::, false",
        "'', false"
    })
    void interfaceNamesAndWildcardsAreNotSpecificAddresses(String host, boolean expected) {
        assertThat(HostAddresses.isSpecificAddress(host)).isEqualTo(expected);
    }
}
