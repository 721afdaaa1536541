package io.stackctl.e2e;

import static io.stackctl.e2e.LocalDaemon.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.cli.CliRun;
import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.ImageClient;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.connection.HostAddress;
import io.stackctl.fixtures.Await;
import io.stackctl.spec.StoredReference;
import io.stackctl.wire.ImageConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uploads, replicates and collects images with whole daemons, whose engines keep images in memory. */
@Tag("cluster")
class ImageReplicationTest {
    @TempDir
    private Path root;

    @Test
    @Tag("e2e")
    void anUploadSurvivesItsLeaderAndAReturningManagerRepairsItself() throws Exception {
        try (var leader = new LocalDaemon(root, "a");
                var second = new LocalDaemon(root, "b");
                var third = new LocalDaemon(root, "c")) {
            leader.init();
            second.join(leader, "manager");
            third.join(leader, "manager");
            var base = new RandomImage(1);
            push(second, "", "base:1", true, base);
            Await.until("all managers have it", LIMIT, () -> copies(second).equals(List.of("3/3")));
            leader.awaitNodes("{{.ManagerStatus}}", "Leader", "Reachable", "Reachable");
            var all = List.of(leader, second, third);
            var leading =
                    all.stream().filter(ImageReplicationTest::leads).findFirst().orElseThrow();
            var others = all.stream().filter(one -> !one.equals(leading)).toList();

            var image = new RandomImage(1, 2, 3);
            image.interrupt(() -> {
                var finished = image.config().layers().get(1);
                Await.until("a finished layer is replicated", LIMIT, () -> has(others.getFirst(), finished));
                assertThat(copies(others.getFirst()))
                        .as("nothing is recorded yet")
                        .hasSize(1);
                leading.stop();
            });
            var uploaded = push(others.getFirst(), "", "web:1", true, image);

            assertThat(uploaded.layers()).isEqualTo(2);
            assertThat(uploaded.bytes())
                    .as("only the interrupted layer is repeated")
                    .isLessThan(3L * RandomImage.LAYER_BYTES + 4096);
            assertThat(others).allMatch(manager -> has(manager, image.top()));
            assertThat(has(leading, image.top())).isFalse();
            leading.start();
            Await.until("it has caught up", LIMIT, () -> copies(second).equals(List.of("3/3", "3/3")));
        }
    }

    @Test
    void aKilledClientChangesNothingAndTheNextPushResumes() throws Exception {
        try (var manager = new LocalDaemon(root, "a")) {
            manager.init();
            var image = new RandomImage(1, 2);
            var partial = blob(manager, image.top() + ".partial").toFile();
            image.interrupt(() -> {
                Await.until("half has arrived", LIMIT, () -> partial.length() == RandomImage.LAYER_BYTES / 2);
                throw new IOException("killed");
            });
            assertThatThrownBy(() -> push(manager, "", "web:1", true, image)).hasMessage("killed");
            assertThat(copies(manager)).isEmpty();
            manager.stop();
            manager.start();

            var resumed = push(manager, "", "web:1", true, image);
            assertThat(resumed.bytes())
                    .isBetween(
                            RandomImage.LAYER_BYTES / 2L,
                            RandomImage.LAYER_BYTES / 2
                                    + image.minSize(image.config().digest()));
            assertThat(push(manager, "", "web:1", true, image))
                    .isEqualTo(new ImageClient.UploadResult(resumed.reference(), 0, 0, List.of()));
        }
    }

