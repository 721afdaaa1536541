package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Stack;
import io.stackctl.fixtures.PrintedCommand;
import io.stackctl.node.agent.ProcessCluster;
import io.stackctl.spec.project.ProjectLifecycle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the commands after the first deploy know about a stack without being told again. */
@Tag("slow")
class RememberedProjectTest {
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

    @Test
    void aProjectStaysOneUntilTheOptionIsFalse() throws Exception {
        good(deploy("web", 1));
        assertThat(isProject("web")).isFalse();
        good(deploy("web", 1, "--project"));

        good(run("diff", "--exit-code", "--resolve-image", "never", "-c", file(), "site"));
        good(deploy("web", 2));
        assertThat(isProject("web")).isTrue();

        good(deploy("web", 3, "--project=false"));
        good(deploy("web", 4));
        assertThat(isProject("web")).isFalse();
    }

    @Test
    void eachFileOfASharedStackKeepsItsOwnMode() throws Exception {
        good(deploy("web", 1));
        good(deploy("db", 1, "--project"));

        good(deploy("web", 2));
        good(deploy("db", 2));
        assertThat(List.of(isProject("web"), isProject("db"))).containsExactly(false, true);
    }

    @Test
    void inItsDirectoryAProjectNeedsNoArguments() throws Exception {
        write("site/compose.yaml", "services: {web: {image: 'app:1'}}");
        assertThat(run("deploy").err()).contains("--project");
        good(deploy("web", 1, "--project"));

        good(run("diff", "--exit-code", "--resolve-image", "never"));
        good(run("deploy", "--detach", "--resolve-image", "never"));
        good(run("up", "-d", "--timeout", "10s", "--resolve-image", "never", "site"));
        assertThat(run("up", "-d", "web").err()).contains("--service web");
        good(run("deploy", "--detach", "--resolve-image", "never", "-c", file()));
        assertThat(stack().revisions()).hasSize(1);
    }

    @Test
    void theHistoryKeepsItsLimitUntilAnotherIsGiven() throws Exception {
        good(deploy("web", 1));
        good(deploy("web", 1, "--keep", "13"));
        for (int version = 2; version <= 11; version++) {
            good(deploy("web", version));
        }
        good(run("rollback", "--detach", "--to", "2", "site"));
        assertThat(stack().revisions()).hasSize(12);
        good(deploy("web", 12));
        good(deploy("web", 13));
        assertThat(stack().revisions()).hasSize(13);

        good(deploy("web", 14, "--keep", "4"));
        good(deploy("web", 15));
        assertThat(stack().revisions()).hasSize(4);
    }

    @Test
    void aLongHistoryOfAnEarlierVersionIsNotCut() throws Exception {
        for (int version = 1; version <= 12; version++) {
            good(deploy("web", version, "--keep", "50"));
        }
        cluster.commitElsewhere(new Change.PutStack(stack().withKeep(0)));

        good(deploy("web", 13));
        assertThat(stack().revisions()).hasSize(12);
    }

    @Test
    void aRestartNamesTheEditedFilesOfItsServices() throws Exception {
        write("site/site.pem", "old");
        write("site/token", "old");
        write("site/compose.yaml", """
        services:
          web: {image: 'app:1', volumes: ['./site.pem:/site.pem:ro']}
          api: {image: 'app:1', secrets: [token]}
        secrets: {token: {file: ./token}}
        """);
        good(run("deploy", "--project", "--detach", "--resolve-image", "never"));
        assertThat(good(run("restart", "--detach")).err()).doesNotContain("stackctl deploy");

        write("site/site.pem", "new");
        assertThat(good(run("restart", "--detach", "web")).err())
                .contains("deployed version of ./site.pem", "stackctl deploy");
        assertThat(good(run("restart", "--detach", "api")).err()).doesNotContain("stackctl deploy");
        write("site/token", "new");
        assertThat(good(run("restart", "--detach", "api")).err()).contains("deployed version of secret site_token");

        assertThat(good(ProcessRun.of(cluster, "restart", "--detach", "site_web"))
                        .err())
                .contains("as they were deployed");
    }

    @Test
    void theHintOfARestartDeploysOnlyTheRestartedServices() throws Exception {
        String file = """
        services:
          web: {image: 'app:1', volumes: ['./site.pem:/site.pem:ro'], depends_on: [db]}
          db: {image: 'app:1', environment: [VERSION=%d]}
        """;
        write("site/site.pem", "old");
        write("site/compose.yaml", file.formatted(1));
        good(run("deploy", "--project", "--resolve-image", "never"));
        write("site/site.pem", "new");
        write("site/compose.yaml", file.formatted(2));

        String warning = good(run("restart", "--detach", "web")).err();
        ProcessRun deploy = good(run(PrintedCommand.in(warning, "deploy")));

        assertThat(deploy.out()).contains("site_web").doesNotContain("site_db");
        assertThat(good(run("restart", "--detach", "web")).err()).doesNotContain("stackctl deploy");
    }

    private boolean isProject(String name) {
        return cluster.state()
                .services()
                .values()
                .filter(service -> service.name().equals("site_" + name))
                .anyMatch(service -> ProjectLifecycle.applies(cluster.state().spec(service)));
    }

    private String file() {
        return root.resolve("site/compose.yaml").toString();
    }

    private ProcessRun deploy(String service, int version, String... options) throws IOException {
        write(
                "site/compose.yaml",
                "services: {%s: {image: 'app:1', environment: {VERSION: %d}}}".formatted(service, version));
        var line = new ArrayList<>(List.of("deploy", "--detach", "--resolve-image", "never", "-c", file(), "site"));
        line.addAll(List.of(options));
        return run(line.toArray(String[]::new));
    }

    /** Runs the command as if in the project's directory. */
    private ProcessRun run(String... arguments) {
        return ProcessRun.onTerminal(cluster, Map.of("COMPOSE_FILE", file()), arguments);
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
