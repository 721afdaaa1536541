package io.stackctl.cli.commands.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.client.state.NodeHosts;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class HostChecksTest {
    private static List<Finding> found(List<String> dropping, Optional<Duration> closeWait) {
        return HostChecks.of(
                List.of(new NodeHosts.Host(
                        "m1", List.of(), dropping, "ct mark 1 accept", closeWait, Optional.empty(), Optional.empty())),
                List.of(),
                2);
    }

    @Test
    void aChainThatDropsIsNamedWithTheRuleThatItLacks() {
        assertThat(found(List.of("chain input may drop"), Optional.empty()))
                .containsExactly(Finding.warn(
                        HostChecks.CHECK,
                        "on m1, chain input may drop",
                        "insert this as the first rule of that chain: ct mark 1 accept"));
    }

    @Test
    void aKernelThatKeepsItsConnectionsFromTheDaemonIsNamed() {
        var host = new NodeHosts.Host(
                "m1", List.of(), List.of(), "", Optional.empty(), Optional.of("refused"), Optional.empty());
        assertThat(HostChecks.of(List.of(host), List.of(), 1))
                .containsExactly(Finding.warn(
                        HostChecks.CHECK,
                        "on m1, connections cannot be moved away from tasks that have left the load balancer: refused",
                        "run on that node: modprobe nf_conntrack_netlink"));
    }

    @Test
    void theSettingOfAKernelWithoutTimeoutsIsNamedUntilItIsSet() {
        assertThat(found(List.of(), Optional.of(Duration.ofMinutes(1))))
                .extracting(Finding::remedy)
                .containsExactly("run on that node: sysctl net.netfilter.nf_conntrack_tcp_timeout_close_wait=43200");
        assertThat(found(List.of(), Optional.of(Duration.ofHours(12))))
                .containsExactly(Finding.ok(
                        HostChecks.CHECK, "1 of 2 nodes checked; no port conflicts or blocking rules found"));
    }
}
