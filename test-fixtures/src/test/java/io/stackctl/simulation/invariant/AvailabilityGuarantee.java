package io.stackctl.simulation.invariant;

import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.simulation.engine.Images;
import io.stackctl.simulation.engine.World;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.ServiceSpec;

/** Tracks the minimum number of serving tasks that a service guarantees across updates. */
final class AvailabilityGuarantee {
    private int tasks;
    /**
     * The most tasks that the rollouts since the service was last at full strength may take out of service together.
     */
    private int missing;

    AvailabilityGuarantee(int tasks) {
        this.tasks = tasks;
    }

    void noMoreThan(int replicas) {
        tasks = Math.min(tasks, replicas);
    }

    int floor(World world, Service service, int replicas) {
        noMoreThan(replicas);
        var spec = world.state.spec(service);
        var image = spec.container().image();
        if (Images.crashes(image) || Images.ends(image)) {
            missing = Integer.MAX_VALUE;
        } else if (service.progress() instanceof Progress.Rolling rolling) {
            missing = Math.max(missing, cost(service, rolling, spec));
        }
        return tasks - missing;
    }

    /** Once all replicas serve with a good image, the full count is guaranteed again. */
    void serving(World world, Service service, int staying, int replicas) {
        // Replacements started before a pause are completed.
        boolean rolls = service.progress() instanceof Progress.Rolling
                || (service.progress() instanceof Progress.Paused paused && paused.userRequested());
        if (staying >= replicas) {
            tasks = replicas;
            missing =
                    rolls || !Images.good(world.state.spec(service).container().image()) ? missing : 0;
        }
    }

    private static int cost(Service service, Progress.Rolling rolling, ServiceSpec spec) {
        var image = spec.container().image();
        boolean back = rolling.direction() == Progress.Direction.BACK;
        var policy = back ? spec.rollback() : spec.update();
        if (service.previous().isEmpty() && !Images.good(image)) {
            return Integer.MAX_VALUE;
        }
        if (policy.order() == Rollout.Order.START_FIRST) {
            return 0;
        }
        return policy.parallelism() == 0 || !Images.good(image) ? Integer.MAX_VALUE : policy.parallelism();
    }
}
