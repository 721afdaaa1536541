package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.client.connection.DaemonHint;
import org.junit.jupiter.api.Test;

class DoctorCommandTest {
    @Test
    void whereNoDaemonRespondsThatIsTheFinding() {
        var run = CommandRun.withoutDaemon("doctor");
        assertThat(run.code()).isEqualTo(1);
        assertThat(run.out().lines().map(line -> line.replaceAll(" {2,}", "|")))
                .containsExactly(
                        "LEVEL|CHECK|FINDING|REMEDY",
                        "fail|daemon|no daemon at unix:///run/stackctl/stackctl.sock|start the daemon: "
                                + DaemonHint.ofThisHost().command());
    }

    @Test
    void aDaemonOfAnotherVersionLeadsToTheUpgrade() {
        try (var cluster = new FakeCluster()) {
            assertThat(CommandRun.of(cluster, "doctor").out())
                    .containsPattern("but the CLI is version .*stackctl cluster upgrade");
        }
    }

    @Test
    void anEngineThatDoesNotRespondFailsAndJsonIsOneDocument() {
        try (var cluster = new FakeCluster()) {
            var run = CommandRun.of(cluster, "doctor", "-o", "json");
            assertThat(run.code()).isEqualTo(1);
            assertThat(run.out())
                    .as(run.err())
                    .startsWith("[")
                    .contains("\"Check\": \"engine\"")
                    .contains("permission denied");
        }
    }
}
