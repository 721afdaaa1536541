package io.stackctl.node.dataplane.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.node.dataplane.tunnel.HostProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IncomingFilterTest {
    @Test
    void aPolicyThatDropsIsAFilter() {
        assertThat(IncomingFilter.findInTable("""
                table ip filter {
                	chain INPUT {
                		type filter hook input priority filter; policy drop;
                		counter packets 1 bytes 40 jump ufw-before-input
                	}
                }
                """)).contains("INPUT");
    }

    @Test
    void aRuleThatRefusesCountsWhereverTheInputChainLeads() {
        assertThat(IncomingFilter.findInTable("""
                table inet firewalld {
                	chain filter_INPUT {
                		type filter hook input priority filter + 10; policy accept;
                		ct state { established, related } accept
                		jump filter_INPUT_ZONES
                	}
                	chain filter_INPUT_ZONES {
                		iifname "eth0" goto filter_IN_public
                	}
                	chain filter_IN_public {
                		tcp dport 22 accept
                		reject with icmpx admin-prohibited
                	}
                }
                """)).contains("filter_IN_public");
    }

    /** Docker's own chains filter forwarded traffic, and invalid packets do not come from clients. */
    @Test
    void whatRefusesNoClientIsNoFilter() {
        assertThat(IncomingFilter.findInTable("""
                table ip filter {
                	chain INPUT {
                		type filter hook input priority filter; policy accept;
                		ct state invalid counter packets 0 bytes 0 drop
                		meta mark & 0xffff0000 == 0x4a530000 accept
                	}
                	chain FORWARD {
                		type filter hook forward priority filter; policy drop;
                		jump DOCKER-USER
                	}
                	chain DOCKER-USER {
                		ip saddr 203.0.113.0/24 drop
                	}
                }
                """)).isEmpty();
    }

    @Test
    void theOlderKindOfRulesCountsAsWell() {
        assertThat(IncomingFilter.findInLegacy("-P INPUT DROP\n-P FORWARD ACCEPT\n"))
                .contains("INPUT");
        assertThat(IncomingFilter.findInLegacy("""
                -P INPUT ACCEPT
                -P FORWARD DROP
                -N banned
                -A INPUT -p tcp -m multiport --dports 22 -j banned
                -A banned -s 203.0.113.9/32 -j REJECT --reject-with icmp-port-unreachable
                """)).contains("banned");
        assertThat(IncomingFilter.findInLegacy("-P INPUT ACCEPT\n-P FORWARD DROP\n-A FORWARD -j DROP\n"))
                .isEmpty();
    }

    @Test
    void ofAllTablesThoseOfTheFamilyCountThatAreNotOurs() {
        var ruleset = """
                table ip stackctl-ibs2cabngh3d {
                	chain guard {
                		type filter hook input priority filter; policy accept;
                		counter drop
                	}
                }
                table ip6 filter {
                	chain INPUT {
                		type filter hook input priority filter; policy drop;
                	}
                }
                table bridge filter {
                	chain INPUT {
                		type filter hook input priority filter; policy drop;
                	}
                }
                """;
        assertThat(IncomingFilter.findInRuleset(ruleset, "ip")).isEmpty();
        assertThat(IncomingFilter.findInRuleset(ruleset, "ip6")).contains("chain INPUT of table ip6 filter");
        assertThat(IncomingFilter.findInRuleset(ruleset.replace("ip6", "inet"), "ip"))
                .contains("chain INPUT of table inet filter");
    }

    /** nft 1.0.0 omits these sets, which would hide the target of such a rule. */
    @Test
    void whereTheSetsOfRulesAreLeftOutAllIsRead(@TempDir Path directory) throws IOException {
        var nft = Files.writeString(directory.resolve("nft"), """
                case $1 in
                  --terse) echo 'iifname vmap {  }' ;;
                  *) echo 'iifname vmap { "eth0" : jump closed }' ;;
                esac
                """);
        assertThat(IncomingFilter.rules(HostProgram.of(List.of("/bin/sh", nft.toString()))))
                .contains("jump closed");
    }
}
