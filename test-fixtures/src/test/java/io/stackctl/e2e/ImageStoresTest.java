package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.engine.EngineOptions;
import io.stackctl.fixtures.engine.TestEngine;
import io.stackctl.fixtures.engine.TestImages;
import io.stackctl.spec.StoredReference;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Moves images from a client's engine to a node's, between the classic and the containerd image store. Engine 20.10
 * ignores the choice of the store, and has the classic store on both sides.
 */
@Tag("cluster")
class ImageStoresTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    @TempDir
    static Path root;

    private static EngineOptions options(boolean snapshotter) throws IOException {
        var config = Files.writeString(
                root.resolve(snapshotter + ".json"), "{\"features\":{\"containerd-snapshotter\":" + snapshotter + "}}");
        return new EngineOptions(false, List.of("--config-file", config.toString()));
    }

    private static void assertStore(TestEngine engine, boolean snapshotter) {
        var info = docker(engine).good("info", "--format", "{{.ServerVersion}} {{.Driver}} {{.DriverStatus}}");
        assertThat(info.contains("io.containerd.snapshotter"))
                .as(info)
                .isEqualTo(snapshotter && !info.contains("20.10."));
    }

    @Test
    void fromTheClassicStoreToContainerd() throws Exception {
        travel("there/app:1", true);
    }

    @Test
    void fromContainerdToTheClassicStore() throws Exception {
        travel("localhost:5000/back", false);
    }

    private void travel(String name, boolean toContainerd) throws Exception {
        try (var client = TestEngine.startWithoutNetwork(options(!toContainerd));
                var node = TestEngine.start(options(toContainerd))) {
            assertStore(client, !toContainerd);
            assertStore(node, toContainerd);
            travel(name, client, node);
        }
    }

    private void travel(String name, TestEngine client, TestEngine node) throws Exception {
        var foreign = images(node).orElseThrow();
        try (var cluster = Installation.founded(root, node.host())) {
            commit(client, name, name + " one");
            var first = push(cluster, client, name);
            assertThat(first.errors()).contains("sent 2 of 2 layers");
            deploy(cluster, name, name + " one");
            var tasks = cluster.query("ps", "-q", "shop").output();

            var loaded = StoredReference.inEngine(first.output().strip());
            var fromTheNode = push(cluster, node, "--name", name, loaded);
            assertThat(fromTheNode.output())
                    .as("the identity in the other store")
                    .isEqualTo(first.output());
            assertThat(fromTheNode.errors()).contains("sent 0 of 2 layers (0B)");
            deploy(cluster, name, name + " one");
            assertThat(cluster.query("ps", "-q", "shop").output()).isEqualTo(tasks);

            commit(client, name, name + " two");
            assertThat(push(cluster, client, name).errors()).contains("sent 1 of 2 layers");
            deploy(cluster, name, name + " two");
            assertThat(cluster.daemonLog()).content().contains("1 of 2 layers were downloaded");

            docker(node).good("container", "prune", "--force");
            docker(node).good("image", "rm", loaded);
            good(cluster.query("rollback", "shop"));
            assertThat(version(node)).isEqualTo(name + " one");

            good(cluster.query("rm", "shop"));
            good(cluster.query("image", "rm", name));
            // Engine 26's containerd store cannot list its images while one is being removed.
            Await.until(
                    "only the other images are left", LIMIT, () -> images(node).equals(Optional.of(foreign)));
        }
    }

    private static void commit(TestEngine engine, String name, String version) {
        var docker = docker(engine);
        docker.good(
                "run",
                "--name",
                "build",
                "--network",
                "none",
                TestImages.BOX,
                "sh",
                "-c",
                "echo $0 >/version",
                version);
        docker.good("commit", "build", name);
        docker.good("rm", "build");
    }

    private static Installation.Ended push(Installation cluster, TestEngine from, String... arguments) {
        var all = Stream.concat(Stream.of("image", "push"), Stream.of(arguments));
        return good(cluster.runWith(Map.of("DOCKER_HOST", from.host()), all.toArray(String[]::new)));
    }

    private void deploy(Installation cluster, String name, String version) throws IOException {
        var file = cluster.write("stack.yml", """
                services:
                  web:
                    image: %s
                    command: ["sh", "-c", "cat /version; exec sleep 1000000"]
                    stop_grace_period: 0s
                    deploy:
                      update_config: {monitor: 0.1s}
                      rollback_config: {monitor: 0.1s}
                """.formatted(name));
        good(cluster.query("deploy", "-c", file.toString(), "shop"));
        Await.until(
                "it prints " + version,
                LIMIT,
                () -> cluster.query("logs", "shop_web").output().contains(version));
    }

    private static String version(TestEngine node) {
        return docker(node).good("exec", docker(node).good("ps", "--quiet"), "cat", "/version");
    }

    /** Returns empty if the engine fails to list them. */
    private static Optional<List<String>> images(TestEngine engine) {
        var listing = docker(engine).run("image", "ls", "--format", "{{.Repository}}:{{.Tag}}");
        return listing.code() == 0 ? Optional.of(listing.text().lines().sorted().toList()) : Optional.empty();
    }

    private static Installation.Ended good(Installation.Ended ended) {
        assertThat(ended.code()).as(ended.all()).isZero();
        return ended;
    }

    private static DockerTool docker(TestEngine engine) {
        return new DockerTool(engine.socket(), root);
    }
}
