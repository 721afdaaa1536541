package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.GlobalOptions;
import io.stackctl.cli.framework.Terminal;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;
import io.stackctl.fixtures.NodeBuilder;
import io.stackctl.node.control.api.SimulatedManager;
import io.stackctl.simulation.engine.Coverage;
import io.stackctl.simulation.engine.World;
import io.stackctl.simulation.operator.OperatorScenario;
import io.stackctl.spec.ServiceSpec;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** Runs the real CLI for the stack {@code shop} on a simulated cluster of one node. */
final class SimulatedStack implements AutoCloseable {
    private static final Duration STEP = Duration.ofMillis(100);

    final World world = new World(1, new Coverage(), List.of(), false);
    private final Path directory;
    private final SimulatedManager manager;

    SimulatedStack(Path directory) throws IOException {
        this.directory = directory;
        world.calm = true;
        OperatorScenario.formCluster(world, 0, world.state.settings().taskHistory());
        world.add(OperatorScenario.upgraded(NodeBuilder.node("m1", 1L << 34, Instant.EPOCH)));
        world.settle(Duration.ofSeconds(5));
        manager = new SimulatedManager(world);
    }

    /** {@code services} has one line for each service. */
    String deploy(int expectedCode, String options, String... services) throws IOException {
        Path file = Files.writeString(directory.resolve("shop.yml"), "services:\n  " + String.join("\n  ", services));
        return run(expectedCode, "deploy --resolve-image=never " + options + " -c " + file + " shop");
    }

    /** Returns both output streams. */
    String run(int expectedCode, String line) {
        // A status has the time of the last transaction, and a simulated watch does not wait for the clock.
        world.leader.request(new Change.PutSettings(world.state.settings()));
        pass(STEP);
        var output = new ByteArrayOutputStream();
        var stream = new PrintStream(output, true, StandardCharsets.UTF_8);
        var context = new CommandContext(
                new Terminal(stream, stream, InputStream.nullInputStream(), false, false),
                Map.of(
                        "USER",
                        "tester",
                        "STACKCTL_CONFIG",
                        directory.resolve("config").toString()),
                () -> world.now,
                _ -> ClusterClient.over(manager.channel()),
                new GlobalOptions());
        int code = Stackctl.run(context, line.split(" +", -1));
        String text = output.toString(StandardCharsets.UTF_8);
        assertThat(code).as(text).isEqualTo(expectedCode);
        return text;
    }

    Service service(String name) {
        return world.service("shop_" + name).orElseThrow();
    }

    ServiceSpec spec(String service) {
        return world.state.spec(service(service));
    }

    /** The service's live tasks that keep their slots, the oldest first. */
    List<Task> tasks(String service) {
        return world.state
                .tasks()
                .of(service(service).id())
                .values()
                .filter(task -> task.alive() && task.occupiesSlot())
                .sorted(Comparator.comparing(Task::creationOrder))
                .toList();
    }

    /** Waits for a task of the service's current version to reach the phase. */
    Task await(String service, Phase phase) {
        Predicate<Task> matches = task ->
                task.phase() == phase && task.version().equals(service(service).version());
        runUntil(() -> tasks(service).stream().anyMatch(matches));
        return tasks(service).stream().filter(matches).findFirst().orElseThrow();
    }

    /** Ends the task's container from outside. */
    void end(Task task, Phase phase) {
        var agent = Objects.requireNonNull(world.agents.get(task.node().orElseThrow()));
        agent.become(task.key(), Objects.requireNonNull(agent.containers.get(task.key())), phase);
        runUntil(() ->
                world.state.tasks().get(task.key()).filter(Task::occupiesSlot).isEmpty());
    }

    void runUntil(BooleanSupplier condition) {
        Instant limit = world.now.plus(Duration.ofMinutes(20));
        while (!condition.getAsBoolean()) {
            assertThat(world.now).isBefore(limit);
            pass(STEP);
        }
    }

    void pass(Duration time) {
        world.after(time, () -> {});
        world.runUntil(world.now.plus(time));
    }

    @Override
    public void close() {
        manager.close();
    }
}
