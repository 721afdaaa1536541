package io.stackctl.spec;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class Ipv6AddressTest {
    @ParameterizedTest
    @CsvSource({
        "fd00:1:2:3::5, fd00:1:2:3::5",
        "FD00:0001:0002:0003:0000:0000:0000:0005, fd00:1:2:3::5",
        "2001:db8:0:1:1:1:1:1, 2001:db8:0:1:1:1:1:1",
        "2001:0:0:1:0:0:0:1, 2001:0:0:1::1",
        "2001:db8:0:0:1:0:0:1, 2001:db8::1:0:0:1",
        "fd00::10.0.1.5, fd00::a00:105",
        "::, ::",
        "::1, ::1",
        "1::, 1::",
        "0:0:0:0:0:0:0:1, ::1"
    })
    void anAddressIsPrintedInOneForm(String text, String printed) {
        assertThat(Ipv6Address.parse(text)).map(Ipv6Address::toString).contains(printed);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "10.0.0.1",
                "1:2:3:4:5:6:7",
                "1:2:3:4:5:6:7:8:9",
                "1::2::3",
                "12345::",
                "g::",
                ":1::",
                "1:2:3:4:5:6:7::8",
                "fd00::10.0.1",
                "1.2.3.4::",
                "fe80::1%eth0"
            })
    void whatIsNoneIsNotRead(String text) {
        assertThat(Ipv6Address.parse(text)).isEmpty();
    }

    @Test
    void eachIpv4AddressOfANetworkHasItsOwnBesideIt() {
        var subnet = Ipv6Subnet.parse("fd00:1:2:3:ffff::/64").orElseThrow();
        var ipv4 = Ipv4Address.parse("198.51.100.7").orElseThrow();
        var beside = subnet.deriveFrom(ipv4);
        assertThat(beside).hasToString("fd00:1:2:3::c633:6407");
        assertThat(subnet.contains(beside)).isTrue();
        assertThat(subnet.ipv4(beside)).contains(ipv4);
        assertThat(subnet.ipv4(Ipv6Address.parse("fd00:1:2:3::1:c633:6407").orElseThrow()))
                .isEmpty();
        assertThat(subnet.deriveFrom(Subnet.parse("10.9.0.224/27").orElseThrow()))
                .hasToString("fd00:1:2:3::a09:e0/123");
    }

    @ParameterizedTest
    @CsvSource({
        "fd00::/8, fd12:3456::/64, true",
        "fd00:1::/32, fd00:2::/32, false",
        "fd00::1:0:0:0/80, fd00::1:2:0:0/96, true",
        "::/0, 2001:db8::/32, true"
    })
    void subnetsOverlapOrDoNot(String one, String other, boolean overlap) {
        var first = Ipv6Subnet.parse(one).orElseThrow();
        var second = Ipv6Subnet.parse(other).orElseThrow();
        assertThat(first.overlaps(second)).isEqualTo(overlap);
        assertThat(second.overlaps(first)).isEqualTo(overlap);
    }

    @ParameterizedTest
    @ValueSource(strings = {"fd00::", "fd00::/129", "fd00::/x", "10.0.0.0/8", "/64"})
    void whatIsNoSubnetIsNotRead(String text) {
        assertThat(Ipv6Subnet.parse(text)).isEmpty();
    }
}
