package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.CliRun;
import io.stackctl.cli.FakeVolumes;
import io.stackctl.fixtures.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Deploys bound files that exceed one transaction, to real daemons with idle engines. */
@Tag("cluster")
class LargeProjectFilesTest {
    private static final String COMPOSE = """
            x-fast: &fast
              image: app:1
              restart: always
              x-drain: 0s
              deploy:
                placement: {constraints: [node.role==worker]}
                update_config: {monitor: 1ms}
                rollback_config: {monitor: 1ms}
            services:
              web: {<<: *fast, volumes: ["./site:/site:ro"]}
              editor: {<<: *fast, volumes: [{type: bind, source: ./themes, target: /themes, x-bind: sync}]}
            """;

    @TempDir
    private Path root;

    private Path write(String name, byte[] content) throws IOException {
        var file = root.resolve("project").resolve(name);
        Files.createDirectories(file.getParent());
        return Files.write(file, content);
    }

    private Path write(String name, String content) throws IOException {
        return write(name, content.getBytes(StandardCharsets.UTF_8));
    }

    private static Path site(LocalDaemon node) {
        return node.engine().running().stream()
                .filter(container -> container.spec().name().equals("shop_web"))
                .findFirst()
                .orElseThrow()
                .files()
                .getFirst()
                .source();
    }

    private static List<Path> files(Path directory) {
        try (var all = Files.walk(directory)) {
            return all.filter(Files::isRegularFile).toList();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static List<Path> downloads(LocalDaemon node) {
        return files(node.data()).stream()
                .filter(file -> file.toString().contains("/project-files/"))
                .toList();
    }

    @Test
    void largeFilesTravelEncryptedThroughTheImageStoreAndFollowTheRevision() throws IOException {
        var noise = new byte[8 << 20];
        new Random(1).nextBytes(noise);
        var video = write("site/video", noise);
        write("themes/font", noise);
        write("site/password", "first secret");
        var file = write("compose.yml", COMPOSE).toString();
        var volume = Files.createDirectory(root.resolve("volume"));
        try (var manager = new LocalDaemon(root, "m");
                var worker = new LocalDaemon(root, "w")) {
            worker.engine().useVolumes(new FakeVolumes(() -> volume));
            manager.init();
            worker.join(manager, "worker");
            manager.good("diff", "--project", "-c", file, "shop");
            assertThat(manager.good("image", "ls", "-q")).isEmpty();

            var certificate = root.resolve("ci.pem").toString();
            manager.good("swarm", "client", "create", "ci", "--role", "deploy", "--stack", "shop", "-o", certificate);
            var ci = Map.of(
                    "STACKCTL_CONFIG",
                    root.toString(),
                    "STACKCTL_HOST",
                    "tcp://" + manager.address(),
                    "STACKCTL_CERTIFICATE",
                    certificate);
            write("Dockerfile", "FROM scratch");
            var refused = write("refused.yml", COMPOSE + "  tool: {build: ., privileged: true}")
                    .toString();
            assertThat(CliRun.with(ci, "deploy", "--project", "-c", refused, "shop")
                            .all())
                    .contains("exit code 1", "privileged")
                    .doesNotContain("Building");
            assertThat(manager.query("deploy", "--project", "--plan", "0".repeat(16), "-c", file, "shop")
                            .code())
                    .isEqualTo(7);
            assertThat(manager.good("image", "ls", "-q"))
                    .as("a refused deploy uploads nothing")
                    .isEmpty();

            assertThat(CliRun.with(ci, "deploy", "--project", "-c", file, "shop")
                            .all())
                    .contains("exit code 0", "Large upload ./site", "Files of ./site: sent 8");
            var first = site(worker);
            assertThat(Files.mismatch(first.resolve("video"), video)).isEqualTo(-1);
            assertThat(Files.mismatch(volume.resolve("font"), video)).isEqualTo(-1);
            assertThat(first.resolve("password")).hasContent("first secret");
            assertThat(downloads(worker)).hasSize(2);
            for (var stored : List.of(files(manager.data().resolve("images")), downloads(worker))) {
                assertThat(stored).isNotEmpty();
                for (var layer : stored) {
                    assertThat(Files.readString(layer, StandardCharsets.ISO_8859_1)
                                    .contains("first secret"))
                            .isFalse();
                }
            }

            write("site/password", "second secret");
            assertThat(manager.good("diff", "--project", "-c", file, "shop")).contains("./site/password  12 bytes");
            assertThat(manager.query("deploy", "--project", "-c", file, "shop").all())
                    .contains("exit code 0", "Files of ./themes: sent 0B")
                    .containsPattern("Files of ./site: sent \\d+B");
            assertThat(site(worker).resolve("password")).hasContent("second secret");
            Await.until("the ended task's copy is freed", LocalDaemon.LIMIT, () -> Files.notExists(first));

            for (var layer : downloads(worker)) {
                Files.writeString(layer, "damaged");
            }
            manager.good("rollback", "shop");
            assertThat(site(worker).resolve("password")).hasContent("first secret");

            // As after a restore from a backup.
            var current = site(worker);
            for (var layer : files(manager.data().resolve("images"))) {
                Files.delete(layer);
            }
            write("site/password", "first secret");
            assertThat(manager.query("deploy", "--project", "-c", file, "shop").all())
                    .contains("exit code 0", "Files of ./site: sent 8");
            assertThat(site(worker)).isEqualTo(current);

            var image = manager.good("image", "ls", "-q").lines().findFirst().orElseThrow();
            assertThat(manager.query("image", "rm", "--stack", "shop", image).err())
                    .contains("is needed by");
            manager.good("rm", "shop");
            Await.until(
                    "the files are collected",
                    LocalDaemon.LIMIT,
                    () -> manager.good("image", "ls", "-q").isEmpty());
            assertThat(downloads(worker)).isEmpty();
        }
    }
}
