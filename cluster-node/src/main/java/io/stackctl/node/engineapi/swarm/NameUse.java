package io.stackctl.node.engineapi.swarm;

import io.stackctl.cluster.Slot;
import io.stackctl.identity.ComposeIdentity;
import io.stackctl.spec.ServiceSpec;
import tools.jackson.databind.JsonNode;

/** What a client names a container for, which decides whether the name can mean a project's task. */
enum NameUse {
    /** A command for that container, such as {@code exec}. */
    COMMAND,

    /** A new container asks for that container's volumes or namespaces. */
    SHARING;

    /** The deploy role can choose any {@code container_name}, and must not attract an admin's new container with it. */
    boolean matches(ServiceSpec spec, Slot slot, String name) {
        return (this == SHARING && isRestricted(spec))
                ? ComposeIdentity.hasGeneratedName(spec, slot, name)
                : ComposeIdentity.isNamed(spec, slot, name);
    }

    /**
     * Whether the container that the engine finds for the name wins over a task. For a command, it must run, because
     * Compose leaves stopped ones behind. For sharing, a stopped one wins too, because its volumes are not the task's.
     * A task of the deploy role never wins, because it could otherwise receive an admin's commands for another container.
     */
    boolean prefers(JsonNode container, ServiceSpec task, String name) {
        boolean hasName = container.path("Name").asString("").equals("/" + name);
        boolean runs = container.path("State").path("Running").asBoolean(false);
        return isRestricted(task) || (hasName && (runs || this == SHARING));
    }

    private static boolean isRestricted(ServiceSpec spec) {
        return spec.submitted().scope().isPresent();
    }
}
