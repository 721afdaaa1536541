package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.GlobalOptions;
import io.stackctl.cli.framework.Terminal;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.fixtures.NodeBuilder;
import io.stackctl.node.control.api.SimulatedManager;
import io.stackctl.simulation.engine.Coverage;
import io.stackctl.simulation.engine.World;
import io.stackctl.simulation.operator.OperatorScenario;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Progress has the direction, the order and the totals of what the simulated cluster does. */
@Timeout(60)
@Tag("slow")
class RolloutProgressTest {
    private static final Pattern COUNT = Pattern.compile("\\d+ of \\d+ (updated|rolled back)");
    private static final String ROLL_BACK = "--on-failure=rollback";
    private static final String LIVE = "--progress=tty";

    @TempDir
    private Path directory = Path.of("");

    private final World world = new World(1, new Coverage(), List.of(), false);
    private SimulatedManager manager;

    @BeforeEach
    void start() throws IOException {
        world.calm = true;
        OperatorScenario.formCluster(world, 0, world.state.settings().taskHistory());
        for (String name : List.of("m1", "m2")) {
            world.add(OperatorScenario.upgraded(NodeBuilder.node(name, 1L << 34, Instant.EPOCH)));
        }
        world.settle(Duration.ofSeconds(5));
        manager = new SimulatedManager(world);
    }

    @AfterEach
    void stop() {
        manager.close();
    }

    @Test
    void aDeployAfterARollbackGoesForwardDuringItsPreDeployCommand() throws IOException {
        rollBackOnce();

        assertThat(deploy(0, web(3, "good", "replicas: 2") + "    x-pre-deploy: [behave, good]\n"))
                .containsOnlyOnce("image shop/web:1 -> shop/web:3")
                .contains("2 of 2 updated")
                .doesNotContain("back", "-> shop/web:1");
    }

    @Test
    void aFailedPreDeployCommandDoesNotRepeatAnEarlierRollback() throws IOException {
        rollBackOnce();

        String output = deploy(3, web(3, "good", "replicas: 2") + "    x-pre-deploy: [behave, broken]\n");

        assertThat(counts(output)).isEmpty();
        assertThat(output).doesNotContain("-> shop/web:1");
    }

    @Test
    void aRollbackShowsTheOrderOfItsOwnConfig() throws IOException {
        String orders = "replicas: 3, update_config: {order: start-first}, rollback_config: {order: stop-first}";
        deploy(0, web(1, "good", orders) + worker(1));
        assertThat(deploy(0, web(2, "good", orders) + worker(2), LIVE)).contains("start-first");

        assertThat(run(0, List.of("rollback", LIVE, "shop"))).doesNotContain("start-first", "✘");
    }

    @Test
    void aLackOfRoomShowsAsStopFirst() throws IOException {
        String full = "replicas: 2, placement: {max_replicas_per_node: 1}, update_config: {order: start-first},"
                + " rollback_config: {order: start-first}";
        deploy(0, web(1, "good", full));

        assertThat(deploy(0, web(2, "good", full), LIVE))
                .contains("stop-first  ")
                .doesNotContain("start-first  ");
        assertThat(run(0, List.of("rollback", LIVE, "shop")))
                .contains("stop-first  ")
                .doesNotContain("start-first  ");
    }

    @Test
    void anAutomaticRollbackCountsOnlyTheReplicasThatWereUpdated() throws IOException {
        deploy(0, web(1, "good", "replicas: 3"));

        assertThat(counts(deploy(3, web(2, "broken", "replicas: 3"), ROLL_BACK)))
                .containsExactly("1 of 1 rolled back");
    }

    @Test
    void aRollbackOfAPausedUpdateHasTheTotalOfItsPlan() throws IOException {
        deploy(0, web(1, "good", "replicas: 3"));
        deploy(4, web(2, "broken", "replicas: 3"), "--on-failure=pause");

        String output = run(0, List.of("rollback", "shop"));

        assertThat(output).contains("1 task replaced");
        assertThat(counts(output)).containsExactly("1 of 1 rolled back");
    }

    @Test
    void onlyTheServiceThatCausedARollbackIsMarkedAsFailed() throws IOException {
        deploy(0, web(1, "good", "replicas: 1") + worker(1));

        assertThat(deploy(3, web(2, "broken", "replicas: 1") + worker(2), ROLL_BACK, LIVE))
                .contains("✘ web", "✔ worker")
                .doesNotContain("✘ worker");
    }

    @Test
    void aGlobalServiceKeepsItsTotalWhileOldAndNewTasksOverlap() throws IOException {
        String global = "mode: global, update_config: {order: start-first}";
        deploy(0, web(1, "good", global));

        assertThat(counts(deploy(0, web(2, "good", global)))).containsExactly("1 of 2 updated", "2 of 2 updated");
        assertThat(deploy(0, web(3, "good", global), LIVE)).contains("2/2").doesNotContainPattern("\\d/[013] ");
    }

