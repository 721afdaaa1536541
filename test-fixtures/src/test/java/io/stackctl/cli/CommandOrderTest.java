package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.StackRevision;
import io.stackctl.fixtures.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Deploys whose builds end in another order than that of their starts. */
@Tag("slow")
class CommandOrderTest {
    private static final String DOCKER = """
            #!/bin/sh
            case "$*" in
              "buildx build"*) : > "$GATE.reached"; until [ -e "$GATE.open" ]; do /bin/sleep 0.02; done ;;
              push*) echo 'latest: digest: %1$s size: 1' ;;
              "image inspect"*) echo '[{"Id": "sha256:1", "RepoDigests": ["app@%1$s"]}]' ;;
            esac
            """.formatted("sha256:" + "a".repeat(64));

    @TempDir
    private Path directory = Path.of("");

    private final List<Pipeline> pipelines = new ArrayList<>();
    private DeployedShop shop;

    @BeforeEach
    void start() throws Exception {
        shop = new DeployedShop(directory);
        shop.write("docker", DOCKER);
        shop.write("Dockerfile", "FROM scratch\n");
        shop.cluster.engine().addImage("app:latest@sha256:" + "a".repeat(64));
    }

    @AfterEach
    void stop() throws Exception {
        for (Pipeline pipeline : pipelines) {
            pipeline.finish();
        }
        shop.close();
    }

    @Test
    void aSlowerBuildDoesNotReplaceANewerRelease() throws Exception {
        Pipeline older = building(service("web", "old"), "");
        building(service("web", "new"), "").passes();
        shop.cluster.loseLead();

        older.isSuperseded("would undo it for shop_web");
        assertThat(versions()).isEqualTo(Map.of("shop_web", "new"));

        building(service("web", "old"), "").passes();
        assertThat(versions()).isEqualTo(Map.of("shop_web", "old"));
    }

    @Test
    void theLaterDeployWinsIfTheEarlierOneIsAcceptedDuringItsBuild() throws Exception {
        Pipeline older = building(service("web", "old"), "");
        Pipeline newer = building(service("web", "new"), "");

        older.passes();
        newer.passes();
        assertThat(versions()).isEqualTo(Map.of("shop_web", "new"));
    }

    @Test
    void aRevertThatChangesNothingStillSupersedesTheCommitThatItReverts() throws Exception {
        building(service("web", "good"), "").passes();
        Pipeline changing = building(service("web", "bad"), "");
        Pipeline adding = building(service("web", "good") + service("debug", "bad"), "");
        Pipeline identical = building(service("web", "good"), "");
        building(service("web", "good"), "").passes();

        changing.isSuperseded("shop_web");
        adding.isSuperseded("shop_debug");
        identical.passes();
        assertThat(versions()).isEqualTo(Map.of("shop_web", "good"));
    }

    @Test
    void anOlderDeployDoesNotPruneANewerService() throws Exception {
        Pipeline older = building(service("web", "old"), "--prune");
        building(service("worker", "new"), "").passes();

        older.isSuperseded("shop_worker");
    }

    @Test
    void deploysOfDifferentServicesBothApplyEvenIfTheyShareADependency() throws Exception {
        String needsDatabase = ", depends_on: [db]";
        building(service("db", "1") + service("web", "1") + service("worker", "1"), "")
                .passes();
        String files = service("db", "1")
                + service("web", "2", needsDatabase + ", x-pre-deploy: [migrate]")
                + service("worker", "2", needsDatabase);
        Pipeline web = building(files, "--service web");
        building(files, "--service worker").passes();

        web.passes();
        assertThat(versions()).containsEntry("shop_worker", "2").containsEntry("shop_web-pre-deploy", "2");
    }

    @Test
    void repositoriesThatShareAStackDoNotSupersedeEachOther() throws Exception {
        Pipeline first = building(service("web", "1"), "");
        building(service("billing", "1"), "").passes();

        first.passes();
        assertThat(versions()).containsOnlyKeys("shop_web", "shop_billing");
    }

    @Test
    void operationsDuringABuildDoNotStopItsDeploy() throws Exception {
        building(service("web", "1"), "").passes();
        shop.awaitSettled();
        building(service("web", "2"), "").passes();
        shop.awaitSettled();
        Pipeline deploy = building(service("web", "3"), "");

        for (String line :
                List.of("rollback --detach shop", "scale --detach shop_web=2", "restart --detach shop_web")) {
            ProcessRun run = ProcessRun.of(shop.cluster, line.split(" "));
            assertThat(run.code()).as("%s: %s", line, run).isZero();
        }

        deploy.passes();
        assertThat(versions()).isEqualTo(Map.of("shop_web", "3"));
    }

