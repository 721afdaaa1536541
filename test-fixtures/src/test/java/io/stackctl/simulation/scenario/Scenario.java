package io.stackctl.simulation.scenario;

import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.fixtures.NodeBuilder;
import io.stackctl.simulation.engine.ClockSteps;
import io.stackctl.simulation.engine.Coverage;
import io.stackctl.simulation.engine.Fault;
import io.stackctl.simulation.engine.FaultInjector;
import io.stackctl.simulation.engine.PlantedBug;
import io.stackctl.simulation.engine.Requests;
import io.stackctl.simulation.engine.SpecPool;
import io.stackctl.simulation.engine.Stalls;
import io.stackctl.simulation.engine.World;
import io.stackctl.simulation.invariant.Violation;
import io.stackctl.simulation.operator.ManualOperations;
import io.stackctl.simulation.operator.Updates;
import io.stackctl.spec.ServiceSpec.Dependencies.Condition;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The life of one cluster, generated from a seed: services start, are changed with or without faults, converge, and are
 * removed.
 */
final class Scenario {
    private static final Duration QUIET = Duration.ofMinutes(10);

    /** Extra time to clean up tasks whose deadline expired at the last moment. */
    private static final Duration AFTERMATH = Duration.ofMinutes(1);

    /** For this long, a service that is awaited as a migration and never exits suspends its dependents' deadlines. */
    private static final Duration LONGEST_MIGRATION = Duration.ofHours(24);

    private final World world;
    private final Requests requests;
    private final long seed;

    private Scenario(long seed, Coverage coverage, Optional<PlantedBug> bug) {
        this.seed = seed;
        world = new World(seed, coverage, bug);
        requests = new Requests(world);
    }

    /** Runs the scenario. Throws a {@link Violation} if an invariant fails. */
    static World run(long seed, Coverage coverage, Optional<PlantedBug> bug) {
        var scenario = new Scenario(seed, coverage, bug);
        switch ((int) Math.floorMod(seed, 4L)) {
            case 0 -> scenario.calm(true);
            case 1 -> scenario.calm(false);
            default -> scenario.storm();
        }
        scenario.goes();
        return scenario.world;
    }

    /** Runs overlapping updates with leader changes; see {@link Updates}. */
    static World updates(long seed, Coverage coverage, Optional<PlantedBug> bug) {
        var scenario = new Scenario(seed, coverage, bug);
        scenario.updates();
        scenario.goes();
        return scenario.world;
    }

    private void updates() {
        var specs = comesUp();
        var updates = new Updates(world, requests, specs);
        world.runUntil(world.now.plus(updates.begin()));
        if (world.chance(0.1)) {
            world.coverage.hit(Fault.REMOVED_IN_UPDATE);
            return;
        }
        world.runUntil(world.now.plus(QUIET));
        end();
        if (updates.resume()) {
            world.after(Duration.ofMillis(100), () -> {});
            world.runUntil(world.now.plus(QUIET));
            end();
        }
    }

    /** Runs an update without faults. Only a bad image can fail. */
    private void calm(boolean goodUpdate) {
        var specs = comesUp();
        for (var name : specs.names()) {
            var live = world.service(name).orElseThrow();
            var spec = world.state.spec(live);
            requests.deploy(goodUpdate ? specs.good(spec) : specs.bad(spec));
        }
        requests.deployed();
        world.after(Duration.ofMillis(100), () -> {});
        world.runUntil(world.now.plus(QUIET));
        end();
    }

    private SpecPool comesUp() {
        world.calm = true;
        var specs = begin(false, 100_000, List.of("net"));
        createNetworks(List.of("net"), Optional.empty());
        specs.names().forEach(name -> requests.deploy(specs.first(name)));
        requests.deployed();
        world.runUntil(world.now.plusSeconds(60));
        return specs;
    }

    private void storm() {
        boolean small = world.chance(0.5);
        var networks = List.of("net", "other");
        var specs = begin(true, 900, networks);
        createNetworks(networks, small ? Optional.of("10.9.0.0/29") : Optional.empty());
        specs.names().forEach(name -> requests.deploy(specs.first(name)));
        requests.deployed();
        world.runUntil(world.now.plusSeconds(world.random.nextInt(30)));
        var end = world.now.plusSeconds(90);
        new FaultInjector(world, requests, specs, end).begin();
        ManualOperations.begin(world, requests, specs, seed, end);
        if (Math.floorMod(seed, 3L) == 1) {
            ClockSteps.begin(world, seed, end);
        }
        if (Math.floorMod(seed, 5L) == 0) {
            Stalls.begin(world, end);
        }
        world.runUntil(end);
        world.runUntil(end.plus(QUIET));
        world.runUntil(world.now.plus(deadlinesLeft()).plus(AFTERMATH));
        if (rolloutAwaitsMigration()) {
            world.runUntil(world.now.plus(LONGEST_MIGRATION).plus(QUIET));
            world.runUntil(world.now.plus(deadlinesLeft()).plus(AFTERMATH));
        }
        end();
    }

