package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cluster.Service;
import io.stackctl.fixtures.Await;
import io.stackctl.node.agent.ProcessCluster;
import io.stackctl.node.store.LogFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Deploys of a stack with stopped services, with the real CLI and a real manager. */
@Tag("slow")
class StoppedServiceCommandsTest {
    private static final String FILE = """
            x-app: &app {image: app:TAG, deploy: {update_config: {monitor: 10ms}}}
            services:
              web: {<<: *app, labels: {traefik.enable: "true"}, depends_on: [db]}
              worker: {<<: *app, labels: {traefik.enable: "false", traefik.http.routers.worker.rule: none}}
              db: {<<: *app, image: app:1}
              cache: {<<: *app, image: app:1}
            """;

    @TempDir
    private Path directory = Path.of("");

    private ProcessCluster cluster;

    @BeforeEach
    void start() throws Exception {
        cluster = new ProcessCluster(directory);
        cluster.upgradeAgent();
        cluster.engine().addImage("app:1");
        cluster.engine().addImage("app:2");
        Await.until(
                "the format is raised",
                Duration.ofMinutes(1),
                () -> cluster.state().settings().format() == LogFormat.HIGHEST);
        run(0, release("deploy", 1));
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void aDeploySaysHowToStartWhatItLeavesStopped() throws IOException {
        run(0, "stop shop_web shop_worker");
        assertThat(run(0, release("deploy", 1)).err())
                .contains("stackctl start shop_web", "stackctl start shop_worker");

        run(0, "start shop_web");
        assertThat(run(0, release("deploy", 2)).err()).contains("stackctl start shop_worker");
        assertThat(stopped()).containsExactly("shop_worker");
    }

    @Test
    void aChangeOfAStoppedSiteIsRefusedUntilItIsAccepted() throws IOException {
        run(0, "stop shop_web");
        assertThat(run(8, release("deploy", 2)).err()).contains("--accept stopped:shop_web", "`up`", "--service web");

        run(0, release("deploy --accept stopped:shop_web", 2));
        run(0, release("deploy", 2));
        assertThat(stopped()).containsExactly("shop_web");
    }

    @Test
    void theFirstRemedyStartsNoOtherService() throws IOException {
        run(0, "stop shop_web shop_worker");
        assertThat(run(8, release("deploy", 2)).err()).containsSubsequence("--service web", "`up`", "--accept");

        run(0, release("deploy --service web", 2));
        run(0, release("deploy", 2));

        assertThat(stopped()).containsExactly("shop_worker");
    }

    @Test
    void upStartsEveryService() throws IOException {
        run(0, "stop shop_web shop_worker");
        run(0, release("up", 2));
        assertThat(stopped()).isEmpty();
    }

    @Test
    void aNamedServiceStartsItsDependenciesOnlyIfItWasStoppedToo() throws IOException {
        run(0, "stop shop_db shop_worker");
        run(0, release("deploy --service web", 2));
        assertThat(stopped()).containsExactly("shop_db", "shop_worker");

        run(0, "stop shop_web");
        run(0, release("deploy --service web", 1));
        assertThat(stopped()).containsExactly("shop_worker");
    }

    private List<String> stopped() {
        return cluster.state()
                .services()
                .values()
                .filter(Service::stopped)
                .map(Service::name)
                .sorted()
                .toList();
    }

    private String release(String command, int tag) throws IOException {
        Path file = Files.writeString(directory.resolve("shop.yml"), FILE.replace("TAG", Integer.toString(tag)));
        return command + " --timeout 1m --resolve-image never -c " + file + " shop";
    }

    private CliRun run(int code, String command) {
        var run = CliRun.run(
                Map.of("USER", "alice"), "", _ -> ClusterClient.over(cluster.channel()), command.split(" ", -1));
        assertThat(run.code()).as(command + "\n" + run.out() + run.err()).isEqualTo(code);
        return run;
    }
}
