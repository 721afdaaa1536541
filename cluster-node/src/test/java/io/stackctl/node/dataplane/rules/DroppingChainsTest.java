package io.stackctl.node.dataplane.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DroppingChainsTest {
    private static String table(String name, String policy, String rule) {
        return """
                table %s {
                  chain input {
                    type filter hook input priority filter; policy %s;
                    ct state established,related accept
                    iif "lo" accept
                    %s
                  }
                  chain refuse {
                    log prefix "refused " counter reject with icmpx admin-prohibited
                  }
                }
                """.formatted(name, policy, rule);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "drop   | tcp dport 22 accept | true | true",
                "drop   | ct mark & 0xffff0000 == 0x4a530000 accept | false | false",
                "drop   | ct mark 0x4a530000/16 accept | false | false",
                "drop   | ip saddr 192.0.2.0/24 udp dport { 53, 4788-4790 } accept | true | false",
                "accept | udp dport 4789 counter drop | false | true",
                "accept | meta l4proto { tcp, udp } th dport 26353 drop | true | false",
                "accept | ct state new jump refuse | true | true",
                "accept | tcp dport 22 jump refuse | false | false",
                "accept | ip saddr @banned drop | false | false",
                "accept | ct state invalid drop | false | false"
            })
    void aChainIsNamedForWhatItDrops(String policy, String rule, boolean resolver, boolean tunnel) {
        var found = DroppingChains.find(table("inet filter", policy, rule), 26_353, Optional.of(4789))
                .toString();
        assertThat(found.contains("the resolver")).as(found).isEqualTo(resolver);
        assertThat(found.contains("the tunnel")).as(found).isEqualTo(tunnel);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ip filter", "inet firewalld", "ip stackctl-n1", "ip6 own"})
    void aTableThatLetsUsPassHidesNoOther(String name) {
        assertThat(DroppingChains.find(
                        table(name, "drop", "") + table("inet own", "drop", ""), 26_353, Optional.empty()))
                .containsExactly("chain input of table inet own may drop traffic to the resolver (port 26353)");
    }
}