    /** Goes by the spec, because the dependent's tasks may record another reason, or may not exist yet. */
    private boolean rolloutAwaitsMigration() {
        return world.state
                .services()
                .values()
                .filter(service -> service.progress() instanceof Progress.Rolling)
                .flatMap(service -> world.state.spec(service).dependencies().stream())
                .flatMap(dependencies -> dependencies.on().entrySet().stream())
                .anyMatch(dependency -> dependency.getValue() == Condition.COMPLETED && runs(dependency.getKey()));
    }

    private boolean runs(String nameInStack) {
        return world.state
                .services()
                .values()
                .filter(service -> world.state.spec(service).name().endsWith("_" + nameInStack))
                .flatMap(service -> world.state.tasks().of(service.id()).values())
                .anyMatch(task -> task.phase() == Phase.RUNNING);
    }

    /** Each slot of an unfinished rollout may hit its deadline in turn, and again during the rollback. */
    private Duration deadlinesLeft() {
        var left = Duration.ZERO;
        for (var service : world.state.services()) {
            if (service.progress() instanceof Progress.Rolling rolling) {
                var deadline = world.state.spec(service).timings().progressDeadline();
                left = left.plus(deadline.multipliedBy(2L * rolling.slots()));
            }
        }
        return left;
    }

    private SpecPool begin(boolean rough, long memory, List<String> networks) {
        int nodes = 1 + world.random.nextInt(5);
        requests.createStack();
        for (int i = 0; i < nodes; i++) {
            world.add(NodeBuilder.node("n" + i, memory, Instant.EPOCH));
        }
        world.after(Duration.ZERO, () -> {});
        return new SpecPool(seed, world.random, rough, networks);
    }

    private void createNetworks(List<String> names, Optional<String> firstSubnet) {
        var subnet = firstSubnet;
        for (var name : names) {
            requests.createNetwork(name, subnet);
            subnet = Optional.empty();
        }
    }

    private void end() {
        for (var invariant : world.invariants) {
            invariant.atTheEnd(world);
        }
        for (var service : world.state.services()) {
            switch (service.progress()) {
                case Progress.Paused _ -> world.coverage.hit(Fault.UPDATE_PAUSED);
                case Progress.RolledBack _ -> world.coverage.hit(Fault.UPDATE_ROLLED_BACK);
                case Progress.Settled _, Progress.Rolling _ -> {}
            }
        }
    }

    /** Removes the stack and checks that nothing remains. Sometimes the stack is redeployed during the removal. */
    private void goes() {
        world.calm = false;
        requests.removeStack();
        if (world.chance(0.3)) {
            world.after(Duration.ofMillis(100), () -> {}); // This step commits the pending requests.
            world.after(world.between(200, 4_000), this::comesBack);
            world.runUntil(world.now.plusSeconds(80));
            whole();
            requests.removeStack();
        }
        world.after(Duration.ofMillis(100), () -> {});
        world.runUntil(world.now.plusSeconds(60));
        var state = world.state;
        Violation.unless(state.tasks().byService().isEmpty(), "tasks are left: %s", state.tasks());
        Violation.unless(state.services().isEmpty(), "services are left: %s", state.services());
        Violation.unless(
                state.specs().isEmpty(), "specs are left: %s", state.specs().size());
        Violation.unless(
                state.formerVirtualIps().isEmpty(),
                "former virtual IPs are left: %s",
                state.formerVirtualIps().size());
        Violation.unless(state.networks().isEmpty(), "networks are left: %s", state.networks());
        Violation.unless(state.stacks().isEmpty(), "stacks are left: %s", state.stacks());
    }

    /** Deploys a new, unrelated stack with the same name. */
    private void comesBack() {
        if (!world.state.stacks().isEmpty()) {
            world.coverage.hit(Fault.DEPLOYED_IN_REMOVAL);
        }
        var specs = new SpecPool(seed, world.random, false, List.of("net"));
        requests.createStackAgain();
        createNetworks(List.of("net"), Optional.empty());
        specs.names().forEach(name -> requests.deploy(specs.first(name)));
        requests.deployed();
        if (world.chance(0.3)) {
            world.after(world.between(0, 3_000), world.leader::change);
        }
    }

    /** Checks that exactly one stack exists and that all its services have settled. */
    private void whole() {
        Violation.unless(world.state.stacks().size() == 1, "the old stack is left: %s", world.state.stacks());
        for (var service : world.state.services()) {
            Violation.unless(
                    service.stack().equals(Optional.of(requests.stack()))
                            && service.progress() instanceof Progress.Settled,
                    "the service did not converge alongside the old stack: %s",
                    service);
        }
        for (var invariant : world.invariants) {
            invariant.atTheEnd(world);
        }
    }

    @Override
    public String toString() {
        return "scenario " + seed;
    }
}
