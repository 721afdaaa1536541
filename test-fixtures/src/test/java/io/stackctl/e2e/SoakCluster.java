package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.CliRun;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.Commands;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Runs the soak test's commands, and kills the leader in the middle of one when a step has a {@link Fault}. As an
 * operator would, it repeats a command that fails after the loss of a leader. Any other failure fails the test.
 */
final class SoakCluster {
    private static final Duration COMMAND_LIMIT = Duration.ofMinutes(4);
    private static final Duration RETRY_PAUSE = Duration.ofSeconds(2);

    private final LabCluster cluster;
    private final SoakLog log;
    private final List<Member> managers;

    private Optional<Fault> fault = Optional.empty();
    private Optional<Member> undisturbedLeader = Optional.empty();
    private int commands;
    private int entrance;
    private int faults;

    /** The loss of the leader, {@code delay} after the start of a step's command number {@code command}. */
    record Fault(int command, Duration delay, boolean powerOff, Duration downtime) {
        /** Delays are log-uniform from 20 ms to 5 s, to hit both quick commands and whole rollouts. */
        static Fault random(Random random, int commands) {
            return new Fault(
                    random.nextInt(commands),
                    Duration.ofMillis((long) (20 * Math.pow(250, random.nextDouble()))),
                    random.nextBoolean(),
                    Duration.ofMillis(random.nextInt(8000)));
        }
    }

    /** One row of {@code volume ls}. */
    record Copy(String volume, String node, String status) {}

    SoakCluster(LabCluster cluster, SoakLog log) {
        this.cluster = cluster;
        this.log = log;
        this.managers = new ArrayList<>(cluster.managers());
    }

    /** {@code entrance} selects the manager that receives the step's commands. */
    void beginStep(Optional<Fault> fault, int entrance) {
        this.fault = fault;
        this.entrance = entrance;
        commands = 0;
        undisturbedLeader = Optional.of(cluster.leader());
    }

    /** Whether a node was taken down in this step. */
    boolean disturbed() {
        return undisturbedLeader.isEmpty();
    }

    int faults() {
        return faults;
    }

    Member manager() {
        return managers.get(entrance % managers.size());
    }

    /** Sends no commands to the member while the action runs. */
    void without(Member member, Runnable action) {
        managers.remove(member);
        action.run();
        managers.add(member);
    }

    /** The CLI reads images from the engine of the member that it talks to. */
    static CliRun cli(Member member, String... arguments) {
        return CliRun.with(
                Map.of(
                        "USER",
                        "tester",
                        "PATH",
                        Commands.systemPath(),
                        "DOCKER_HOST",
                        member.host().engine().address()),
                Stream.concat(Stream.of("--host", "unix://" + member.socket()), Stream.of(arguments))
                        .toArray(String[]::new));
    }

    /** Runs an idempotent command. */
    CliRun run(String... arguments) {
        return run(Set.of(0), arguments);
    }

    CliRun run(Set<Integer> codes, String... arguments) {
        return run(String.join(" ", arguments), member -> cli(member, arguments), codes, () -> false);
    }

    /** Runs a command that must not be repeated once it is {@code done}. */
    void runUnless(BooleanSupplier done, String... arguments) {
        run(String.join(" ", arguments), member -> cli(member, arguments), Set.of(0), done);
    }

    CliRun run(String description, Function<Member, CliRun> command, Set<Integer> codes, BooleanSupplier done) {
        log.detail(manager().name() + "$ " + description);
        var running = start(command);
        int number = commands++;
        fault.filter(planned -> planned.command() == number).ifPresent(planned -> loseLeader(planned, running));
        var result = finish(description, running);
        var deadline = Instant.now().plus(LabCluster.LIMIT);
        while (!codes.contains(result.code())) {
            assertThat(undisturbedLeader.equals(Optional.of(cluster.leader()))
                            || Instant.now().isAfter(deadline))
                    .withFailMessage("%s: expected an exit code in %s, but got %s", description, codes, result.all())
                    .isFalse();
            awaitNodes();
            if (done.getAsBoolean()) {
                break;
            }
            log.print("    repeating after exit code %d: %s"
                    .formatted(result.code(), result.err().strip().lines().reduce("", (_, last) -> last)));
            waitAtMost(RETRY_PAUSE, new CompletableFuture<>());
            result = finish(description, start(command));
        }
        return result;
    }

