package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Node;
import io.stackctl.fixtures.NodeBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The managers of {@link FakeCluster} have the minimum format. */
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
    void aDaemonBelowTheMinimumFormatGetsNoChangeButCanBeRead() throws IOException {
        cluster.guarded = true;
        cluster.daemon.readsFormat = 13;
        cluster.nodes = cluster.nodes.stream()
                .map(node -> NodeBuilder.withLogFormat(node, 13))
                .toList();

        var deploy = CommandRun.of(cluster, "deploy", "-d", "-c", file(PLAIN), "demo");

        assertThat(deploy.err()).contains("is older than 2.0.0 (commit bc34167)", "Nothing was changed");
        assertThat(deploy.code()).isEqualTo(1);
        assertThat(cluster.deploys).isEmpty();
        assertThat(CommandRun.of(cluster, "node", "ls").code()).isZero();
    }

    /** The leader of such a cluster refuses no hazard. */
    @Test
    void aManagerThatHoldsTheClusterBelowTheMinimumFormatPreventsOnlyDeploys() throws IOException {
        cluster.guarded = true;
        Node lost = NodeBuilder.withLogFormat(NodeBuilder.node("lost", 1, Instant.EPOCH), 13)
                .with(Node.Role.MANAGER, Instant.EPOCH);
        cluster.nodes = Stream.concat(cluster.nodes.stream(), Stream.of(lost)).toList();

        var deploy = CommandRun.of(cluster, "deploy", "-d", "-c", file(PLAIN), "demo");

        assertThat(deploy.err()).contains("manager lost is older than 2.0.0", "Nothing was changed");
        assertThat(cluster.deploys).isEmpty();
        var create = CommandRun.of(cluster, "service", "create", "-d", "--name", "api", "app:1");
        assertThat(create.code()).as(create.err()).isZero();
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
