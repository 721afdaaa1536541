package io.stackctl.simulation.operator;

import io.stackctl.cluster.Service;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.reason.WaitReason;
import io.stackctl.release.Release;
import io.stackctl.simulation.engine.FaultRates;
import io.stackctl.simulation.engine.Images;
import io.stackctl.simulation.engine.World;
import io.stackctl.simulation.invariant.Violation;
import io.stackctl.spec.Mode;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.view.StackPhase;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Once the faults have ended, a rollback or the deploy of a good file reaches the good version in the time of an ordinary
 * rollout, even if the request is repeated.
 */
record RecoveryCheck(World world, Operator operator, SplittableRandom random) {
    private static final String STACK = "a";

    /** The slowest simulated replacement: preparing, draining, stopping, starting and the monitor period. */
    private static final Duration PER_TASK = Duration.ofSeconds(12);

    void checkAfter(List<OperatorCommand> script) {
        Optional<StackFile> lastFile = Optional.empty();
        for (OperatorCommand command : script) {
            if (operator.run(command)
                    && command instanceof OperatorCommand.Deploy deploy
                    && deploy.file().stack().equals(STACK)) {
                lastFile = Optional.of(deploy.file());
            }
        }
        endFaults();
        if (stack().isEmpty() || lastFile.isEmpty()) {
            return;
        }
        if (random.nextBoolean()) {
            rollBack();
        } else {
            deploy(repaired(lastFile.get()));
        }
    }

    private void endFaults() {
        Instant expiry = world.now.plus(Duration.ofMinutes(1));
        // An interrupted move blocks its volume until it expires.
        while (world.state
                        .volumes()
                        .values()
                        .anyMatch(volume -> volume.transfer().isPresent())
                && world.now.isBefore(expiry)) {
            world.settle(Duration.ofSeconds(1));
        }
        while (!world.weather.equals(FaultRates.FINE)
                || world.agents.values().stream().anyMatch(agent -> !agent.up())) {
            world.settle(Duration.ofSeconds(1));
        }
        IntStream.range(0, 3).forEach(node -> operator.run(new OperatorCommand.Drain(node, false)));
    }

    private void rollBack() {
        var rollback = new OperatorCommand.Rollback(STACK, 0);
        if (!operator.run(rollback) || (!restoresConvergedRevision() && !operator.run(rollback))) {
            world.coverage.count("recovery: rollback refused");
            return;
        }
        Map<String, String> restored = images();
        awaitGoodVersion("rollback", () -> {
            if (operator.isOpen(STACK) && operator.run(rollback)) {
                Violation.unless(images().equals(restored), "a repeated rollback changed %s to %s", restored, images());
            }
        });
    }

    /** Canceling a pre-deploy command may return to another unfinished release. The remedy is a second rollback. */
    private boolean restoresConvergedRevision() {
        List<StackRevision> history = stack().orElseThrow().revisions();
        return !operator.isOpen(STACK)
                || history.stream()
                        .anyMatch(revision -> revision.result() == StackRevision.Result.SETTLED
                                && history.getLast().restores().equals(Optional.of(revision.number())));
    }

    private void deploy(StackFile file) {
        var deploy = new OperatorCommand.Deploy(file, true, 0, Optional.empty(), false, false, 0);
        if (stack().flatMap(Stack::current).orElseThrow().awaitsPreDeploy()
                && !operator.run(new OperatorCommand.Abort(STACK))) {
            operator.run(new OperatorCommand.RemoveStack(STACK, false));
        }
        if (operator.run(deploy)) {
            awaitGoodVersion("deploy", () -> operator.run(deploy));
        } else {
            world.coverage.count("recovery: deploy refused");
        }
    }

    private static StackFile repaired(StackFile file) {
        var services = new TreeMap<String, ServiceFile>();
        file.services().forEach((name, original) -> {
            ServiceFile service = original.copy();
            service.image = "good:repaired-" + name;
            service.preDeploy = service.preDeploy.isEmpty() ? "" : "good";
            service.formerName = "";
            services.put(name, service);
        });
        return new StackFile(STACK, services, file.password(), file.internal());
    }

    private void awaitGoodVersion(String command, Runnable retry) {
        long tasks = specs().mapToLong(
                        spec -> spec.mode() instanceof Mode.Replicated(int replicas) ? replicas : world.agents.size())
                .sum();
        Instant deadline = world.now.plus(PER_TASK.multipliedBy(tasks + 2));
        for (int retries = random.nextInt(3); retries > 0; retries--) {
            world.settle(Duration.ofMillis(random.nextInt(4_000)));
            retry.run();
        }
        while (!isConverged() && world.now.isBefore(deadline)) {
            world.settle(Duration.ofSeconds(1));
        }
        Violation.unless(
                isConverged() || hasOtherObstacle(),
                "the %s did not reach the good version in time: %s",
                command,
                services().map(this::describe).toList());
        world.coverage.count("recovery: " + command + (isConverged() ? "" : " obstructed"));
    }

    private String describe(Service service) {
        return service.name() + " " + service.progress() + " "
                + world.state
                        .tasks()
                        .of(service.id())
                        .values()
                        .map(task -> task.id() + " " + task.phase() + " "
                                + task.status().message() + " "
                                + task.status().error().orElse("") + " " + task.waitReason())
                        .toList();
    }

    private boolean isConverged() {
        return !operator.isOpen(STACK)
                && services()
                        .allMatch(service -> world.state
                                .tasks()
                                .of(service.id())
                                .values()
                                .filter(task -> task.serving() instanceof Serving.InRotation
                                        && world.state.spec(service).schedule().isEmpty())
                                .allMatch(task ->
                                        image(world.state.spec(task.spec())).equals(image(world.state.spec(service)))));
    }

    /** A version can converge and still be broken, and no version repairs a lost volume or a full cluster. */
    private boolean hasOtherObstacle() {
        return specs().anyMatch(spec -> !Images.good(Images.behavior(spec)))
                || StackPhase.services(world.state, stack().orElseThrow()).stream()
                        .flatMap(service -> world.state.tasks().of(service.id()).values())
                        .anyMatch(
                                task -> task.volumeWait().isPresent() || task.waitsFor(WaitReason.Unschedulable.class));
    }

    private Map<String, String> images() {
        return specs().collect(Collectors.toMap(ServiceSpec::name, RecoveryCheck::image));
    }

    private static String image(ServiceSpec spec) {
        return spec.container().image();
    }

    private Stream<ServiceSpec> specs() {
        return stack().flatMap(Stack::current).orElseThrow().services().values().stream()
                .map(world.state::spec);
    }

    private Stream<Service> services() {
        return Release.of(world.state, stack().orElseThrow()).orElseThrow().services();
    }

    private Optional<Stack> stack() {
        return StackPhase.find(world.state, STACK, false);
    }
}
