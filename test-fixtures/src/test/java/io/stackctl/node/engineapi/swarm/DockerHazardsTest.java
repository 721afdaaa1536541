package io.stackctl.node.engineapi.swarm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.grpc.ManagedChannel;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.stackctl.cli.ProcessRun;
import io.stackctl.cluster.Bytes;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Service;
import io.stackctl.fixtures.Await;
import io.stackctl.inspect.DefaultValues;
import io.stackctl.inspect.StateObjects;
import io.stackctl.node.agent.ProcessCluster;
import io.stackctl.node.engineapi.calls.ControlChanges;
import io.stackctl.node.engineapi.http.ApiPath;
import io.stackctl.node.engineapi.http.ApiRequest;
import io.stackctl.node.store.LogFormat;
import io.stackctl.spec.ConcurrentMounts;
import io.stackctl.spec.StandbyPolicy;
import io.stackctl.spec.backup.BackupPolicy;
import io.stackctl.template.Json;
import io.stackctl.wire.engine.SubmittedJson;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

/** The gate as Docker's clients meet it: their requests go through the API's handlers to a real manager. */
class DockerHazardsTest {
    private static final String DETACH = "detach:shop_data";

    @TempDir
    private Path directory = Path.of("");

    private ProcessCluster cluster;
    private ManagedChannel channel;

    @BeforeEach
    void start() throws Exception {
        cluster = new ProcessCluster(directory);
        cluster.upgradeAgent();
        cluster.engine().addImage("app:1");
        Await.until(
                "the format is raised",
                Duration.ofMinutes(1),
                () -> cluster.state().settings().format() == LogFormat.HIGHEST);
        channel = cluster.channel();
    }

    @AfterEach
    void stop() {
        channel.shutdownNow();
        cluster.close();
    }

    @Test
    void anUpdateIsRefusedUntilItHasTheLabelAndItsRollbackIsNot() throws Exception {
        createDatabase();
        ObjectNode spec = inspect();
        spec.withObject("/TaskTemplate/ContainerSpec").remove("Mounts");
        var before = cluster.state().specs();

        ApiException refusal = catchThrowableOfType(ApiException.class, () -> update(spec, ""));
        assertThat(refusal.toResponse()).extracting("status").isEqualTo(400);
        assertThat(refusal)
                .hasMessageContainingAll(
                        "refused; nothing was changed",
                        "shop_db would no longer find its data",
                        "add the service label: io.stackctl.accept=" + DETACH);
        assertThat(cluster.state().specs()).isEqualTo(before);

        update(accepting(spec, DETACH), "");
        assertThat(history()).containsOnlyOnce(DETACH + " by ");
        update(inspect(), "previous");
        assertThat(cluster.state().spec(database()).container().mounts()).hasSize(1);
    }

    @Test
    void aStackDeploySaysThatItsEarlierStepsRemainAndRecordsTheLabel() throws Exception {
        createDatabase();
        create(fromFile("web", "shop_uploads"));

        assertThat(catchThrowableOfType(ApiException.class, () -> update(fromFile("db", "shop_other"), "")))
                .hasMessageContainingAll("this service was not changed", "io.stackctl.accept=" + DETACH)
                .hasMessageNotContaining("nothing was changed");

        update(accepting(fromFile("db", "shop_other"), DETACH), "");
        create(fromFile("mail", "shop_mail"));
        update(fromFile("db", "shop_other"), "");
        assertThat(history()).containsOnlyOnce(DETACH + " by ");
    }

    @Test
    void theCallThatCreatesTheStackIsRecordedToo() throws Exception {
        ObjectNode spec = fromFile("db", "shop_data");
        spec.withObject("/UpdateConfig").put("Order", "start-first");
        assertThat(catchThrowableOfType(ApiException.class, () -> create(spec)))
                .hasMessageContaining("io.stackctl.accept=overlap:shop_db");
        assertThat(cluster.state().stacks().values()).isEmpty();

        create(accepting(spec, "overlap:shop_db"));
        assertThat(cluster.state().stacks().values()).hasSize(1);
        assertThat(history()).containsOnlyOnce("overlap:shop_db by ");
    }

    @Test
    void aStackDeployKeepsBackupsAndStandbysWhileTheirMountsRemain() throws Exception {
        String dump = BackupPolicy.DUMP_LABEL;
        String backup = BackupPolicy.VOLUME_LABEL + "shop_data";
        String standby = StandbyPolicy.LABEL + "/data";
        String concurrent = ConcurrentMounts.key("/data");
        ObjectNode protectedSpec = fromFile("db", "shop_data");
        protectedSpec
                .withObject("/Labels")
                .put(dump, "schedule=@daily; command=dump")
                .put(backup, "schedule=@daily")
                .put(standby, "lease=false")
                .put(concurrent, "true")
                .put("other", "label");
        create(protectedSpec);

        update(fromFile("db", "shop_data"), "");
        update(inspect(), "");
        assertThat(cluster.state().spec(database()).labels())
                .containsKeys(dump, backup, standby, concurrent)
                .doesNotContainKey("other");

        ObjectNode withoutDump = inspect();
        withoutDump.withObject("/Labels").remove(dump);
        update(withoutDump, "");
        ObjectNode unmounted = accepting(fromFile("db", "shop_data"), DETACH);
        unmounted.withObject("/TaskTemplate/ContainerSpec").remove("Mounts");
        update(unmounted, "");
        assertThat(cluster.state().spec(database()).labels()).doesNotContainKeys(dump, backup, standby, concurrent);
    }

