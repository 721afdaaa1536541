package io.stackctl.cli.provision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.cli.Samples;
import io.stackctl.cli.framework.AcceptOption;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cluster.Node;
import io.stackctl.fixtures.PrintedCommand;
import io.stackctl.wire.HostLabels;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Upgrades three managers, of which b is the leader, and the worker d. */
class UpgradeOrderTest {
    private FakeHosts hosts;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        hosts = new FakeHosts(directory);
        var setup = new NodeSetup(
                hosts.context, hosts.logins(), hosts.packages, hosts.approval, hosts.firewall, new AcceptOption(), "");
        setup.create("prod", SshSessions.parse(List.of("a", "b", "c")));
        try (var cluster = hosts.context.connect()) {
            setup.add(cluster, SshSessions.parse(List.of("d")), Node.Role.WORKER, hosts.replace);
        }
        hosts.changes.clear();
        hosts.release("1.1.0");
    }

    @AfterEach
    void stop() {
        hosts.close();
    }

    private ClusterUpgrade command() {
        return new ClusterUpgrade(hosts.context, hosts.logins(), hosts.packages, hosts.approval, Duration.ZERO);
    }

    private void upgrade(String... logins) throws Exception {
        command().run(SshSessions.parse(List.of(logins)), () -> hosts.changes.add("backup"));
    }

    @Test
    void aNodeWithATeammatesAliasIsReachedAtItsPublicAddress() throws Exception {
        var labels = Map.of(HostLabels.SSH, "ssh://alias", HostLabels.ADDRESS, "d.example.com");
        hosts.nodes.computeIfPresent("d", (_, node) -> node.with(labels, Instant.EPOCH));
        upgrade();
        assertThat(hosts.changes).contains("install d");
    }

    @Test
    void theUserGetsAccessEvenIfNoNodeNeedsTheUpgrade() throws Exception {
        hosts.host("b").sudo = true;
        upgrade();
        assertThat(hosts.host("b").access).isTrue();

        hosts.host("d").sudo = true;
        hosts.approval.yes = false;
        upgrade();
        hosts.approval.yes = true;
        hosts.approval.dryRun = true;
        upgrade();
        assertThat(hosts.host("d").access).isFalse();
        hosts.approval.dryRun = false;
        upgrade();
        assertThat(hosts.host("d").access).isTrue();
    }

    @Test
    void theBackupComesFirstAndTheLeaderLastAndASecondRunChangesNothing() throws Exception {
        upgrade();
        upgrade();
        assertThat(hosts.changes).containsExactly("backup", "install d", "install a", "install c", "install b");
    }

    @Test
    void noFurtherManagerRestartsUntilTheLastOneIsBack() throws Exception {
        hosts.host("a").afterInstallation = () -> hosts.setState("a", Node.State.DOWN);
        assertThatThrownBy(this::upgrade).hasMessageContainingAll("node a is not ready", "stopped at a, after 1 of 4");
        assertThatThrownBy(this::upgrade).hasMessageContainingAll("node a is not ready", "Nothing was changed");
        hosts.setState("a", Node.State.READY);
        upgrade();
        assertThat(hosts.changes)
                .containsExactly("backup", "install d", "install a", "backup", "install c", "install b");
    }

    @Test
    void theFailureOfAnotherManagerAlsoStopsTheUpgrade() {
        hosts.host("d").afterInstallation = () -> hosts.setState("c", Node.State.DOWN);
        assertThatThrownBy(this::upgrade).hasMessageContaining("node c is not ready");
        assertThat(hosts.changes).containsExactly("backup", "install d");
    }

    @Test
    void thePlanNamesTheServicesThatASlowRestartWouldStop() throws Exception {
        hosts.services.add(Samples.service("web").build());
        hosts.services.add(Samples.service("db").lease(Duration.ofSeconds(20)).build());
        hosts.services.add(
                Samples.service("old").lease(Duration.ofSeconds(20)).stopped().build());
        hosts.approval.dryRun = true;
        upgrade();
        assertThat(hosts.output.toString(StandardCharsets.UTF_8))
                .containsPattern("WARNING: service demo_db has a lease.* 14s")
                .doesNotContain("demo_web", "demo_old");
    }

    @Test
    void nothingIsInstalledWithoutABackup() {
        assertThatThrownBy(() -> command().run(List.of(), () -> {
                    throw CommandException.error("disk full");
                }))
                .hasMessage("disk full");
        assertThat(hosts.changes).isEmpty();
    }

    @Test
    void aNodeThatJoinedManuallyMustBeNamed() throws Exception {
        hosts.nodes.computeIfPresent("d", (_, node) -> node.with(Map.of(), Instant.EPOCH));
        assertThatThrownBy(this::upgrade).hasMessageContaining("node d was not found over SSH");
        upgrade("d");
        assertThat(hosts.nodes.values()).allMatch(node -> node.labels().containsKey(HostLabels.SSH));
    }

    @Test
    void aLoginThatNowLeadsToAnotherHostIsRefused() {
        hosts.host("d").facts = "node=other";
        assertThatThrownBy(this::upgrade).hasMessageContaining("d: is not a running node of this cluster");
        assertThat(hosts.changes).isEmpty();
    }

    @Test
    void versionsAreOrderedAsByPackageManagers() {
        var ordered = Stream.of("", "0.1.0~2.a", "1.0.0~1.f", "1.0.0~2.a", "1.0.0", "1.0.0+3.a", "1.2.0", "1.10.0")
                .map(Version::new)
                .toList();
        assertThat(ordered.reversed().stream().sorted(Version.ORDER)).containsExactlyElementsOf(ordered);
    }

    private String refusal() {
        return String.valueOf(assertThatThrownBy(this::upgrade).actual().getMessage());
    }

    @Test
    void deadNodesAreRemovedAsRecommended() throws Exception {
        hosts.setState("c", Node.State.DOWN);
        hosts.setState("d", Node.State.DOWN);
        String refusal = refusal();
        hosts.follow("a", refusal, "node demote");
        hosts.follow("a", refusal, "node rm c");
        hosts.follow("a", refusal, "node rm d");
        upgrade();
        assertThat(hosts.changes).containsExactly("backup", "install a", "install b");
    }

    @Test
    void aLockedManagerIsUnlockedAsRecommended() throws Exception {
        hosts.host("c").locked = true;
        hosts.follow("c", refusal(), "swarm unlock");
        upgrade();
        assertThat(hosts.changes).contains("install c");
    }

    @Test
    void doctorNamesTheNodeAtWhichAnUpgradeStopped() {
        hosts.host("d").afterInstallation = () -> hosts.setState("d", Node.State.DOWN);
        // Over SSH, doctor does not probe the managers' addresses.
        String[] doctor = PrintedCommand.in(refusal(), "doctor", "doctor -> --host ssh://b doctor");
        assertThat(hosts.run("b", 1, doctor)).containsPattern("node d +down");
    }
}
