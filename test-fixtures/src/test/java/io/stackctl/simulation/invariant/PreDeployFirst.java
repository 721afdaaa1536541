package io.stackctl.simulation.invariant;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.simulation.engine.Fault;
import io.stackctl.simulation.engine.World;
import java.util.List;
import java.util.Optional;

/** A revision changes its services only after all its pre-deploy commands have succeeded. */
public final class PreDeployFirst implements Invariant {
    private ClusterState before = ClusterState.EMPTY;

    @Override
    public void committed(World world, List<Change> changes) {
        for (var stack : before.stacks()) {
            var waited = stack.current().filter(StackRevision::awaitsPreDeploy);
            var now = world.state.stacks().get(stack.id()).flatMap(Stack::current);
            boolean released = waited.isPresent()
                    && now.filter(revision -> revision.number() == waited.get().number()
                                    && revision.result() == StackRevision.Result.ROLLING
                                    && !revision.awaitsPreDeploy())
                            .isPresent();
            if (released) {
                world.coverage.hit(Fault.PRE_DEPLOY_DONE);
                done(world, stack);
            }
        }
        before = world.state;
    }

    private void done(World world, Stack stack) {
        for (var service : before.services()) {
            if (!service.preDeploy() || service.removing() || !service.stack().equals(Optional.of(stack.id()))) {
                continue;
            }
            boolean ended = false;
            for (var task : world.state.tasks().of(service.id())) {
                ended |= task.phase() == Phase.COMPLETE;
            }
            Violation.unless(ended, "services changed before %s succeeded", service);
        }
    }
}