    @Test
    @Tag("slow")
    void aForcedUpdateDoesNotEndACanaryButScalingAndARollbackAreFree() throws Exception {
        cluster.engine().addImage("app:2");
        for (String image : List.of("app:1", "app:2")) {
            Path file = Files.writeString(directory.resolve("shop.yml"), """
                    services:
                      db: {image: "%s", deploy: {replicas: 2, update_config: {monitor: 1ms}}}
                    """.formatted(image));
            String canary = image.equals("app:1") ? "" : "--canary=1 ";
            String line = "deploy --resolve-image never " + canary + "-c " + file + " shop";
            assertThat(ProcessRun.of(cluster, line.split(" ", -1)).code()).isZero();
        }
        ObjectNode forced = inspect();
        forced.withObject("/TaskTemplate").put("ForceUpdate", 1);
        assertThat(catchThrowableOfType(ApiException.class, () -> update(forced, "")))
                .hasMessageContainingAll("stackctl abort shop", "io.stackctl.accept=canary:shop_db");

        ObjectNode scaled = inspect();
        scaled.withObject("/Mode/Replicated").put("Replicas", 3);
        update(scaled, "");
        assertThat(database().canary()).contains(1);

        update(inspect(), "previous");
        assertThat(cluster.state().spec(database()).container().image()).isEqualTo("app:1");
    }

    private void createDatabase() throws Exception {
        create(fromFile("db", "shop_data"));
        Await.until(
                "the database runs",
                Duration.ofMinutes(1),
                () -> cluster.state().tasks().values().anyMatch(task -> task.phase() == Phase.RUNNING));
    }

    /** A service as {@code docker stack deploy} sends it. */
    private static ObjectNode fromFile(String service, String volume) {
        return (ObjectNode) Bodies.JSON.readTree("""
            {"Name": "shop_%s", "Labels": {"com.docker.stack.namespace": "shop"},
             "TaskTemplate": {
               "ContainerSpec": {"Image": "app:1", "Mounts": [{"Type": "volume", "Source": "%s", "Target": "/data"}]},
               "Networks": [{"Target": "host"}]},
             "UpdateConfig": {"Parallelism": 1, "Monitor": 1000000},
             "Mode": {"Replicated": {"Replicas": 1}}}
            """.formatted(service, volume));
    }

    private static ObjectNode accepting(ObjectNode spec, String token) {
        spec.withObject("/Labels").put("io.stackctl.accept", token);
        return spec;
    }

    private Service database() {
        return cluster.state()
                .services()
                .values()
                .filter(service -> service.name().equals("shop_db"))
                .findFirst()
                .orElseThrow();
    }

    private ObjectNode inspect() {
        var state = cluster.state();
        var shown = SubmittedJson.of(state.spec(database()), new StateObjects(state), DefaultValues.LEFT_OUT);
        var spec = (ObjectNode) Bodies.JSON.readTree(Json.compact(shown));
        spec.withObject("/TaskTemplate").put("Runtime", "container");
        return spec;
    }

    private String history() {
        return ProcessRun.of(cluster, "history", "shop").out();
    }

    private void create(ObjectNode spec) throws ApiException, InterruptedException {
        post(List.of("services", "create"), Map.of(), spec);
    }

    private void update(ObjectNode spec, String rollback) throws ApiException, InterruptedException {
        String version = Long.toString(database().version().value());
        post(
                List.of("services", "shop_db", "update"),
                Map.of("version", List.of(version), "rollback", List.of(rollback)),
                spec);
    }

    private void post(List<String> segments, Map<String, List<String>> query, ObjectNode spec)
            throws ApiException, InterruptedException {
        var request = new ApiRequest(
                "POST",
                "/" + String.join("/", segments),
                new ApiPath(Optional.empty(), segments, query),
                new DefaultHttpHeaders().set("Content-Type", "application/json"),
                Bytes.of(spec.toString().getBytes(StandardCharsets.UTF_8)),
                false,
                "docker");
        // A write reads only the state.
        var reads = (Cluster) Proxy.newProxyInstance(
                Cluster.class.getClassLoader(), new Class<?>[] {Cluster.class}, (_, _, _) -> cluster.state());
        new ServiceWrites(reads, new ControlChanges(channel))
                .find("POST", segments)
                .orElseThrow()
                .handle(request);
    }
}