    @Test
    void aGlobalUpdateDoesNotCountAPausedNode() throws IOException {
        deploy(0, web(1, "good", "mode: global"));
        Node node = world.state.nodes().get(new NodeId("m2")).orElseThrow();
        world.leader.request(new Change.PutNode(node.with(Node.Availability.PAUSE, world.now)));
        world.settle(Duration.ofSeconds(5));

        assertThat(counts(deploy(0, web(2, "good", "mode: global")))).containsExactly("1 of 1 updated");
    }

    @Test
    void jobsKeepTheirTotals() throws IOException {
        String job = "services: {job: {image: 'shop/job:1', command: [behave, good], deploy: {mode: global-job}}}";

        assertThat(deploy(0, job, LIVE)).contains("2/2 completed").doesNotContainPattern("\\d/[013]\\b");
    }

    @Test
    void aReplicaThatHasCompletedStaysCounted() throws IOException {
        String once = "replicas: 2, restart_policy: {condition: none}";
        String exits = "    labels: {exits: 'true'}\n";
        deploy(0, web(1, "good", once) + exits);

        assertThat(counts(deploy(0, web(2, "good", once) + exits))).containsExactly("1 of 2 updated", "2 of 2 updated");
    }

    @Test
    void aScheduledServiceReplacesNothing() throws IOException {
        String schedule = "    x-schedule: '0 3 * * *'\n";
        deploy(0, web(1, "good", "mode: replicated-job") + schedule);

        assertThat(deploy(0, web(2, "good", "mode: replicated-job") + schedule, LIVE))
                .contains("scheduled", "image shop/web:1 -> shop/web:2")
                .doesNotContain("updated", "-first");
    }

    @Test
    void anUpdateThatScalesCountsItsNewReplicas() throws IOException {
        deploy(0, web(1, "good", "replicas: 2"));

        String up = deploy(0, web(2, "good", "replicas: 4"));
        String down = deploy(0, web(3, "good", "replicas: 2"));

        assertThat(up).contains("replicas 2 -> 4");
        assertThat(counts(up)).endsWith("4 of 4 updated").allMatch(count -> count.endsWith("of 4 updated"));
        assertThat(counts(down)).containsExactly("1 of 2 updated", "2 of 2 updated");
    }

    @Test
    void aCanaryCountsTheReplicasThatItReplaces() throws IOException {
        deploy(0, web(1, "good", "replicas: 3"));

        String canary = deploy(0, web(2, "good", "replicas: 3"), "--canary=1");

        assertThat(canary).contains("1 of 3 tasks have the new version");
        assertThat(counts(canary)).containsExactly("1 of 1 updated");
    }

    private void rollBackOnce() throws IOException {
        deploy(0, web(1, "good", "replicas: 2"));
        deploy(0, web(2, "good", "replicas: 2"));
        run(0, List.of("rollback", "shop"));
    }

    private static List<String> counts(String output) {
        return COUNT.matcher(output).results().map(MatchResult::group).toList();
    }

    private static String web(int version, String behavior, String deploy) {
        return """
                services:
                  web:
                    image: shop/web:%d
                    command: [behave, %s]
                    deploy: {%s}
                """.formatted(version, behavior, deploy);
    }

    private static String worker(int version) {
        return "  worker: {image: 'shop/worker:" + version + "', command: [behave, good]}\n";
    }

    private String deploy(int expectedCode, String file, String... options) throws IOException {
        Path path = Files.writeString(directory.resolve("shop.yml"), file);
        var arguments = new ArrayList<>(List.of("deploy", "--resolve-image=never", "-c", path.toString()));
        arguments.addAll(List.of(options));
        arguments.add("shop");
        return run(expectedCode, arguments);
    }

    private String run(int expectedCode, List<String> arguments) {
        var output = new ByteArrayOutputStream();
        var stream = new PrintStream(output, true, StandardCharsets.UTF_8);
        var context = new CommandContext(
                new Terminal(stream, stream, InputStream.nullInputStream(), false, false),
                Map.of(
                        "USER",
                        "tester",
                        "STACKCTL_CONFIG",
                        directory.resolve("config").toString()),
                InstantSource.fixed(Instant.EPOCH),
                _ -> ClusterClient.over(manager.channel()),
                new GlobalOptions());
        int code = Stackctl.run(context, arguments.toArray(String[]::new));
        String printed = output.toString(StandardCharsets.UTF_8);
        assertThat(code).as(printed).isEqualTo(expectedCode);
        return printed;
    }
}
