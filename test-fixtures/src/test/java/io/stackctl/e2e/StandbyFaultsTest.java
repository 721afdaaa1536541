package io.stackctl.e2e;

import static io.stackctl.e2e.LocalDaemon.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.CliRun;
import io.stackctl.fixtures.Await;
import io.stackctl.node.docker.RuntimeFailure;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Restarts the source, the target or the leader while a copy, a promotion or a move is held at one of its steps. */
@Tag("cluster")
class StandbyFaultsTest {
    private static final List<String> GROUP = List.of("s_data", "s_logs");
    private static final List<Gate> GATES = new CopyOnWriteArrayList<>();

    private static RemedyHost leader;
    private static RemedyHost source;
    private static RemedyHost target;
    private static int writes;

    enum Victim {
        SOURCE,
        TARGET,
        LEADER
    }

    /** A step is the moment at which a method first asks the engine about a volume. */
    enum Step {
        TARGET_WAITING("SyncSource.directories", "s_data"),
        OTHER_STACK_WAITING("SyncSource.directories", "t_data"),
        MIRRORED("SyncSource.offer", "s_data"),
        HALF_SENT("SyncSource.offer", "s_logs"),
        VERIFYING("CopyInstallation.verify", "s_data"),
        HALF_INSTALLED("CopyInstallation.install", "s_logs"),
        INSTALLED("UsedVolumes.recordAsOriginal", "s_logs");

        private final String method;
        private final String volume;

        Step(String method, String volume) {
            this.method = method;
            this.volume = volume;
        }
    }

    /** Holds the work at a step until it is closed. Work that was interrupted, or whose daemon has stopped, fails instead. */
    private static final class Gate implements AutoCloseable {
        private final RemedyHost host;
        private final Step step;
        private final CountDownLatch opened = new CountDownLatch(1);
        private volatile boolean reached;
        private volatile boolean fails;

        Gate(RemedyHost host, Step step) {
            this.host = host;
            this.step = step;
            GATES.add(this);
        }

        void pass(RemedyHost caller, String volume) throws RuntimeFailure {
            if (!caller.equals(host)
                    || !volume.equals(step.volume)
                    || !Arrays.toString(Thread.currentThread().getStackTrace()).contains(step.method + "(")) {
                return;
            }
            reached = true;
            try {
                opened.await();
            } catch (InterruptedException _) {
                fails = true;
            }
            if (fails) {
                throw new RuntimeFailure(RuntimeFailure.Kind.CONFLICT, "the test has ended this work");
            }
        }

        RemedyHost stopWhenReached(Victim victim) {
            Await.until("the work reaches " + step, LIMIT, () -> reached);
            RemedyHost stopped = switch (victim) {
                case SOURCE -> source;
                case TARGET -> target;
                case LEADER -> leader;
            };
            stopped.daemon.stop();
            fails = stopped.equals(host);
            return stopped;
        }

        @Override
        public void close() {
            GATES.remove(this);
            opened.countDown();
        }
    }

    @BeforeAll
    static void start(@TempDir Path root) throws IOException {
        leader = new RemedyHost(root, "m");
        source = new RemedyHost(root, "a");
        target = new RemedyHost(root, "b");
        leader.init();
        for (RemedyHost host : List.of(source, target)) {
            host.daemon.engine().useVolumes(InterceptedVolumes.of(host.volumes, (_, volume) -> {
                for (Gate gate : GATES) {
                    gate.pass(host, volume);
                }
            }));
            host.join(leader, "worker");
        }
        write();
        leader.good(leader.deployment("s", """
                services:
                  db: {<<: *app, volumes: [data:/data, logs:/logs], deploy: {%s, placement: {constraints: [node.role == worker]}}}
                volumes: {data: {x-standby: {interval: 5s, lease: false}}, logs: {}}
                """.formatted(RemedyHost.QUICK)));
    }

    @AfterAll
    static void stop() {
        Stream.of(source, target, leader).filter(Objects::nonNull).forEach(RemedyHost::close);
    }

    @BeforeEach
    void awaitStandby() {
        leader.await("volume inspect -f {{.Standby.State}} s_data", "ready");
    }

    static Stream<Arguments> faults() {
        return Stream.of(Victim.values())
                .flatMap(victim -> Stream.of(
                        Arguments.of(victim, Step.TARGET_WAITING, Step.VERIFYING),
                        Arguments.of(victim, Step.MIRRORED, Step.HALF_INSTALLED),
                        Arguments.of(victim, Step.HALF_SENT, Step.INSTALLED)));
    }