    private CompletableFuture<CliRun> start(Function<Member, CliRun> command) {
        var manager = manager();
        return CompletableFuture.supplyAsync(() -> command.apply(manager), Thread::startVirtualThread);
    }

    private CliRun finish(String description, CompletableFuture<CliRun> running) {
        waitAtMost(COMMAND_LIMIT, running);
        assertThat(running).as("%s ends within %s", description, COMMAND_LIMIT).isDone();
        log.detail(running.join().all());
        return running.join();
    }

    private void loseLeader(Fault planned, CompletableFuture<CliRun> running) {
        waitAtMost(planned.delay(), running);
        var leader = cluster.leader();
        log.print("    %s the leader %s for %d ms, %s command %d"
                .formatted(
                        planned.powerOff() ? "powering off" : "killing the daemon of",
                        leader.name(),
                        planned.downtime().toMillis(),
                        running.isDone() ? "right after" : "during",
                        commands));
        faults++;
        interrupt(List.of(leader), planned.powerOff(), planned.downtime());
    }

    /** Takes the members down, and returns when the cluster has them back. */
    void interrupt(List<Member> members, boolean powerOff, Duration downtime) {
        undisturbedLeader = Optional.empty();
        for (var member : members) {
            if (powerOff) {
                member.host().powerOff();
            } else {
                member.daemon().kill();
            }
        }
        waitAtMost(downtime, new CompletableFuture<>());
        members.forEach(powerOff ? Member::powerOn : Member::startDaemon);
        members.forEach(member -> member.host().engine().awaitResponse());
        members.forEach(Member::awaitDaemon);
        awaitNodes();
    }

    void allowElection() {
        undisturbedLeader = Optional.empty();
    }

    /** Runs the action while the member is down, and returns when the cluster has it back. */
    void whilePoweredOff(Member member, Runnable action) {
        undisturbedLeader = Optional.empty();
        log.print("    powering off " + member.name());
        without(member, () -> {
            member.host().powerOff();
            cluster.awaitDown(manager(), member);
            action.run();
            member.powerOn();
            member.host().engine().awaitResponse();
            member.awaitDaemon();
        });
        awaitNodes();
    }

    private void awaitNodes() {
        Await.until("the managers are ready and reachable", LabCluster.LIMIT, () -> {
            var nodes = cluster.nodes(manager());
            return managers.stream()
                    .map(manager -> nodes.get(manager.name()))
                    .allMatch(node -> node != null
                            && node.ready()
                            && (node.leads() || node.managerStatus().equals("Reachable")));
        });
    }

    private static void waitAtMost(Duration limit, CompletableFuture<CliRun> running) {
        running.thenApply(_ -> true)
                .completeOnTimeout(false, limit.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }

    /** Returns the output of a read-only command, which may fail while a leader is elected. */
    String query(String... arguments) {
        var deadline = Instant.now().plus(LabCluster.LIMIT);
        var result = cli(manager(), arguments);
        while (result.code() != 0) {
            log.detail(String.join(" ", arguments) + ": " + result.all());
            assertThat(Instant.now())
                    .as("%s: %s", String.join(" ", arguments), result.all())
                    .isBefore(deadline);
            waitAtMost(RETRY_PAUSE, new CompletableFuture<>());
            result = cli(manager(), arguments);
        }
        return result.out().strip();
    }

    /** A field of the stack's newest revision. */
    String revision(String stack, String field) {
        return query("history", "--format", "{{." + field + "}}", stack)
                .lines()
                .findFirst()
                .orElseThrow();
    }

    /** The copies of all volumes, once every node responds and no transfer is in progress. */
    List<Copy> copies() {
        return Await.value(
                "all nodes list their volumes, and no transfer is in progress",
                LabCluster.LIMIT,
                () -> Optional.of(query("volume", "ls", "--format", "{{.Name}}|{{.Node}}|{{.Status}}"))
                        .filter(rows -> rows.lines()
                                .noneMatch(row -> row.matches(".*\\|host\\d\\|.*(no response|moving|receiving).*")))
                        .map(rows -> rows.lines()
                                .map(row -> row.split("\\|"))
                                .map(cells -> new Copy(cells[0], cells[1], cells[2]))
                                .toList()));
    }

    /** The node with the volume's current copy. */
    Optional<String> location(String volume) {
        return copies().stream()
                .filter(copy -> copy.volume().equals(volume) && copy.status().equals("current"))
                .map(Copy::node)
                .findFirst();
    }
}
