package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StoredConfig;
import io.stackctl.node.agent.ProcessCluster;
import io.stackctl.spec.archive.ArchiveEntry;
import io.stackctl.wire.ArchiveCodec;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Deploys a project from a directory that has files that Git ignores, and from clones that lack them. */
@Tag("slow")
class FreshCloneTest {
    private static final String UPLOAD = "'./certs:/certs:ro'";
    private static final String SYNC = "{type: bind, source: ./certs, target: /certs, x-bind: sync}";
    private static final String BESIDE_PLACEHOLDER = "certs/*\n!.gitkeep";

    @TempDir
    private Path root;

    private ProcessCluster cluster;

    @BeforeEach
    void start() throws Exception {
        cluster = new ProcessCluster(root);
        cluster.upgradeAgent();
        cluster.engine().addImage("app:1");
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {UPLOAD, SYNC})
    void aCloneChangesNothingUntilTheRemovalIsAccepted(String mount) throws Exception {
        write("laptop/certs/.gitkeep", "");
        write("laptop/certs/live/site.pem", "one");
        publish(mount, BESIDE_PLACEHOLDER);

        assertThat(deploy("clone").err()).contains("./certs/live/site.pem", "--accept remove:./certs");
        assertThat(deploy("laptop").err()).doesNotContain("Kept");
        assertThat(stack().revisions()).hasSize(1);

        deploy("clone", "--accept", "remove:./certs");
        assertThat(deployed()).containsOnlyKeys("./.gitkeep");
        assertThat(deploy("clone").err()).doesNotContain("Kept");
    }

