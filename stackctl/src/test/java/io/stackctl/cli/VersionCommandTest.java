package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.wire.ReaderFormat;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class VersionCommandTest {
    private final FakeCluster cluster = new FakeCluster();

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void cliAndDaemonHaveALineEach() {
        var lines = CommandRun.of(cluster, "version").out().lines().toList();
        assertThat(lines).hasSize(3);
        assertThat(lines.get(0)).matches("VERSION +JAVA +PLATFORM +COMMIT +FORMATS +PROGRAM *");
        assertThat(lines.get(1)).matches("development +25\\S* +Linux/\\S+ +1-" + ReaderFormat.NEWEST + " +stackctl *");
        assertThat(lines.get(2)).matches("0\\.1\\.0 +0123456789ab +1-14 +stackd *");
    }

    @Test
    void aScriptGetsOneResponseWithBoth() {
        assertThat(CommandRun.of(cluster, "version", "--format", "{{.Version}} {{.Daemon.Version}} {{.Daemon.Formats}}")
                        .out())
                .isEqualTo("development 0.1.0 1-14\n");
        assertThat(CommandRun.of(cluster, "version", "--format", "json").out())
                .contains("\"Daemon\":{\"Version\":\"0.1.0\",\"Commit\":\"0123456789ab\",\"Formats\":\"1-14\"}")
                .hasLineCount(1);
    }

    @Test
    void withoutADaemonTheCliReportsItsOwn() {
        var run = CommandRun.withoutDaemon("version");
        assertThat(run.code()).isZero();
        assertThat(run.out()).hasLineCount(2).contains("development");
        assertThat(run.err()).isEqualTo("no daemon at unix:///run/stackctl/stackctl.sock\n");
    }

    @Test
    void theClientVersionAloneWaitsForNoDaemon() {
        var run = CommandRun.withoutDaemon("version", "--format", "{{.Version}}");
        assertThat(run.out()).isEqualTo("development\n");
        assertThat(run.err()).isEmpty();
    }
}
