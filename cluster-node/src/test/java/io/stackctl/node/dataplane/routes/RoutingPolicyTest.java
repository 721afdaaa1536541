package io.stackctl.node.dataplane.routes;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.spec.Subnet;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RoutingPolicyTest {
    private static final String MAIN = """
            default via 192.0.2.254 dev eth0
            10.7.0.0/24 dev br-own proto kernel scope link src 10.7.0.1 linkdown
            local 10.7.0.1 dev br-own table local proto kernel scope host src 10.7.0.1
            local 127.0.0.0/8 dev lo table local proto kernel scope host src 127.0.0.1
            broadcast 192.0.2.255 dev eth0 table local proto kernel scope link src 192.0.2.1
            default via 198.19.0.2 dev vx-transit table 1246953474
            """;

    private static final String TAILSCALE = """
            5210:\tfrom all fwmark 0x80000/0xff0000 lookup main
            5250:\tfrom all fwmark 0x80000/0xff0000 unreachable
            5270:\tfrom all lookup 52
            """;

    private static RoutingPolicy policy(String rules, String routes) {
        return RoutingPolicy.parse(
                """
                0:\tfrom all lookup local
                4153:\tnot from all fwmark 0x4a530000/0xffff0000 goto 4155 proto kernel
                4154:\tfrom all fwmark 0x4a530002 lookup 1246953474 proto kernel
                4155:\tfrom all nop proto kernel
                """ + rules + "32766:\tfrom all lookup main\n32767:\tfrom all lookup default\n", MAIN + routes);
    }

    private static Optional<String> cause(String rules, String routes) {
        return policy(rules, routes)
                .diversion(Subnet.parse("10.7.0.0/24").orElseThrow(), "br-own")
                .map(RoutingPolicy.Diversion::cause);
    }

    @Test
    void rangesComeFromEveryTableThatARuleUsesAndFromTheRules() {
        var policy = policy(TAILSCALE + """
                6000:\tfrom all to 10.3.0.0/16 lookup office
                6001:\tfrom 10.4.0.0/16 lookup office
                6002:\tfrom all to 10.5.0.0/16 prohibit
                6003:\tfrom all to 10.6.0.0/24 lookup main
                6004:\tfrom 10.7.0.0/24 lookup office
                """, """
                10.0.0.0/16 dev tailscale0 table 52
                100.100.100.100 dev tailscale0 table 52
                throw 192.0.2.0/24 table 52
                blackhole 10.1.0.0/16 table 52
                10.2.0.0/16 dev tun0 table unused
                default dev tun1 table office
                10.7.0.0/24 dev br-own table office
                local 10.8.0.0/16 dev lo table local scope host
                """);

        assertThat(policy.rangesOutsideMain("br-own"::equals))
                .extracting(Object::toString)
                .containsExactlyInAnyOrder(
                        "10.0.0.0/16",
                        "100.100.100.100/32",
                        "10.1.0.0/16",
                        "10.3.0.0/16",
                        "10.4.0.0/16",
                        "10.5.0.0/16",
                        "10.8.0.0/16");
    }

    @Test
    void anEarlierTableTakesANetworkHoweverWideItsRouteIs() {
        assertThat(cause(TAILSCALE, "10.0.0.0/16 dev tailscale0 table 52\n")).isEmpty();
        assertThat(cause(TAILSCALE, "default dev tailscale0 table 52\n"))
                .contains("the route to 0.0.0.0/0 on tailscale0 in table 52");
        assertThat(cause(TAILSCALE, "default dev tailscale0 table 52\nthrow 10.7.0.0/16 table 52\n"))
                .isEmpty();
        assertThat(cause(TAILSCALE, "unreachable 10.7.0.128/25 table 52\n"))
                .contains("the unreachable route to 10.7.0.128/25 in table 52");
        assertThat(cause("6000:\tfrom all to 10.7.0.9 blackhole\n", "")).contains("routing rule 6000");
    }

    @Test
    void inTheMainTableOnlyANarrowerRouteTakesPartOfANetwork() {
        assertThat(cause("", "10.0.0.0/8 dev tun0\n10.7.0.0/24 dev tun0 metric 50\n"))
                .isEmpty();
        assertThat(cause("", "10.7.0.64/26 via 192.0.2.9 dev eth0\n"))
                .contains("the route to 10.7.0.64/26 on eth0 in table main");
    }

    @Test
    void theFullTunnelOfWgQuickLeavesNetworksAlone() {
        var tunnel = "32765:\tnot from all fwmark 0xca6c lookup 51820\n";
        var route = "default dev wg0 table 51820 scope link\n";

        assertThat(cause("32764:\tfrom all lookup main suppress_prefixlength 0\n" + tunnel, route))
                .isEmpty();
        assertThat(cause(tunnel, route)).isPresent();
    }

    @Test
    void linesThatAreNeitherRulesNorRoutesAreSkipped() {
        assertThat(cause("\nwarning\n7:\n8:\tgoto\n9:\tfrom nowhere goto far\n", "\nlocal\nnexthop dev\n"))
                .isEmpty();
    }
}
