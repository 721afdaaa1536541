package io.stackctl.node.docker;

import io.stackctl.identity.ComposeIdentity;
import io.stackctl.option.TmpfsLabels;
import io.stackctl.spec.RunOnce;
import io.stackctl.view.NetworkAssignment;
import io.stackctl.view.TaskAssignment;
import io.stackctl.view.TaskPlaceholders;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.databind.node.ObjectNode;

/** The ownership labels and names of containers and networks. */
public final class Labels {
    public static final String CLUSTER = "io.stackctl.cluster";
    public static final String NODE = "io.stackctl.node";

    /** The task that created the container. A project's container keeps this label when later tasks start it again. */
    public static final String TASK = "io.stackctl.task";

    public static final String SERVICE = "io.stackctl.service";
    public static final String SERVICE_NAME = "com.docker.swarm.service.name";
    public static final String VERSION = "io.stackctl.version";
    public static final String NETWORK = "io.stackctl.network";

    /**
     * Set on a container that mounts the cluster's Docker API socket in place of the engine's. The value is the source
     * of the bind mount.
     */
    public static final String SOCKET_MOUNT = "io.stackctl.socket-mount";

    /** Earlier releases set this to {@link #INHERITED_VOLUMES} on some containers. */
    public static final String ANONYMOUS_VOLUMES = "io.stackctl.anonymous-volumes";

    /** The generation of the anonymous volumes of a plain service's container. It is the first if the label is absent. */
    public static final String VOLUME_GENERATION = "io.stackctl.volume-generation";

    /** The label value for a container that mounts the anonymous volumes of the container that it replaces, by name. */
    public static final String INHERITED_VOLUMES = "inherited";

    private Labels() {}

    /** Returns {@code <service>.<slot>.<task>} as Docker does. A global task has the node ID in place of the slot. */
    public static String containerName(TaskAssignment task) {
        return TaskPlaceholders.containerName(
                task.spec().name(), task.slot(), task.key().task());
    }

    /**
     * Returns the service's container labels, the labels that Docker tools expect, and stackctl's labels, which take
     * precedence.
     */
    public static SortedMap<String, String> of(TaskAssignment task, Owner owner) {
        var labels = new TreeMap<>(TmpfsLabels.allLabels(task.spec().container()));
        if (RunOnce.source(task.spec()).isPresent()) {
            // A proxy would route to the one-off task, or drop a route that two backends declare.
            labels.keySet().removeIf(key -> !key.startsWith("io.stackctl.") && !key.startsWith("com.docker.stack."));
        }
        ComposeIdentity.labels(task.spec(), task.slot()).forEach(labels::putIfAbsent);
        labels.put("com.docker.swarm.task", "");
        labels.put("com.docker.swarm.task.id", task.key().task().value());
        labels.put("com.docker.swarm.task.name", containerName(task));
        labels.put("com.docker.swarm.node.id", owner.node().value());
        labels.put("com.docker.swarm.service.id", task.key().service().value());
        labels.put(SERVICE_NAME, task.spec().name());
        labels.putAll(of(owner));
        labels.put(TASK, task.containerTask());
        labels.put(SERVICE, task.key().service().value());
        labels.put(VERSION, Long.toString(task.version().value()));
        return labels;
    }

    /**
     * The labels of a hook's container. Omits the service's labels, which would make reverse proxies route requests to
     * the hook.
     */
    public static SortedMap<String, String> ofHook(TaskAssignment task, Owner owner) {
        var labels = of(owner);
        labels.put(TASK, task.key().task().value());
        return labels;
    }

    public static SortedMap<String, String> of(NetworkAssignment network, Owner owner) {
        var labels = new TreeMap<>(network.spec().labels());
        labels.putAll(of(owner));
        labels.put(NETWORK, network.id().value());
        return labels;
    }

    /** Adds the owner's labels to the filters of a list request. */
    public static String filter(ObjectNode filters, Owner owner) {
        filters.putArray("label")
                .add(CLUSTER + "=" + owner.cluster().value())
                .add(NODE + "=" + owner.node().value());
        return filters.toString();
    }

    private static SortedMap<String, String> of(Owner owner) {
        var labels = new TreeMap<String, String>();
        labels.put(CLUSTER, owner.cluster().value());
        labels.put(NODE, owner.node().value());
        return labels;
    }
}