    @Test
    @Tag("e2e")
    void nodesLoadWhatRevisionsNeedAndLoseWhatNoneNeeds() throws Exception {
        try (var manager = new LocalDaemon(root, "a");
                var late = new LocalDaemon(root, "b")) {
            manager.init();
            var first = new RandomImage(1, 2);
            var second = new RandomImage(1, 3);
            var old = push(manager, "shop", "web", false, first).reference();
            deploy(manager, "shop", old);
            var current = push(manager, "shop", "web", false, second).reference();
            deploy(manager, "shop", current);
            assertThat(manager.engine().stored().received())
                    .containsExactly(first.config().layers().getFirst(), first.top(), second.top());

            var images = late.engine().stored();
            images.add("stackctl.internal/users-own:1");
            late.join(manager, "worker");
            Await.until("the new node has it", LIMIT, () -> images.names().contains(StoredReference.inEngine(current)));
            Await.until(
                    "both nodes run it",
                    LIMIT,
                    () -> manager.good("services", "shop").contains("2/2"));
            manager.good("rollback", "shop");
            assertThat(images.names()).contains(StoredReference.inEngine(old));
            assertThat(manager.query("image", "rm", "--stack", "shop", current).err())
                    .contains("needed by a current or retained revision of shop_web");

            Files.setLastModifiedTime(
                    blob(manager, first.top()), FileTime.from(Instant.now().minus(Duration.ofMinutes(2))));
            manager.good("rm", "shop");
            Await.until("the records are gone", LIMIT, () -> copies(manager).isEmpty());
            Await.until("the layer is gone", LIMIT, () -> !has(manager, first.top()));
            Await.until(
                    "only the foreign image is left",
                    LIMIT,
                    () -> images.names().equals(List.of("stackctl.internal/users-own:1")));
        }
    }

    @Test
    void aStackUsesOnlyItsOwnAndSharedImages() throws Exception {
        try (var manager = new LocalDaemon(root, "a")) {
            manager.init();
            var image = new RandomImage(1);
            var own = push(manager, "shop", "web:1", true, image).reference();
            var shared = push(manager, "", "web:1", true, new RandomImage(2)).reference();

            var refused = manager.query("deploy", "-d", "-c", file(own), "blog");
            assertThat(refused.code()).isEqualTo(1);
            assertThat(refused.err()).contains("belongs to another stack");
            deploy(manager, "shop", "web:1");
            deploy(manager, "blog", "docker.io/library/web:1");
            assertThat(manager.good("service", "inspect", "shop_web")).contains(own);
            assertThat(manager.good("service", "inspect", "blog_web")).contains(shared);

            var idOnly = new ImageConfig(image.config().digest(), image.config().platform(), List.of());
            try (var client = connect(manager)) {
                assertThatThrownBy(() -> client.images()
                                .push(new ImageClient.Upload("blog", "web:1", true, List.of(idOnly), false), image))
                        .isInstanceOf(ClusterException.class)
                        .hasMessage("the layers do not match the image's config");
            }
            assertThat(manager.query("image", "rm", "web:1").err()).contains("use --force");
            manager.good("image", "rm", "--force", "web:1", "unknown:1");
            assertThat(manager.good("image", "ls", "--format", "{{.Stack}}/{{.Tagged}}")
                            .lines())
                    .containsExactlyInAnyOrder("shop/yes", "/no");
        }
    }

    @Test
    void aDamagedLayerNeverReachesTheEngineAndIsCopiedAgain() throws Exception {
        try (var first = new LocalDaemon(root, "a");
                var second = new LocalDaemon(root, "b")) {
            first.init();
            second.join(first, "manager");
            var image = new RandomImage(1);
            push(first, "", "web:1", true, image);
            Await.until("both managers have it", LIMIT, () -> copies(first).equals(List.of("2/2")));
            Files.write(blob(leads(first) ? first : second, image.top()), new byte[RandomImage.LAYER_BYTES]);

            first.good("deploy", "-d", "-c", file("web:1"), "shop");
            Await.until(
                    "both nodes have it",
                    LIMIT,
                    () -> Stream.of(first, second)
                            .allMatch(node -> node.engine().stored().received().contains(image.top())));
            assertThat(List.of(first, second))
                    .allSatisfy(node ->
                            assertThat(node.engine().stored().received()).containsOnly(image.top()));
        }
    }

