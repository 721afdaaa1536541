package io.stackctl.spec;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class Ipv4AddressTest {
    @ParameterizedTest
    @CsvSource({"0.0.0.0, 0", "192.0.2.1, 3221225985", "255.255.255.255, 4294967295", "010.0.0.001, 167772161"})
    void anAddressIsFourDecimalOctets(String text, long value) {
        assertThat(Ipv4Address.parse(text).map(Ipv4Address::unsigned)).contains(value);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "1.2.3",
                "1.2.3.4.5",
                "1.2.3.4.",
                ".1.2.3",
                "1..2.3",
                "1.2.3.256",
                "1.2.3.0001",
                "1.2.3.+4",
                "1.2.3.4 ",
                "::1"
            })
    void anythingElseIsRejected(String text) {
        assertThat(Ipv4Address.parse(text)).isEmpty();
    }
}
