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
    void aFieldThatTheManagersWouldIgnoreIsRefusedBeforeItIsSent() {
        cluster.guarded = true;
        var rollback = CommandRun.of(cluster, "service", "rollback", "-d", "--keep-secrets", "demo_web");
        assertThat(rollback.err())
                .contains("manager node-b is older than this CLI and would ignore keep_secrets. "
                        + "Nothing was changed. Upgrade the daemon on all managers, or remove the setting");
        assertThat(rollback.code()).isEqualTo(1);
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
