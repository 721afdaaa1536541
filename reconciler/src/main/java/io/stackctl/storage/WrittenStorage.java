package io.stackctl.storage;

import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.TaskId;
import io.stackctl.cluster.TaskKey;
import io.stackctl.mount.Mount;
import io.stackctl.mount.Mounts;
import io.stackctl.spec.Platform;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.template.GoTemplate;
import io.stackctl.template.TemplateException;
import io.stackctl.view.TaskPlaceholders;
import java.util.List;
import java.util.Optional;

/**
 * A volume or a host directory that a task mounts for writing.
 *
 * @param name the volume's name, or the directory's absolute path
 * @param local false if the spec indicates shared storage, where several nodes may access the same data under this name
 */
public record WrittenStorage(String name, boolean local) {

    private static final long TEMPLATE_BUDGET = 10_000;

    public static List<WrittenStorage> of(ServiceSpec spec, Slot slot) {
        List<Mount> mounts = Mounts.of(spec);
        if (mounts.isEmpty()) {
            return List.of();
        }
        return mounts.stream().flatMap(mount -> of(spec, mount, slot).stream()).toList();
    }

    public static Optional<WrittenStorage> of(ServiceSpec spec, Mount mount, Slot slot) {
        return mount.readOnly() ? Optional.empty() : behind(spec, mount, slot);
    }

    /** The storage that the mount would write if it were writable. */
    static Optional<WrittenStorage> behind(ServiceSpec spec, Mount mount, Slot slot) {

        return mount.isStorage() && !mount.source().isEmpty()
                ? Optional.of(new WrittenStorage(
                        expandPlaceholders(mount.source(), spec, slot), mount.place() != Mount.Place.REMOTE))
                : Optional.empty();
    }

    /**
     * Expands the placeholders. Writers are compared as if they ran on the same node, so the node's fields get fixed
     * dummy values. The service's name stands in for its ID and its tasks' IDs.
     */
    private static String expandPlaceholders(String text, ServiceSpec spec, Slot slot) {
        if (!text.contains("{{")) {
            return text;
        }
        var task = new TaskKey(new ServiceId(spec.name()), new TaskId(spec.name()));
        var data = TaskPlaceholders.data(task, slot, spec, new NodeId("NODE"), "NODE", new Platform("OS", "ARCH"));
        try {
            return GoTemplate.parse(text, TaskPlaceholders.FUNCTIONS).applyStrictly(data, TEMPLATE_BUDGET);
        } catch (TemplateException _) {
            // The agent rejects a task with an invalid template, so return a name that no other service's storage can
            // match.
            return spec.name() + "/" + text;
        }
    }

    public boolean isWrittenBy(ServiceSpec spec, Slot slot) {
        return of(spec, slot).stream().anyMatch(other -> other.name.equals(name));
    }

    public String description() {
        return (name.startsWith("/") ? "directory " : "volume ") + name;
    }
}
