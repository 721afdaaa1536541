package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import io.stackctl.cli.FakeVolumes;
import io.stackctl.fixtures.Await;
import io.stackctl.node.docker.ContainerDefinition;
import io.stackctl.node.docker.ContainerDefinition.FileBind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Deploys the binds of a project to real daemons with idle engines. */
@Tag("e2e")
class ProjectFilesTest {
    private static final String FAST =
            "restart: always, x-drain: 0s, deploy: {update_config: {monitor: 1ms}, rollback_config: {monitor: 1ms}}";

    @TempDir
    private Path root;

    private Path write(String name, String content) throws IOException {
        var file = root.resolve("project").resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, content);
    }

    private String compose(String mountsOfWeb) throws IOException {
        return write("compose.yml", """
                services:
                  web: {image: "app:1", volumes: [%s], %s}
                  other: {image: "app:1", volumes: [{type: bind, source: ./other.conf, target: /other.conf, x-bind: upload}], %s}
                """.formatted(mountsOfWeb, FAST, FAST)).toString();
    }

    private static List<ContainerDefinition> running(LocalDaemon node, String service) {
        return node.engine().running().stream()
                .filter(container -> container.spec().name().equals(service))
                .toList();
    }

    private static FileBind upload(LocalDaemon node, String service) {
        return running(node, service).getFirst().files().getFirst();
    }

    @Test
    void uploadedFilesFollowTheRevision() throws IOException {
        write("other.conf", "other");
        write("conf/site.conf", "password one");
        write("conf/old.conf", "old");
        Files.setAttribute(write("conf/run.sh", "run"), "unix:mode", 0750);
        var file = compose("'./conf:/conf:ro'");
        try (var node = new LocalDaemon(root, "m")) {
            node.init();
            assertThat(node.query("deploy", "--project", "-c", file, "shop").all())
                    .contains("exit code 0", "Bind ./conf -> web:/conf: uploaded (3 files");
            var first = upload(node, "shop_web");
            var other = upload(node, "shop_other");
            assertThat(first.source().resolve("site.conf")).hasContent("password one");
            assertThat(Files.getAttribute(first.source().resolve("run.sh"), "unix:mode"))
                    .isEqualTo(0100750);
            assertThat(Files.getFileStore(first.source()).type()).isEqualTo("tmpfs");
            assertThat(List.of(first.readOnly(), other.readOnly())).containsExactly(true, false);

            node.good("deploy", "--project", "-c", file, "shop");
            assertThat(upload(node, "shop_web")).isEqualTo(first);

            write("conf/site.conf", "password two");
            write("conf/new.conf", "new");
            Files.delete(root.resolve("project/conf/old.conf"));
            assertThat(node.good("diff", "--project", "-c", file, "shop"))
                    .contains(
                            "./conf/new.conf  + 3 bytes",
                            "./conf/old.conf  - 3 bytes",
                            "./conf/site.conf  12 bytes",
                            "1 task restarts")
                    .doesNotContain("run.sh", "password");
            assertThat(node.good("diff", "--project", "-c", file, "-o", "json", "shop"))
                    .contains("./conf/new.conf");
            node.good("deploy", "--project", "-c", file, "shop");
            assertThat(upload(node, "shop_web").source().resolve("site.conf")).hasContent("password two");

            node.good("rollback", "shop");
            var restored = upload(node, "shop_web").source();
            assertThat(restored.resolve("site.conf")).hasContent("password one");
            assertThat(restored.resolve("new.conf")).doesNotExist();

            compose("");
            assertThat(node.good("diff", "--project", "-c", file, "shop"))
                    .containsPattern("- config files.conf +\\(no longer bound\\)");
            node.good("deploy", "--project", "-c", file, "shop");
            assertThat(upload(node, "shop_other")).isEqualTo(other);

            node.good("rm", "shop");
            Await.until(
                    "the files are removed",
                    LocalDaemon.LIMIT,
                    () -> Files.notExists(other.source()) && Files.notExists(restored));
        }
    }

    private void deploy(LocalDaemon manager, String service, String mount, String constraint) throws IOException {
        var settings = FAST.replace("deploy: {", "deploy: {placement: {constraints: [" + constraint + "]}, ");
        var file = write(
                "compose.yml",
                "services: {%s: {image: 'app:1', volumes: [%s], %s}}".formatted(service, mount, settings));
        manager.good("deploy", "--project", "-c", file.toString(), "shop");
    }

    @Test
    void aVolumeIsCreatedWithTheCopyThatItReplacesAndKeepsTheFilesOfItsRunningTasks() throws IOException {
        write("conf/site.conf", "one");
        var volume = Files.createDirectory(root.resolve("volume"));
        try (var manager = new LocalDaemon(root, "m");
                var worker = new LocalDaemon(root, "w")) {
            manager.engine().useVolumes(new FakeVolumes(() -> root.resolve("unused")));
            worker.engine().useVolumes(new FakeVolumes(() -> volume));
            manager.init();
            worker.join(manager, "worker");
            // The filler makes the scheduler prefer the other node.
            deploy(manager, "filler", "", "node.role==worker");
            deploy(manager, "web", "{type: bind, source: ./conf, target: /conf, x-bind: upload}", "node.role==worker");
            Files.writeString(upload(worker, "shop_web").source().resolve("own"), "kept");

            deploy(
                    manager,
                    "away",
                    "{type: bind, source: ./conf, target: /conf, x-bind: upload}",
                    "node.role==manager");
            var both = write("both.yml", "services: {web: &app {image: 'app:1', volumes: [./conf:/conf]}, away: *app}");
            assertThat(manager.good("diff", "--project", "-c", both.toString(), "shop"))
                    .contains("shop_away:/conf: volume shop_dir.conf replaces the tasks' own copies");
            manager.good("service", "rm", "shop_away");

            deploy(manager, "web", "./conf:/conf", "");
            assertThat(running(worker, "shop_web")).hasSize(1);
            assertThat(volume.resolve("own")).hasContent("kept");

            write("conf/site.conf", "two");
            deploy(manager, "next", "./conf:/conf:ro", "");
            assertThat(volume.resolve("site.conf")).hasContent("two");
            manager.good("service", "rm", "shop_next");
            Await.until(
                    "the files of the remaining task return",
                    LocalDaemon.LIMIT,
                    () -> contentOf(volume.resolve("site.conf").toFile()).equals("one"));
        }
    }

    @Test
    void aVolumeTakesOverTheCopyThatAFailedAttemptLeftAndStopsItsTaskFirst() throws IOException {
        write("conf/site.conf", "one");
        var volume = root.resolve("volume");
        var copy = "{type: bind, source: ./conf, target: /conf, x-bind: upload}";
        try (var node = new LocalDaemon(root, "m")) {
            node.engine().useVolumes(new FakeVolumes(() -> volume));
            node.init();
            deploy(node, "web", copy, "");
            Files.writeString(upload(node, "shop_web").source().resolve("outdated"), "x");
            deploy(node, "web", copy + ", {type: tmpfs, target: /tmp}", "");
            Files.writeString(upload(node, "shop_web").source().resolve("first"), "x");

            // The volume's directory is missing, so the new task fails before the import.
            var settings = FAST.replace("update_config: {", "update_config: {order: start-first, ");
            var file = write(
                            "compose.yml",
                            "x-accept: ['overlap:shop_web']\nservices: {web: {image: 'app:1', volumes: [./conf:/conf], %s}}"
                                    .formatted(settings))
                    .toString();
            var before = upload(node, "shop_web");
            assertThat(node.query(
                                    "deploy",
                                    "--project",
                                    "--on-failure",
                                    "rollback",
                                    "--timeout",
                                    "2m",
                                    "-c",
                                    file,
                                    "shop")
                            .all())
                    .contains("exit code 3");
            assertThat(upload(node, "shop_web"))
                    .as("the rollback starts the old container again")
                    .isEqualTo(before);
            Files.writeString(upload(node, "shop_web").source().resolve("second"), "x");

            Files.createDirectory(volume);
            node.good("deploy", "--project", "-c", file, "shop");
            assertThat(volume.toFile().list()).contains("first", "second").doesNotContain("outdated");
        }
    }

    @Test
    void tasksStayWithTheirDataDirectories() throws IOException {
        var file = write("compose.yml", """
                services:
                  writer: {image: "app:1", volumes: ["./data:/data"], %1$s}
                  reader: {image: "app:1", volumes: ["./data:/data:ro"], %1$s}
                  notes: {image: "app:1", volumes: ["/srv/example-notes:/data"], %1$s}
                  backup: {image: "app:1", volumes: ["/srv/example-notes:/data:ro"], %1$s}
                """.formatted(FAST));
        try (var manager = new LocalDaemon(root, "m");
                var worker = new LocalDaemon(root, "w")) {
            manager.init();
            worker.join(manager, "worker");
            manager.good("deploy", "--project", "-c", file.toString(), "shop");
            var holder = running(manager, "shop_notes").isEmpty() ? worker : manager;
            var spare = holder.equals(worker) ? manager : worker;

            assertThat(running(manager, "shop_reader")).hasSameSizeAs(running(manager, "shop_writer"));
            assertThat(running(holder, "shop_backup")).hasSize(1);
            assertThat(manager.good("volume", "ls", "--format", "{{.Name}} {{.NodeID}} {{.Stack}} {{.Mountpoint}}"))
                    .contains(
                            "shop_dir.data", "shop_path.srv.example-notes " + holder.id() + " shop /srv/example-notes");
            assertThat(manager.query("volume", "move", "shop_path.srv.example-notes", spare.id())
                            .all())
                    .contains("is the host directory /srv/example-notes");

            manager.good("node", "update", "--availability", "drain", holder.id());
            Await.until(
                    "the task waits for its directory",
                    LocalDaemon.LIMIT,
                    () -> manager.good("service", "ps", "--no-trunc", "shop_notes")
                            .contains("shop_path.srv.example-notes"));
            assertThat(running(spare, "shop_notes")).isEmpty();
        }
    }
}