    @ParameterizedTest
    @MethodSource("faults")
    void theRecordedCopyIsPromotedAndNothingIsDestroyed(Victim victim, Step copy, Step promotion) throws Exception {
        String recorded = source.volumes.read("s_data");
        List<String> olderCopies = allRows(target);
        // This gate stays shut, so that no later copy completes.
        try (var copying = new Gate(source, copy)) {
            String unrecorded = write();
            resume(copying.stopWhenReached(victim));
            interrupt("volume promote --force --detach s_data", victim, promotion);
            if (victim == Victim.TARGET) {
                leader.awaitAbsent("volume inspect -f {{.Standby.State}} s_data", "promoting");
                if (!isCurrentOn(target)) {
                    leader.good("volume promote --force s_data");
                }
            }
            assertRunsOn(target, recorded);
            assertThat(GROUP).map(source.volumes::read).containsOnly(unrecorded);
        }
        olderCopies.addAll(List.of(recorded, recorded));
        assertThat(allRows(target)).containsExactlyInAnyOrderElementsOf(olderCopies);
        swapRoles();
    }

    @ParameterizedTest
    @EnumSource
    void aHalfInstalledMoveLosesNothing(Victim victim) throws Exception {
        String rows = write();
        String move = "volume move --detach s_data " + target.daemon.id();
        interrupt(move, victim, Step.HALF_INSTALLED);
        // After the loss of the leader, the command resumes by itself.
        if (victim == Victim.TARGET) {
            assertRunsOn(source, rows);
            rows = write();
            leader.good(move);
        }
        assertRunsOn(target, rows);
        swapRoles();
    }

    @Test
    void aForcedPromotionNamesTheVolumeThatItsCopyLacks() throws Exception {
        String file = """
                services:
                  db: {<<: *app, volumes: [%s], deploy: {%s, placement: {constraints: [node.role == worker]}}}
                volumes: {data: {x-standby: {interval: 1h, lease: false}}, added: {}}
                """;
        source.volumes.write("t_data", "copied");
        source.volumes.write("t_added", "not copied");
        leader.good(leader.deployment("t", file.formatted("data:/data", RemedyHost.QUICK)));
        leader.await("volume inspect -f {{.Standby.State}} t_data", "ready");

        String result;
        try (var _ = new Gate(source, Step.OTHER_STACK_WAITING)) {
            leader.good(leader.deployment("t", file.formatted("data:/data, added:/later", RemedyHost.QUICK)));
            result = leader.refused("volume promote --force --detach t_data");
        }

        assertThat(result).contains("Promoted the standby of t_data on node", "did not include volume t_added");
        leader.follow(result, "volume move");
        assertThat(target.dataOf("t_db")).isEqualTo("copied");
        assertThat(target.volumes.read("t_added")).isEqualTo("not copied");
        leader.good("rm t");
    }

    private static void interrupt(String command, Victim victim, Step step) {
        RemedyHost stopped;
        CompletableFuture<CliRun> run;
        try (var gate = new Gate(target, step)) {
            run = leader.daemon.begin(new ByteArrayOutputStream(), command.split(" ", -1));
            stopped = gate.stopWhenReached(victim);
        }
        resume(stopped);
        Await.until("the command has ended", LIMIT, run::isDone);
    }

    private static void resume(RemedyHost stopped) {
        stopped.daemon.start();
        Await.until("both workers respond", LIMIT, () -> {
            CliRun listing = leader.daemon.query("volume", "ls");
            return listing.code() == 0 && listing.err().isEmpty();
        });
        leader.awaitReady(source);
        leader.awaitReady(target);
    }

    private static boolean isCurrentOn(RemedyHost host) {
        String hostname = String.valueOf(Path.of(host.path("")).getFileName());
        return leader.good("volume ls --filter status=current --filter name=s_ --format {{.Node}}")
                .lines()
                .allMatch(hostname::equals);
    }

    private static void assertRunsOn(RemedyHost host, String rows) throws IOException {
        assertThat(host.dataOf("s_db")).isEqualTo(rows);
        assertThat(host.volumes.read("s_logs")).isEqualTo(rows);
        assertThat((host.equals(source) ? target : source).containers("s_db")).isEmpty();
    }

    private static List<String> allRows(RemedyHost host) throws IOException {
        var rows = new ArrayList<String>();
        for (var volume : host.volumes.list()) {
            rows.add(host.volumes.read(volume.name()));
        }
        return rows;
    }

    private static String write() throws IOException {
        String rows = "write " + ++writes;
        for (String name : GROUP) {
            source.volumes.write(name, rows);
        }
        return rows;
    }

    private static void swapRoles() {
        RemedyHost former = source;
        source = target;
        target = former;
    }
}
