package io.stackctl.simulation.operator;

import io.stackctl.cli.compose.SkippedServiceCheck;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Service;
import io.stackctl.node.control.request.Lookup;
import io.stackctl.release.Release;
import io.stackctl.simulation.engine.World;
import io.stackctl.simulation.invariant.Violation;
import io.stackctl.spec.StackSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** Makes some of a script's deploys partial, and checks that they leave the skipped services alone. */
final class PartialDeploys {
    private PartialDeploys() {}

    static List<OperatorCommand> mixedInto(List<OperatorCommand> script, long seed) {
        var random = new SplittableRandom(seed * 107 + 53);
        if (random.nextInt(4) > 0) {
            return script;
        }
        var mixed = new ArrayList<OperatorCommand>();
        for (OperatorCommand command : script) {
            if (command instanceof OperatorCommand.Deploy deploy
                    && deploy.file().services().size() > 1
                    && random.nextBoolean()) {
                var names = List.copyOf(deploy.file().services().keySet());
                mixed.add(deploy.skipping(names.get(random.nextInt(names.size()))));
            } else {
                mixed.add(command);
            }
        }
        return List.copyOf(mixed);
    }

    /** Runs the check that the CLI makes under the stack's lock. */
    static boolean isRefusedByClient(ClusterState state, OperatorCommand.Deploy deploy) {
        if (deploy.skipped().isEmpty()) {
            return false;
        }
        StackSpec stack = deploy.file().spec();
        var deployed = state.services()
                .values()
                .filter(service -> !service.removing())
                .map(state::spec)
                .toList();
        return !new SkippedServiceCheck(stack, deployed)
                .refusals(stack.services(), deploy.skipped())
                .isEmpty();
    }

    static void checkAccepted(World world, ClusterState before, OperatorCommand.Deploy deploy) {
        ClusterState after = world.leader.withPendingRequests();
        for (String name : deploy.skipped()) {
            var live = Lookup.serviceByName(before, name).filter(service -> isInRevision(before, service));
            if (live.isPresent()) {
                world.coverage.count("service skipped");
                Violation.unless(
                        live.equals(Lookup.serviceByName(after, name)) && isInRevision(after, live.get()),
                        "a partial deploy changed or pruned %s",
                        name);
            }
        }
    }

    private static boolean isInRevision(ClusterState state, Service service) {
        return Release.of(state, service)
                .flatMap(release -> release.key(service.id()))
                .isPresent();
    }
}
