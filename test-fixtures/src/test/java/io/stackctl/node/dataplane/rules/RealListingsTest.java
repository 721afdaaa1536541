package io.stackctl.node.dataplane.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.node.dataplane.tunnel.HostProgram;
import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The parsers of firewall rules, against what the installed nft and iptables print. That differs from what was entered, and between versions. */
@Tag("e2e")
class RealListingsTest {
    private final SimulatedHosts hosts = SimulatedHosts.of("host 1\n");
    private final HostProgram nft = hosts.program("h1", "nft", "nftables");

    @AfterEach
    void close() {
        hosts.close();
    }

    @ParameterizedTest
    @CsvSource({
        "meta mark & 0xffff0000 == 0x4a530000, MARKED",
        "meta mark & 0xff000000 == 0x4a000000, MARKED",
        "meta mark & 0x00ff0000 == 0x00530000, MARKED",
        "meta mark & 0x00010000 == 0x00010000, MARKED",
        "meta mark 0x4a530000, MARKED",
        "meta mark & 0xffff0000 == 0x4a540000, NONE",
        "meta mark & 0xffff0000 != 0x4a530000, NONE",
        "meta mark 1, NONE"
    })
    void theEnginesAcceptRuleIsRecognized(String match, Forwarding expected) throws IOException {
        var table = new EngineTable(nft);
        assertThat(table.forwarding()).isEmpty();

        load(
                "table ip docker-bridges { chain filter-forward-in__docker0 { %s counter accept comment \"ALLOW FW MARK\"; counter drop; }; }"
                        .formatted(match));

        assertThat(table.forwarding()).contains(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            policy accept; ct state invalid drop                               | false | false
            policy accept; ip saddr 203.0.113.7 drop                           | true  | false
            policy drop; ct state established,related accept                   | true  | true
            policy accept; counter log prefix "in " reject                     | true  | true
            policy drop; ct mark & 0xffff0000 == 0x4a530000 accept             | true  | false
            policy drop; udp dport { 4789, 26000-27000 } counter accept        | true  | false
            policy accept; meta l4proto udp th dport 4789 drop                 | true  | true
            """)
    void anOperatorsInputChainIsValidated(String rules, boolean filters, boolean dropsOurs) throws IOException {
        load("table inet own { chain in { type filter hook input priority 0; %s; }; }".formatted(rules));

        var listing = IncomingFilter.rules(nft);

        assertThat(IncomingFilter.findInRuleset(listing, "ip").isPresent())
                .as(listing)
                .isEqualTo(filters);
        assertThat(DroppingChains.find(listing, 26_353, Optional.of(4789)))
                .as(listing)
                .hasSize(dropsOurs ? 1 : 0);
    }

    @Test
    void rulesEnteredWithIptablesAreEvaluated() throws IOException {
        var iptables = hosts.program("h1", "iptables-nft", "iptables");
        hosts.run("h1", "iptables-nft -A INPUT -m conntrack --ctstate INVALID -j DROP");
        assertThat(IncomingFilter.findInRuleset(IncomingFilter.rules(nft), "ip"))
                .isEmpty();
        assertThat(IncomingFilter.findInLegacy(iptables.list("-S"))).isEmpty();

        hosts.run(
                "h1",
                "iptables-nft -N own && iptables-nft -A own -p tcp --dport 80 -j REJECT && iptables-nft -A INPUT -j own");

        assertThat(IncomingFilter.findInRuleset(IncomingFilter.rules(nft), "ip"))
                .contains("chain own of table ip filter");
        assertThat(IncomingFilter.findInLegacy(iptables.list("-S"))).contains("own");
    }

    private void load(String rules) throws IOException {
        var _ = nft.run(rules + "\n", "-f", "-");
    }
}
