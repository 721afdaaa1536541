package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.fixtures.Await;
import io.stackctl.node.agent.ProcessCluster;
import io.stackctl.plan.Hazard;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No command ends a canary as a side effect, and none of the ways to repair a service is blocked by one. */
@Tag("slow")
class HeldCanaryTest {
    private static final Duration LIMIT = Duration.ofSeconds(20);

    @TempDir
    private Path directory = Path.of("");

    private ProcessCluster cluster;

    @BeforeEach
    void holdACanary() throws Exception {
        cluster = new ProcessCluster(directory);
        cluster.upgradeAgent();
        List.of("app:1", "app:2", "app:3").forEach(cluster.engine()::addImage);
        deploy("app:1", "shop");
        deploy("app:2", "--canary 1 shop");
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void anUpdateThatWouldSpreadTheCanaryIsRefusedUntilThatIsAccepted() {
        for (String change : List.of("--force", "--env-add KEY=1", "--limit-memory 64M")) {
            var refused = run(8, "service update " + change + " shop_web");
            assertThat(refused.hazards()).map(Hazard::token).containsExactly("canary:shop_web");
            assertThat(refused.err()).contains("stackctl promote shop", "stackctl abort shop");
        }
        run(1, "restart shop");
        awaitHeld("app:1", "app:1", "app:2");

        run(0, "service update --force --accept canary:shop_web shop_web");
        awaitImages("app:2", "app:2", "app:2");
    }

    @Test
    void otherOperationsKeepTheCanary() throws IOException {
        for (String line : List.of(
                "service update -d --label-add team=a shop_web",
                "service update -d --force shop_worker",
                "service resume -d shop_web",
                "rebalance shop")) {
            run(0, line);
            awaitHeld("app:1", "app:1", "app:2");
        }
        run(0, "stop shop");
        run(0, "start -d shop");
        awaitHeld("app:1", "app:1", "app:2");
        deploy("app:2", "-d --service worker shop");
        awaitHeld("app:1", "app:1", "app:2");
    }

    @Test
    void scalingDownToTheSizeOfTheCanaryDoesNotPromoteIt() {
        run(0, "scale -d shop_web=1");
        run(0, "stop shop_web");
        run(0, "start -d shop_web");
        awaitHeld("app:2");
        run(8, "service update --force shop_web");
        run(0, "scale -d shop_web=0");
        run(0, "service resume -d shop_web");
        awaitHeld();

        run(0, "scale -d shop_web=3");
        awaitHeld("app:1", "app:1", "app:2");
        run(0, "promote shop");
        awaitImages("app:2", "app:2", "app:2");
    }

    @Test
    void anUpdateThatReplacesEveryChangeOfTheCanaryNeedsNoConsent() {
        run(0, "service update --image app:3 shop_web");
        awaitImages("app:3", "app:3", "app:3");
    }

    @Test
    void aDeployOfAFixNeedsNoConsent() throws IOException {
        deploy("app:3", "shop");
        awaitImages("app:3", "app:3", "app:3");
    }

    @Test
    void aRollbackOfTheServiceNeedsNoConsent() {
        run(0, "service rollback shop_web");
        awaitImages("app:1", "app:1", "app:1");
    }

    @Test
    void anAbortedCanaryDoesNotLookLikeAFailedRelease() {
        run(0, "abort shop");
        assertThat(run(0, "history --format {{.Result}} shop").out().lines())
                .containsExactly("settled (restores 1)", "superseded", "settled");
    }

    private void deploy(String image, String arguments) throws IOException {
        var file = Files.writeString(directory.resolve("shop.yml"), """
                services:
                  web:
                    image: %s
                    deploy: {replicas: 3, update_config: {monitor: 1ms}, rollback_config: {monitor: 1ms}}
                  worker: {image: "app:1", deploy: {update_config: {monitor: 1ms}}}
                """.formatted(image));
        run(0, "deploy --resolve-image never -c " + file + " " + arguments);
    }

    private ProcessRun run(int code, String line) {
        var run = ProcessRun.of(cluster, line.split(" ", -1));
        assertThat(run.code()).as("%s: %s", line, run).isEqualTo(code);
        return run;
    }

    private Service web() {
        return cluster.state()
                .services()
                .values()
                .filter(service -> service.name().equals("shop_web"))
                .findFirst()
                .orElseThrow();
    }

    private void awaitHeld(String... images) {
        Await.until("the rollout has stopped", LIMIT, () -> !(web().progress() instanceof Progress.Rolling));
        assertThat(web().canary()).contains(1);
        awaitImages(images);
    }

    private void awaitImages(String... images) {
        Await.until("web runs " + List.of(images), LIMIT, () -> {
            var state = cluster.state();
            return state.tasks()
                    .of(web().id())
                    .values()
                    .filter(task -> task.phase() == Phase.RUNNING)
                    .map(task -> state.spec(task.spec()).container().image())
                    .sorted()
                    .toList()
                    .equals(List.of(images));
        });
    }
}
