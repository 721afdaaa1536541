package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The managers of {@link FakeCluster} read only log format 1. */
class OlderClusterTest {
    private static final String PLAIN = "services:\n  web:\n    image: app:1\n";
    private static final String SCHEDULED =
            PLAIN + "    x-schedule: \"0 3 * * *\"\n    deploy: {mode: replicated-job}\n";

    private final FakeCluster cluster = new FakeCluster();

    @TempDir
    private Path directory;

    @AfterEach
    void close() {
        cluster.close();
    }

    private String file(String text) throws IOException {
        return Files.writeString(directory.resolve("stack.yml"), text).toString();
    }

    @Test
    void aKeyThatTheManagersWouldIgnoreIsRefusedBeforeItIsSent() throws IOException {
        cluster.guarded = true;
        var deploy = CommandRun.of(cluster, "deploy", "-d", "-c", file(SCHEDULED), "demo");
        assertThat(deploy.err())
                .contains("manager node-b is older than this CLI and would ignore stack.services[demo_web].schedule. "
                        + "Nothing was changed. Upgrade the daemon on all managers, or remove the setting");
        assertThat(deploy.code()).isEqualTo(1);
        assertThat(CommandRun.of(cluster, "diff", "-c", file(SCHEDULED), "demo").err())
                .contains("would ignore");
        assertThat(cluster.deploys).isEmpty();
    }

    @Test
    void aDaemonBelowTheMinimumFormatGetsNoChangeButCanBeRead() throws IOException {
        cluster.guarded = true;
        cluster.daemon.readsFormat = 12;

        var deploy = CommandRun.of(cluster, "deploy", "-d", "-c", file(PLAIN), "demo");

        assertThat(deploy.err()).contains("is older than 1.5.0 (commit a3896ce)", "Nothing was changed");
        assertThat(deploy.code()).isEqualTo(1);
        assertThat(cluster.deploys).isEmpty();
        assertThat(CommandRun.of(cluster, "node", "ls").code()).isZero();
    }

    @Test
    void requestsThatUseNoNewFeatureAreSent() throws IOException {
        cluster.guarded = true;
        var deploy = CommandRun.of(cluster, "deploy", "-d", "-c", file(PLAIN), "demo");
        assertThat(deploy.code()).as(deploy.err()).isZero();
        var create = CommandRun.of(cluster, "service", "create", "-d", "--name", "api", "app:1");
        assertThat(create.code()).as(create.err()).isZero();
        assertThat(cluster.deploys).hasSize(1);
    }
}