    @ParameterizedTest
    @ValueSource(strings = {UPLOAD, SYNC, "'./certs/site.pem:/site.pem:ro'", "'./certs/site.pem:/site.pem'"})
    void aCloneThatLacksTheWholePathChangesNothing(String mount) throws Exception {
        write("laptop/certs/site.pem", "one");
        publish(mount, "certs/");

        assertThat(deploy("clone").err()).contains("missing here: ./certs/site.pem");
        Files.createDirectory(root.resolve("clone/certs"));
        deploy("clone");
        assertThat(stack().revisions()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {UPLOAD, SYNC})
    void trackedFilesComeAndGoBesideTheKeptOnes(String mount) throws Exception {
        write("laptop/certs/.gitkeep", "");
        write("laptop/certs/site.pem", "one");
        publish(mount, BESIDE_PLACEHOLDER);

        write("clone/certs/ca.pem", "authority");
        git("clone", "add", "-f", "certs/ca.pem");
        deploy("clone");
        assertThat(deployed()).isEqualTo(Map.of("./.gitkeep", "", "./ca.pem", "authority", "./site.pem", "one"));

        git("clone", "rm", "-qf", "certs/ca.pem");
        deploy("clone");
        assertThat(deployed()).containsOnlyKeys("./.gitkeep", "./site.pem");
    }

    @Test
    void aTrackedFileIsDeletedEvenIfTheSameCommitIgnoresIt() throws Exception {
        write("laptop/certs/.gitkeep", "");
        write("laptop/certs/leaked.pem", "one");
        publish(UPLOAD, "");

        git("clone", "rm", "-q", "certs/leaked.pem");
        write("clone/.gitignore", BESIDE_PLACEHOLDER);
        deploy("clone");
        assertThat(deployed()).containsOnlyKeys("./.gitkeep");
    }

    @Test
    void aClientWithIgnoredFilesReplacesThemAndACloneKeepsThoseOfARollback() throws Exception {
        write("laptop/certs/.gitkeep", "");
        write("laptop/certs/old.pem", "one");
        publish(UPLOAD, BESIDE_PLACEHOLDER);

        Files.move(root.resolve("laptop/certs/old.pem"), root.resolve("laptop/certs/new.pem"));
        deploy("laptop");
        assertThat(deployed()).containsOnlyKeys("./.gitkeep", "./new.pem");

        good(ProcessRun.of(cluster, "rollback", "--detach", "--to", "1", "site"));
        deploy("clone");
        assertThat(deployed()).containsOnlyKeys("./.gitkeep", "./old.pem");
    }

    @Test
    void theUploadOfAnEarlierVersionIsKeptAndNotChanged() throws Exception {
        write("laptop/certs/.gitkeep", "");
        write("laptop/certs/site.pem", "one");
        publish(UPLOAD, BESIDE_PLACEHOLDER);
        removeRecord();

        deploy("laptop");
        assertThat(deploy("clone").err()).contains("missing here: ./certs/site.pem");
        assertThat(stack().revisions()).hasSize(1);
    }

    @Test
    void anEarlierVersionSentNoIgnoredFilesBesideTrackedOnes() throws Exception {
        write("laptop/certs/ca.pem", "authority");
        write("laptop/certs/leaked.key", "one");
        publish(UPLOAD, "");
        removeRecord();

        git("clone", "rm", "-q", "certs/leaked.key");
        write("clone/.gitignore", "*.key");
        deploy("clone");
        assertThat(deployed()).containsOnlyKeys("./ca.pem");
    }

    @Test
    void aKeptPrivateKeyStaysWithItsOwner() throws Exception {
        write("laptop/certs/.gitkeep", "");
        write("laptop/certs/site.key", "one");
        Path key = Files.setAttribute(root.resolve("laptop/certs/site.key"), "unix:mode", 0600);
        if (Files.getAttribute(key, "unix:uid").equals(0)) {
            Files.setAttribute(key, "unix:uid", 1234);
        }
        publish(UPLOAD, BESIDE_PLACEHOLDER);

        write(
                "clone/compose.yaml",
                Files.readString(root.resolve("clone/compose.yaml")).replace("always", "on-failure"));
        deploy("clone");
        var service = cluster.state().services().values().findFirst().orElseThrow();
        assertThat(stack().revisions()).hasSize(2);
        assertThat(cluster.state().spec(service).labels()).containsKey("io.stackctl.client.owner:/certs");
    }

    /** Leaves the upload as 1.5.0 stored it. */
    private void removeRecord() {
        StoredConfig old = config();
        var labels = new TreeMap<>(old.labels());
        assertThat(labels.remove("io.stackctl.ignored-files")).isNotNull();
        cluster.commitElsewhere(new Change.PutConfig(new StoredConfig(
                old.id(), old.stack(), old.name(), old.version(), labels, old.content(), old.createdAt())));
    }

    /** Commits the directory {@code laptop}, deploys it and clones it. */
    private void publish(String mount, String ignored) throws Exception {
        write("laptop/.gitignore", ignored);
        write("laptop/compose.yaml", "services: {web: {image: 'app:1', restart: always, volumes: [" + mount + "]}}");
        git("laptop", "init", "-q");
        git("laptop", "add", "-A");
        git("laptop", "commit", "-qm", "first");
        deploy("laptop");
        git(".", "clone", "-q", "laptop", "clone");
        git("clone", "remote", "remove", "origin");
    }

    private ProcessRun deploy(String directory, String... options) {
        var line = new ArrayList<>(List.of("deploy", "--project", "--detach", "--resolve-image", "never", "site"));
        line.addAll(
                List.of("-c", root.resolve(directory).resolve("compose.yaml").toString()));
        line.addAll(List.of(options));
        return good(ProcessRun.of(cluster, line.toArray(String[]::new)));
    }

    private StoredConfig config() {
        return cluster.state()
                .configs()
                .get(stack().current().orElseThrow().configs().getFirst())
                .orElseThrow();
    }

    private Map<String, String> deployed() throws Exception {
        var files = new TreeMap<String, String>();
        ArchiveCodec.unpack(config().content().toArray(), (entry, content) -> {
            if (entry instanceof ArchiveEntry.Regular) {
                files.put(entry.path(), new String(content.readAllBytes(), StandardCharsets.UTF_8));
            }
        });
        return files;
    }

    private void git(String directory, String... arguments) throws Exception {
        var line = new ArrayList<>(List.of("git", "-c", "user.name=test", "-c", "user.email=test@example.com"));
        line.addAll(List.of(arguments));
        assertThat(new ProcessBuilder(line)
                        .directory(root.resolve(directory).toFile())
                        .start()
                        .waitFor())
                .isZero();
    }

    private Stack stack() {
        return cluster.state().stacks().values().findFirst().orElseThrow();
    }

    private static ProcessRun good(ProcessRun run) {
        assertThat(run.code()).as(run.err()).isZero();
        return run;
    }

    private void write(String name, String content) throws IOException {
        Path file = root.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, content);
    }
}
