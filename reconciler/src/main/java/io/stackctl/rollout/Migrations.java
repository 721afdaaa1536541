package io.stackctl.rollout;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Service;
import io.stackctl.spec.Restart;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.ServiceSpec.Dependencies.Condition;
import io.stackctl.spec.project.ProjectLifecycle;
import java.util.stream.Stream;

/** Recognizes the services that others wait for with {@code service_completed_successfully}. Most are migrations. */
public final class Migrations {
    private Migrations() {}

    public static boolean isMigration(ClusterState state, Service service) {
        Stream<ServiceSpec> ofSameStack = state.services()
                .values()
                .filter(other -> other.stack().equals(service.stack()) && !other.removing())
                .flatMap(other -> state.specs().get(other.spec()).stream());
        return service.stack()
                .flatMap(state.stacks()::get)
                .filter(stack -> isMigration(stack.name(), state.spec(service), ofSameStack))
                .isPresent();
    }

    /** Outside a project, only the specs of its dependents show that a service is meant to exit. */
    public static boolean isMigration(String stack, ServiceSpec spec, Stream<ServiceSpec> ofSameStack) {
        if (ProjectLifecycle.isOneShot(spec)) {
            return true;
        }
        boolean canComplete = spec.mode().job() || spec.restart().condition() != Restart.Condition.ANY;
        return canComplete
                && ofSameStack
                        .flatMap(other -> other.dependencies().stream())
                        .flatMap(dependencies -> dependencies.on().entrySet().stream())
                        .anyMatch(dependency -> dependency.getValue() == Condition.COMPLETED
                                && spec.name().equals(stack + "_" + dependency.getKey()));
    }
}
