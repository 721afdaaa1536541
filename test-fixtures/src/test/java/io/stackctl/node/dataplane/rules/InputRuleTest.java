package io.stackctl.node.dataplane.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks the position of the stackctl rule among the operator's rules. */
@Tag("e2e")
class InputRuleTest {
    private static final String OURS = "-m connmark --mark 0x4a530000/0xffff0000 -j ACCEPT";

    private static List<String> input(SimulatedHosts hosts) {
        return new FilterChains(hosts.read("h1", "iptables -S")).rules("INPUT");
    }

    /**
     * Engines leave their chains in this order after a restart with live-restore. The first chain could then drop
     * packets before the operator's rules and the stackctl rule see them.
     */
    @Test
    void theOperatorsChainGoesBeforeTheEnginesAgain() {
        try (var hosts = SimulatedHosts.of("host 1\n")) {
            hosts.run("h1", """
                    for chain in DOCKER-ISOLATION-STAGE-1 DOCKER-USER own; do iptables -N $chain; iptables -A FORWARD -j $chain; done
                    iptables -A DOCKER-USER -s 192.0.2.9 -j DROP
                    """);

            assertThat(new AcceptRules(List.of(hosts.program("h1", "iptables", "iptables"))).ensure())
                    .isTrue();

            var chains = new FilterChains(hosts.read("h1", "iptables -S"));
            assertThat(chains.rules("FORWARD"))
                    .containsExactly("-j DOCKER-USER", "-j DOCKER-ISOLATION-STAGE-1", "-j own");
            assertThat(chains.rules("DOCKER-USER")).containsExactly(OURS, "-s 192.0.2.9/32 -j DROP");
        }
    }

    @Test
    void itStaysBehindBansAndGetsBeforeWhatRefusesAllClients() {
        try (var hosts = SimulatedHosts.of("host 1\n")) {
            var accept = new AcceptRules(List.of(hosts.program("h1", "iptables", "iptables")));
            assertThat(accept.ensure()).as("without an engine").isFalse();
            hosts.run("h1", """
                    iptables -N DOCKER-USER; iptables -A FORWARD -j DOCKER-USER
                    iptables -N wall; iptables -I INPUT -j wall
                    iptables -A wall -p udp --dport 4789 -j DROP
                    iptables -A wall -m conntrack --ctstate INVALID -j DROP
                    iptables -N local; iptables -A wall -j local
                    iptables -A local -m addrtype --dst-type LOCAL -j RETURN; iptables -A local -j DROP
                    iptables -N bans; iptables -A bans -s 192.0.2.9 -j REJECT; iptables -I INPUT -j bans
                    """);
            assertThat(accept.ensure()).isTrue();
            assertThat(input(hosts)).containsExactly("-j bans", "-j wall", OURS);

            hosts.run("h1", "iptables -A wall -m conntrack --ctstate NEW -m comment --comment 'the rest' -j REJECT");
            for (int check = 0; check < 2; check++) {
                assertThat(accept.ensure()).isTrue();
                assertThat(input(hosts)).containsExactly("-j bans", OURS, "-j wall", OURS);
            }

            hosts.run("h1", "iptables -I INPUT -i eth0 -j DROP");
            assertThat(accept.ensure()).isTrue();
            assertThat(input(hosts)).containsExactly(OURS, "-i eth0 -j DROP", "-j bans", "-j wall", OURS);

            accept.remove();
            assertThat(hosts.read("h1", "iptables -S")).doesNotContain("connmark");
        }
    }
}