    @Test
    void theAutomaticRollbackOfAnEarlierDeployDoesNotStopItsRepair() throws Exception {
        building(service("web", "1"), "").passes();
        shop.awaitSettled();
        Pipeline broken = building(
                service("web", "2") + "  broken: {image: 'missing:1', deploy: {update_config: {monitor: 1ms}}}\n",
                "--on-failure rollback");
        Pipeline repair = building(service("web", "3"), "");

        broken.passes();
        Await.until(
                "the automatic rollback",
                () -> shop.stack().revisions().stream()
                        .map(StackRevision::restores)
                        .anyMatch(to -> to.isPresent()));

        repair.passes();
        assertThat(versions()).containsEntry("shop_web", "3");
    }

    @Test
    void aFirstDeployThatStillBuildsDoesNotOutliveTheRemoval() throws Exception {
        Pipeline older = building(service("web", "old"), "");
        assertThat(shop.run("rm --detach").code()).isZero();

        older.isSuperseded("stack shop was removed after this deploy started");
        assertThat(versions()).isEmpty();

        building(service("web", "new"), "").passes();
        assertThat(versions()).isEqualTo(Map.of("shop_web", "new"));
    }

    @Test
    void aDeployThatWaitsForAMigrationDoesNotUndoTheRemoval() throws Exception {
        building(service("web", "1", ", x-pre-deploy: [migrate]"), "").passes();
        Pipeline queued = building(service("web", "2"), "");
        queued.endBuild();
        try (var client = ClusterClient.over(shop.cluster.channel())) {
            Await.until("the deploy waits", () -> client.lockQueue("shop").size() == 2);
        }

        assertThat(shop.run("rm --detach").code()).isZero();

        queued.isSuperseded("was removed");
        assertThat(versions()).isEmpty();
    }

    private static String service(String name, String version) {
        return service(name, version, "");
    }

    private static String service(String name, String version, String more) {
        return "  %s: {image: 'app:latest', build: ., environment: {VERSION: '%s'}, x-drain: 0s, deploy: {update_config: {monitor: 1ms}}%s}\n"
                .formatted(name, version, more);
    }

    private Map<String, String> versions() {
        ClusterState state = shop.cluster.state();
        var versions = new TreeMap<String, String>();
        state.services()
                .values()
                .filter(service -> !service.removing())
                .forEach(service -> versions.put(
                        service.name(),
                        String.join(
                                        "",
                                        state.spec(service)
                                                .container()
                                                .command()
                                                .environment())
                                .replace("VERSION=", "")));
        return versions;
    }

    /** Starts a deploy, and returns once it is building. */
    private Pipeline building(String services, String options) throws Exception {
        // Five digits make it a generated name, so the files count as one source.
        String name = "pipeline-" + (10_000 + pipelines.size());
        Path file = shop.write(name + ".yml", "services:\n" + services);
        var variables = Map.of(
                "PATH", directory.toString(), "GATE", directory.resolve(name).toString());
        String line = "deploy --detach --project --push --resolve-image never -c " + file + " " + options + " shop";
        var result = CompletableFuture.supplyAsync(
                () -> ProcessRun.reading("", shop.cluster, variables, line.split(" +")), Thread.ofPlatform()::start);
        var pipeline = new Pipeline(directory.resolve(name + ".open"), result);
        pipelines.add(pipeline);
        Await.until("the build", () -> result.isDone() || Files.exists(directory.resolve(name + ".reached")));
        assertThat(result).isNotDone();
        return pipeline;
    }

    private record Pipeline(Path gate, CompletableFuture<ProcessRun> result) {
        void endBuild() throws IOException {
            Files.writeString(gate, "");
        }

        ProcessRun finish() throws Exception {
            endBuild();
            return result.get(1, TimeUnit.MINUTES);
        }

        void passes() throws Exception {
            ProcessRun run = finish();
            assertThat(run.code()).as("%s", run).isZero();
        }

        void isSuperseded(String reason) throws Exception {
            ProcessRun run = finish();
            assertThat(run.code()).as("%s", run).isEqualTo(7);
            assertThat(run.err()).contains("superseded: ", reason, "Nothing was changed");
        }
    }
}
