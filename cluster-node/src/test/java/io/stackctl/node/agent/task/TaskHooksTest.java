package io.stackctl.node.agent.task;

import static io.stackctl.fixtures.AssignmentBuilder.task;
import static io.stackctl.node.agent.WorkerFixture.LIMIT;
import static io.stackctl.node.agent.WorkerFixture.nodeState;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Bytes;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Phase;
import io.stackctl.fixtures.AssignmentBuilder;
import io.stackctl.fixtures.Await;
import io.stackctl.node.agent.WorkerFixture;
import io.stackctl.node.docker.ContainerCommand;
import io.stackctl.node.docker.ContainerState;
import io.stackctl.spec.Command;
import io.stackctl.spec.Hooks;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TaskHooksTest {
    private static final String FIRST = "web.1.t1.pre-start-1";
    private static final String SECOND = "web.1.t1.pre-start-2";

    @TempDir
    Path directory;

    private WorkerFixture bench;

    /** The exit code of each command that was executed, by name. The test decides when it exits. */
    private final Map<String, CompletableFuture<Integer>> executed = new ConcurrentHashMap<>();

    @BeforeEach
    void open() {
        bench = new WorkerFixture(directory);
        bench.engine.onExec(order ->
                new Execution(executed.computeIfAbsent(order.command().getFirst(), _ -> new CompletableFuture<>())));
    }

    @AfterEach
    void close() {
        bench.close();
    }

    @Test
    void preStartHooksRunInOrderAndOnceAcrossADaemonRestart() throws Exception {
        var task = with(new Hooks(hooks("migrate", "seed"), List.of(), List.of()));
        bench.follow(nodeState(1).with(task));
        bench.awaitMessage("t1", "pre_start hook 1");
        var main = bench.engine.of("t1").orElseThrow();
        var definition = bench.engine.definitionNamed(FIRST);
        assertThat(definition.volumesFrom()).contains(main.container());
        assertThat(definition.environment()).containsExactly("KEPT=1", "MODE=hook");
        assertThat(definition.labels()).doesNotContainKey("traefik.enable");
        assertThat(bench.engine.inspect(SECOND)).isEmpty();

        bench.engine.exitNamed(FIRST, 0);
        bench.awaitMessage("t1", "pre_start hook 2");
        bench.restartWorker();
        bench.follow(nodeState(1).with(task));
        bench.awaitMessage("t1", "pre_start hook 2");
        assertThat(bench.engine.inspect(FIRST).orElseThrow().condition()).isEqualTo(ContainerState.Condition.EXITED);
        assertThat(bench.engine.starts("t1")).isZero();

        bench.engine.exitNamed(SECOND, 0);
        bench.await("t1", Phase.RUNNING);
        assertThat(bench.engine.containers()).hasSize(1);
    }

    @Test
    void aTaskIsNotPreparedWithoutTheImageOfItsHook() {
        var hook = new Hooks.Hook(
                List.of("migrate"), Optional.of("tools:1"), Optional.empty(), Optional.empty(), List.of(), false);

        bench.follow(nodeState(1)
                .with(with(new Hooks(List.of(hook), List.of(), List.of())).desired(Desired.READY)));

        assertThat(bench.await("t1", Phase.REJECTED).error())
                .contains("cannot pull image tools:1: pull access denied for tools:1");
    }

    @Test
    void aFailedPreStartHookFailsTheTaskBeforeItsProcessStarts() {
        bench.follow(nodeState(1).with(with(new Hooks(hooks("migrate"), List.of(), List.of()))));
        bench.awaitMessage("t1", "pre_start hook 1");
        bench.engine.exitNamed(FIRST, 3);
        assertThat(bench.await("t1", Phase.FAILED).error()).contains("pre_start hook 1 exited with code 3");
        assertThat(bench.engine.starts("t1")).isZero();
    }

    @Test
    void stoppingATaskEndsItsRunningPreStartHook() throws Exception {
        var task = with(new Hooks(hooks("migrate"), List.of(), List.of()));
        bench.follow(nodeState(1).with(task));
        bench.awaitMessage("t1", "pre_start hook 1");
        bench.follow(nodeState(2).with(task.desired(Desired.SHUTDOWN)));
        bench.await("t1", Phase.SHUTDOWN);
        assertThat(bench.engine.inspect(FIRST)).isEmpty();
    }

    @Test
    void aTaskRunsOnlyAfterItsPostStartHooks() {
        bench.follow(nodeState(1).with(with(new Hooks(List.of(), hooks("one", "two"), List.of()))));
        execution("one").complete(0);
        var last = execution("two");
        assertThat(bench.status("t1").orElseThrow().phase()).isEqualTo(Phase.STARTING);
        last.complete(0);
        bench.await("t1", Phase.RUNNING);
    }

    @Test
    void aFailedPostStartHookStopsTheTask() {
        bench.follow(nodeState(1).with(with(new Hooks(List.of(), hooks("one", "two"), List.of()))));
        execution("one").complete(2);
        assertThat(bench.await("t1", Phase.FAILED).error()).contains("post_start hook 1 exited with code 2: output");
        assertThat(condition()).isEqualTo(ContainerState.Condition.EXITED);
        assertThat(executed).containsOnlyKeys("one");
    }

    @Test
    void theStopSignalWaitsForPreStopHooksAndFollowsEvenIfOneFails() {
        stop(with(new Hooks(List.of(), List.of(), hooks("drain"))).stop("SIGTERM", Duration.ofMinutes(1)));
        var hook = execution("drain");
        assertThat(condition()).isEqualTo(ContainerState.Condition.RUNNING);
        hook.complete(1);
        assertThat(bench.await("t1", Phase.SHUTDOWN).warnings())
                .containsExactly("pre_stop hook 1 exited with code 1: output");
    }

    @Test
    void aPreStopHookThatHangsDoesNotOutlastTheGracePeriod() {
        stop(with(new Hooks(List.of(), List.of(), hooks("drain"))).stop("SIGTERM", Duration.ofMillis(20)));
        assertThat(bench.await("t1", Phase.SHUTDOWN).warnings())
                .singleElement()
                .asString()
                .contains("stop_grace_period");
        assertThat(condition()).isEqualTo(ContainerState.Condition.EXITED);
    }

    private void stop(AssignmentBuilder task) {
        bench.follow(nodeState(1).with(task));
        bench.await("t1", Phase.RUNNING);
        bench.follow(nodeState(2).with(task.desired(Desired.SHUTDOWN)));
    }

    private ContainerState.Condition condition() {
        return bench.engine.of("t1").orElseThrow().condition();
    }

    private CompletableFuture<Integer> execution(String command) {
        return Await.value(command + " is executed", LIMIT, () -> Optional.ofNullable(executed.get(command)));
    }

    private static AssignmentBuilder with(Hooks hooks) {
        return task("t1")
                .label("traefik.enable", "true")
                .command(new Command(
                        List.of(),
                        List.of(),
                        List.of("KEPT=1", "MODE=main"),
                        Optional.empty(),
                        Optional.empty(),
                        List.of(),
                        false,
                        false,
                        Optional.empty(),
                        hooks));
    }

    private static List<Hooks.Hook> hooks(String... commands) {
        return Arrays.stream(commands)
                .map(command -> new Hooks.Hook(
                        List.of(command),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        List.of("MODE=hook"),
                        false))
                .toList();
    }

    /** Prints one line, then waits for its exit code. */
    private static final class Execution implements ContainerCommand {
        private final CompletableFuture<Integer> code;
        private boolean printed;

        Execution(CompletableFuture<Integer> code) {
            this.code = code;
        }

        @Override
        public Optional<Output> next() {
            if (!printed) {
                printed = true;
                return Optional.of(new Output(false, Bytes.of("output\n".getBytes(StandardCharsets.UTF_8))));
            }
            code.join();
            return Optional.empty();
        }

        @Override
        public int exitCode() {
            return code.join();
        }

        @Override
        public void close() {
            code.complete(-1);
        }
    }
}
