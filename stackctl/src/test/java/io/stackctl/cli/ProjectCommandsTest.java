package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Phase;
import io.stackctl.report.ServiceState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The short commands in a project whose stack is named demo. */
class ProjectCommandsTest {
    private static final String SERVICES = "services: {web: {image: 'app:1', environment: {KEY: '${KEY:?}'}}}\n";

    private final FakeCluster cluster = new FakeCluster();
    private Path file = Path.of("");

    @BeforeEach
    void createProject(@TempDir Path directory) throws IOException {
        file = Files.createDirectory(directory.resolve("_De.mo")).resolve("compose.yml");
        Files.writeString(file, SERVICES);
        cluster.services.addAll(List.of(service("web"), service("db"), service("my-app")));
    }

    @AfterEach
    void closeCluster() {
        cluster.close();
    }

    private static ServiceState service(String name) {
        return Samples.service(name).task(Samples.task(1, Phase.RUNNING)).build();
    }

    private CommandRun run(String line) {
        return CommandRun.inProject(cluster, file, "", line.split(" "));
    }

    private List<String> operated() {
        return cluster.operations.requested.getLast().getNamesList();
    }

    @Test
    void commandsWithoutAnArgumentUseTheStackNamedAfterTheDirectory() {
        assertThat(run("ps").out()).contains("demo_web.1", "demo_db.1");
        assertThat(run("services").out()).contains("demo_web");
        assertThat(run("stop -d").code()).isZero();
        assertThat(operated()).containsExactly("demo");
        assertThat(run("start -d").code()).isZero();
        assertThat(operated()).containsExactly("demo");
        assertThat(run("logs").code()).isZero();
        assertThat(cluster.logsRequested.getLast().getStack()).isEqualTo("demo");
        assertThat(run("rollback -d").code()).isZero();
        assertThat(cluster.rollbacks.getLast().getName()).isEqualTo("demo");
    }

    @Test
    void theNameInTheFileOverridesTheDirectoryAndTheVariableOverridesBoth() throws IOException {
        Files.writeString(file, "name: shop-${STAGE:-test}\n" + SERVICES);
        assertThat(run("ps").err()).contains("not deployed as stack shop-test", "COMPOSE_PROJECT_NAME");
        Files.writeString(file.resolveSibling(".env"), "COMPOSE_PROJECT_NAME=demo");
        assertThat(run("ps").out()).contains("demo_web.1");
    }

    @Test
    void onlyAProjectIsDeployedWithoutAName() throws IOException {
        Files.writeString(file, "services: {web: {image: 'app:1', pull_policy: always}}");
        assertThat(run("deploy -d -c " + file).err())
                .contains("requires 1 argument")
                .doesNotContain("--project");
        assertThat(run("deploy").err()).contains("run: stackctl deploy --project");
        assertThat(run("diff").err()).contains("run: stackctl diff --project");
        var deploy = run("deploy -d --project");
        assertThat(deploy.code()).as(deploy.err()).isZero();
        assertThat(cluster.deploys.getLast().getStack().getName()).isEqualTo("demo");
    }

    @Test
    void aServiceIsNamedAsInTheFile() {
        run("stop -d web my.app demo_db");
        assertThat(operated()).containsExactly("demo_web", "demo_my-app", "demo_db");
        assertThat(run("logs db").code()).isZero();
        assertThat(cluster.logsRequested.getLast().toString()).contains("demo_db");
        assertThat(run("logs db.1").code()).isZero();
        assertThat(run("ps db").out()).contains("demo_db.1");
        assertThat(run("run -d db date").out()).startsWith("demo_db-run-");
        assertThat(run("run -d db:latest date").out()).startsWith("run-run-");
    }

    @Test
    void aStackKeepsItsNameWhenTheProjectHasSuchAService() {
        cluster.stacks.add("db");
        assertThat(run("stop -d db").err()).contains("Using the stack db", "specify demo_db");
        assertThat(operated()).containsExactly("db");
        assertThat(run("run -d db date").out()).startsWith("demo_db-run-");
    }

    @Test
    void removalOfTheProjectMustBeConfirmed() {
        assertThat(run("rm -d").err()).contains("removes the stack demo", "not confirmed");
        assertThat(run("rm --volumes --yes").err()).contains("name the stack");
        assertThat(cluster.locks).isEmpty();
        assertThat(CommandRun.inProject(cluster, file, "y\n", "rm", "-d").out()).contains("Removing service demo_");
        assertThat(run("rm -d --yes").out()).contains("Removing service demo_");
    }

    @Test
    void removalNeverTakesAWordForAService() {
        var removal = run("rm db");
        assertThat(removal.err()).contains("Nothing found in stack: db", "stackctl service rm demo_db");
        assertThat(removal.out()).isEmpty();
        assertThat(cluster.removedServices).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"stack rm", "stack ps", "service stop", "service logs"})
    void dockersFormsStillNeedTheirArgument(String line) {
        assertThat(run(line).err()).contains("requires", "1 argument");
    }

    @Test
    void aBrokenFileAffectsOnlyTheShortForms() throws IOException {
        Files.writeString(file, "name: [");
        assertThat(run("stop -d").err()).contains("cannot read the project's name");
        assertThat(cluster.operations.requested).isEmpty();
        assertThat(run("stop -d demo_web").code()).isZero();
        assertThat(run("run -d db").err()).contains("stackctl validate --project", "db:latest");
        assertThat(run("validate --project").code()).isEqualTo(1);
        assertThat(run("run -d db:latest").code()).isZero();
        assertThat(run("run -d demo_db").code()).isZero();
    }

    @Test
    void logsTakesSeveralNames() {
        assertThat(run("logs web db demo_db").code()).isZero();
        assertThat(cluster.logsRequested.getLast().getTargetsList()).containsExactly("demo_web", "demo_db");
        assertThat(run("logs web demo").code()).isZero();
        assertThat(cluster.logsRequested.getLast().getTargetsList())
                .containsExactly("demo_web", "demo_db", "demo_my-app");
        assertThat(run("logs web nothing").err()).contains("no such task or service: nothing");
    }
}
