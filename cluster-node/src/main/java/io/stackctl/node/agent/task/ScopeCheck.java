package io.stackctl.node.agent.task;

import io.stackctl.node.docker.EngineVolumes;
import io.stackctl.node.docker.LocalImage;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.RuntimeFailure.Kind;
import io.stackctl.policy.SpecPolicy;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.MountSpec;
import io.stackctl.view.TaskAssignment;
import java.util.List;
import java.util.Optional;

/**
 * Enforces the deploy role's restrictions on a task that was deployed with that role, using what only its node knows:
 * the expanded mounts, the volumes that exist, and the images that are already present.
 */
record ScopeCheck(TaskRunnerContext context, TaskAssignment task) {
    static final String REFUSED = "the deploy role does not permit this task: ";

    /** The tag that the engine appends to a plugin name without a tag. */
    private static final String LATEST = ":latest";

    private Optional<SpecPolicy> policy() {
        return task.spec().submitted().scope().map(SpecPolicy::new);
    }

    /**
     * Call this before the container is created, because at creation the engine copies the image's files to the
     * container's volumes. Call it again before the container starts, because the image or a volume may have appeared
     * in between.
     */
    void run() throws RuntimeFailure {
        ImageAccess.of(context, task).checkImage(task.spec().container().image());
        var policy = policy();
        if (policy.isPresent()) {
            checkMounts(policy.get());
            var violations = policy.get()
                    .checkSharedNamespaces(task.spec(), context.namespaces().specs());
            if (!violations.isEmpty()) {
                throw new RuntimeFailure(
                        Kind.REFUSED, REFUSED + violations.getFirst().text());
            }
        }
    }

    private void checkMounts(SpecPolicy policy) throws RuntimeFailure {
        var imagePaths = context.runtime()
                .image(task.spec().container().image())
                .map(LocalImage::volumes)
                .orElse(List.of());
        var spec = AnonymousVolumes.withImagePaths(
                task.spec(), AnonymousVolumes.unmountedImagePaths(task.spec(), imagePaths));
        var complete = new TaskAssignment(
                task.key(),
                task.version(),
                task.slot(),
                task.desired(),
                spec,
                task.addresses(),
                task.files(),
                task.predecessorPorts(),
                task.origin());
        var template = new TaskTemplate(complete, context.owner().node(), context.runtime()::describe);
        var expanded = ContainerDefinitions.of(complete, context.owner(), List.of(), List.of(), template)
                .mounts();
        var declared = AnonymousVolumes.mounts(spec);
        for (int i = 0; i < declared.size(); i++) {
            var mount = expanded.get(i);
            var violations = policy.checkMount(task.spec().name(), declared.get(i), mount, existingVolume(mount));
            if (!violations.isEmpty()) {
                throw new RuntimeFailure(
                        Kind.REFUSED, REFUSED + violations.getFirst().text());
            }
        }
    }

    private Optional<MountSpec.Volume> existingVolume(MountSpec mount) throws RuntimeFailure {
        var volumes = context.runtime().volumes();
        return mount instanceof MountSpec.Volume volume && volume.name().isPresent() && volumes.isPresent()
                ? volumes.get().find(volume.name().get()).map(found -> asMount(found, volume))
                : Optional.empty();
    }

    private static MountSpec.Volume asMount(EngineVolumes.Volume found, MountSpec.Volume requested) {
        var driver = found.driver().equals(requested.effectiveDriver().name() + LATEST)
                ? requested.effectiveDriver().name()
                : found.driver();
        return new MountSpec.Volume(
                requested.name(),
                requested.target(),
                requested.readOnly(),
                requested.noCopy(),
                requested.subpath(),
                found.labels(),
                Optional.of(new MountSpec.Driver(driver, found.options())));
    }

    /**
     * Records the images of a container that ran before the daemon started. An earlier version of stackctl may have
     * pulled them without recording that.
     */
    void recordAdopted() {
        var container = task.spec().container();
        var access = ImageAccess.of(context, task);
        access.recordAccess(container.image());
        // Under the deploy role, a hook's image may not have passed checkImage yet, so it is recorded only when the
        // hook runs.
        if (policy().isEmpty()) {
            container.command().hooks().preStart().forEach(hook -> hook.image().ifPresent(access::recordAccess));
        }
    }
}