    @Test
    void theManagerWithTheOnlyCopyIsNotDemoted() throws Exception {
        try (var first = new LocalDaemon(root, "a");
                var second = new LocalDaemon(root, "b")) {
            first.init();
            var image = new RandomImage(1);
            push(first, "", "web:1", true, image);
            // A file in place of its directory keeps the new manager from storing anything.
            var obstacle =
                    Files.createFile(Files.createDirectories(second.data()).resolve("images"));
            second.join(first, "manager");
            Await.until("it votes", LIMIT, () -> copies(first).equals(List.of("1/2")));

            assertThat(first.query("node", "demote", first.id()).err()).contains("has the only copy");
            assertThatThrownBy(() -> push(first, "", "web:2", true, new RandomImage(2)))
                    .hasMessageContaining("cannot access its images");

            Files.delete(obstacle);
            Await.until("it has the image", LIMIT, () -> copies(first).equals(List.of("2/2")));
            first.good("node", "demote", first.id());
            Await.until("the worker has no layers", LIMIT, () -> !has(first, image.top()));
        }
    }

    @Test
    void theCommandUploadsWhatDockerSaves() throws Exception {
        var image = new RandomImage(1);
        var saved = Files.createDirectories(root.resolve("saved"));
        Files.write(saved.resolve("layer"), image.content(image.top()));
        Files.write(saved.resolve("config"), image.content(image.config().digest()));
        Files.writeString(saved.resolve("manifest.json"), "[{\"Config\":\"config\",\"Layers\":[\"layer\"]}]");
        var docker = Files.writeString(root.resolve("docker"), """
        #!/bin/sh
        case "$2 $4" in
          "inspect web:1") echo '[{"Id":"sha256:manifest","Descriptor":{}}]' ;;
          "save sha256:manifest") exec tar -C '%s' -c layer config manifest.json ;;
          *) echo "No such image: $4" >&2; exit 1 ;;
        esac
        """.formatted(saved));
        Files.setPosixFilePermissions(docker, PosixFilePermissions.fromString("rwx------"));
        try (var manager = new LocalDaemon(root, "a")) {
            manager.init();
            var first = CliRun.withPrograms(root, "--host", manager.host(), "image", "push", "web:1");
            var again = CliRun.withPrograms(root, "--host", manager.host(), "image", "push", "web:1", "absent");

            assertThat(first.out())
                    .as(first.all())
                    .isEqualTo(
                            "stackctl.internal/web:1@sha256:" + image.config().digest() + "\n");
            assertThat(first.err()).contains("sent 1 of 1 layer (2MiB)");
            assertThat(again.code()).isEqualTo(1);
            assertThat(again.err())
                    .contains("sent 0 of 1 layer (0B)", "cannot read image absent", "No such image: absent");
        }
    }

    static ImageClient.UploadResult push(LocalDaemon via, String stack, String name, boolean tag, RandomImage image)
            throws Exception {
        try (var client = connect(via)) {
            return client.images().push(new ImageClient.Upload(stack, name, tag, List.of(image.config()), true), image);
        }
    }

    private static ClusterClient connect(LocalDaemon daemon) throws Exception {
        return ClusterClient.connect(new HostAddress.Unix(Path.of(daemon.host().substring("unix://".length()))));
    }

    private void deploy(LocalDaemon manager, String stack, String image) throws IOException {
        manager.good("deploy", "-c", file(image), stack);
    }

    private String file(String image) throws IOException {
        return Files.writeString(root.resolve("stack.yml"), """
                        services:
                          web:
                            image: %s
                            networks: [host]
                            deploy:
                              mode: global
                              restart_policy: {delay: 0.1s}
                              update_config: {monitor: 0.1s}
                              rollback_config: {monitor: 0.1s}
                        networks:
                          host: {external: true}
                        """.formatted(image))
                .toString();
    }

    private static boolean leads(LocalDaemon manager) {
        return manager.good("node", "ls", "--format", "{{.ID}} {{.ManagerStatus}}")
                .contains(manager.id() + " Leader");
    }

    private static List<String> copies(LocalDaemon manager) {
        return manager.good("image", "ls", "--format", "{{.Copies}}").lines().toList();
    }

    private static boolean has(LocalDaemon manager, String digest) {
        return Files.exists(blob(manager, digest));
    }

    private static Path blob(LocalDaemon manager, String name) {
        return manager.data().resolve("images").resolve(name);
    }
}
