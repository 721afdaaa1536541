package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The daemon continues after the CLI has given up, so an early timeout reports a failure for a command that succeeds. */
class NodeStartDeadlineTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "swarm init",
                "swarm join --token SWMTKN-1-digest-secret 192.0.2.1:2377",
                "swarm update --advertise-addr 192.0.2.7"
            })
    void aCommandThatStartsTheNodeWaitsForABusyHost(String command) {
        try (var cluster = new FakeCluster()) {
            var run = CommandRun.of(cluster, command.split(" ", -1));

            assertThat(run.code()).as(run.err()).isZero();
            assertThat(cluster.daemon.startDeadline).isGreaterThan(Duration.ofSeconds(90));
        }
    }

    @Test
    void unlockWaitsForABusyHost() {
        try (var cluster = new FakeCluster()) {
            cluster.daemon.state = "locked";

            var run = CommandRun.reading(cluster, "SWMKEY-1-x\n", "swarm", "unlock");

            assertThat(run.code()).as(run.err()).isZero();
            assertThat(cluster.daemon.startDeadline).isGreaterThan(Duration.ofSeconds(90));
        }
    }
}
