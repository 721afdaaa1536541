package io.stackctl.simulation.invariant;

import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.release.Scaling;
import io.stackctl.simulation.engine.Fault;
import io.stackctl.simulation.engine.World;

/**
 * A failed revision is always rolled back if an older one settled. Without faults, the rollback restores every service
 * to that revision's spec, apart from manual changes.
 */
final class StackRollsBackFully implements Invariant {
    @Override
    public void atTheEnd(World world) {
        for (var stack : world.state.stacks()) {
            stack.current().ifPresent(current -> check(world, stack, current));
        }
    }

    private static void check(World world, Stack stack, StackRevision current) {
        Violation.unless(
                current.result() != StackRevision.Result.ROLLING, "the stack's rollout never finishes: %s", current);
        boolean settledBefore =
                stack.revisions().stream().anyMatch(revision -> revision.result() == StackRevision.Result.SETTLED);
        Violation.unless(
                current.result() != StackRevision.Result.FAILED || !settledBefore,
                "the failed stack was not rolled back: %s",
                stack);
        if (current.restores().isEmpty()) {
            return;
        }
        world.coverage.hit(Fault.STACK_WENT_BACK);
        if (world.calm) {
            var target = stack.revisions().stream()
                    .filter(revision -> current.restores().get().equals(revision.number()))
                    .findFirst()
                    .orElseThrow();
            target.services().forEach((name, key) -> {
                var service = world.state.services().get(key.service()).orElseThrow();
                boolean changedSince = service.updatedAt().isAfter(current.at());
                // A rollback keeps manual changes to a service that the failed revision left alone, and replica counts.
                var failed = stack.revisions().get(stack.revisions().size() - 2);
                boolean manual = !failed.specs().contains(service.spec())
                        && (failed.specs().contains(key)
                                || Scaling.only(world.state.spec(key), world.state.spec(service)));
                boolean keptRepair = (current.message().contains("service " + service.name() + " keeps its update")
                                || world.state.spec(service).update().onFailureUnset()
                                || current.message().contains("service " + service.name() + " is not rolled back"))
                        && current.specs().contains(service.spec());
                Violation.unless(
                        changedSince
                                || manual
                                || keptRepair
                                || world.state.spec(service).equals(world.state.spec(key)),
                        "%s does not match revision %s: %s",
                        name,
                        target.number(),
                        service);
            });
        }
    }
}
