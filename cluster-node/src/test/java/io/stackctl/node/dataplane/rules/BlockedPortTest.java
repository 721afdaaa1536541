package io.stackctl.node.dataplane.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.spec.PortSpec;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BlockedPortTest {
    private static final PortSpec PORT = new PortSpec(
            80,
            Optional.of(8080),
            PortSpec.Protocol.TCP,
            PortSpec.PublishMode.INGRESS,
            Optional.empty(),
            Optional.empty(),
            false);

    private static List<BlockedPort> find(List<FilterHook> hooks) {
        return BlockedPort.find(hooks, List.of(PORT), Optional.of("eth0"));
    }

    private static String verdict(List<FilterHook> hooks) {
        return find(hooks).stream()
                .map(port -> port.exceptTrusted() ? "trusted" : "blocked")
                .findFirst()
                .orElse("open");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            DROP   | -p tcp -m tcp --dport 22 -j ACCEPT                             | blocked
            DROP   | -p udp -m udp --dport 8080 -j ACCEPT                           | blocked
            DROP   | -p tcp -m tcp ! --dport 8080 -j ACCEPT                         | blocked
            DROP   | -m comment --comment "a \\" -j ACCEPT" -j LOG                  | blocked
            DROP   | -i docker0 -j ACCEPT                                           | blocked
            DROP   | -s 10.0.0.2/32 -j ACCEPT                                       | trusted
            DROP   | -i tailscale0 -j ACCEPT                                        | trusted
            DROP   | -i eth+ -j ACCEPT                                              | open
            DROP   | -p tcp -m multiport --dports 80,8000:8100 -j ACCEPT            | open
            DROP   | -s 10.0.0.0/8 -j web                                           | open
            DROP   | -m geoip --src-cc DE -j ACCEPT                                 | open
            DROP   | -j NFQUEUE --queue-num 1                                       | open
            ACCEPT | -s 203.0.113.7/32 -j DROP                                      | open
            ACCEPT | -p tcp -m tcp --dport 8080 -m recent --update --hitcount 6 -j DROP | open
            ACCEPT | ! -i lo -j REJECT --reject-with icmp-host-prohibited           | blocked
            """)
    void iptablesRulesAreTraced(String policy, String rule, String expected) {
        var listing = """
                -P INPUT %s
                -N web
                -A INPUT -m connmark --mark 0x4a530000/0xffff0000 -j ACCEPT
                -A INPUT -i lo -j ACCEPT
                -A INPUT -m conntrack --ctstate RELATED,ESTABLISHED -j ACCEPT
                -A INPUT %s
                -A web -p tcp -m tcp --dport 8080 -j ACCEPT
                """.formatted(policy, rule);
        assertThat(verdict(List.of(IptablesListing.parse("iptables", listing, "INPUT"))))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            tcp dport { 22, 443 } counter accept comment "8080"       | blocked
            icmp type echo-request limit rate 5/second accept         | blocked
            ip6 saddr fe80::/10 accept                                | blocked
            meta nfproto ipv6 tcp dport 8080 accept                   | blocked
            tcp dport != @web accept                                  | blocked
            tcp dport vmap { 22 : accept, 8080 : drop }               | blocked
            ip saddr @nodes accept                                    | trusted
            tcp dport @web accept                                     | open
            tcp dport > 1024 accept                                   | open
            ip saddr . tcp dport { 10.0.0.1 . 8080 } accept           | open
            tcp dport vmap @services                                  | open
            iifname vmap { "lo" : accept, "eth1" : jump web }         | open
            """)
    void nftablesRulesAreTraced(String rule, String expected) {
        var listing = """
                table inet filter {
                  set web {
                    type inet_service
                    elements = { 80,
                                 8080 }
                  }
                  chain input {
                    type filter hook input priority filter; policy drop;
                    ct state vmap { invalid : drop, established : accept, related : accept }
                    iif "lo" accept
                    %s
                  }
                  chain web {
                    tcp dport 8080 accept
                  }
                }
                """.formatted(rule);
        assertThat(verdict(NftListing.parse("inet filter", listing, FilterHook.INPUT)))
                .isEqualTo(expected);
    }
}
