package io.stackctl.node.agent.task;

import io.stackctl.node.docker.EngineVolumes;
import io.stackctl.node.docker.LocalImage;
import io.stackctl.node.docker.RegistryLimits;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.RuntimeFailure.Kind;
import io.stackctl.node.docker.image.ImageUsers;
import io.stackctl.node.docker.image.RegistryAccess;
import io.stackctl.policy.Permission;
import io.stackctl.policy.SpecPolicy;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.Namespace;
import io.stackctl.spec.StoredReference;
import io.stackctl.view.TaskAssignment;
import java.util.List;
import java.util.Optional;

/**
 * Enforces the deploy role's restrictions on a task that was deployed with that role, using what only its node knows:
 * the expanded mounts, the volumes that exist, and the images that are already present.
 */
record ScopeCheck(TaskRunnerContext context, TaskAssignment task) {
    private static final String REFUSED = "the deploy role does not permit this task: ";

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
        checkImage(task.spec().container().image());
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
                task.key(), task.version(), task.slot(), task.desired(), spec, task.addresses(), task.files());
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
     * Records that the task's stack may use the image. The record does not expire, so call this only after a successful
     * pull or registry lookup, or for an adopted container.
     */
    void recordAccess(String image) {
        // Skip Docker Hub's official images, which have no slash and are public, and stored images, which the managers
        // check.
        if (ImageUsers.repository(image).contains("/") && !image.startsWith(StoredReference.PREFIX)) {
            context.images()
                    .users()
                    .add(
                            image,
                            Namespace.of(task.spec()).orElse(""),
                            context.credentials()
                                    .find(task.key().service(), image)
                                    .isPresent());
        }
    }

    /**
     * Records the images of a container that ran before the daemon started. An earlier version of stackctl may have
     * pulled them without recording that.
     */
    void recordAdopted() {
        var container = task.spec().container();
        recordAccess(container.image());
        // Under the deploy role, a hook's image may not have passed checkImage yet, so it is recorded only when the
        // hook runs.
        if (policy().isEmpty()) {
            container.command().hooks().preStart().forEach(hook -> hook.image().ifPresent(this::recordAccess));
        }
    }

    /**
     * Checks that the task may use an image that is already on the node, because the image may have been pulled with
     * another stack's credentials.
     */
    void checkImage(String image) throws RuntimeFailure {
        var policy = policy().filter(scoped -> !scoped.covers(""));
        if (policy.isEmpty()) {
            return;
        }
        var repository = ImageUsers.repository(image);
        var permission = new Permission(Permission.Kind.IMAGE, repository);
        var local = context.runtime().image(image);
        if (local.isEmpty()
                || image.startsWith(StoredReference.PREFIX)
                || policy.get().allows(permission)
                || policy.get().allows(new Permission(Permission.Kind.IMAGE, image))) {
            return;
        }
        if (local.get().id().startsWith("sha256:" + image)) {
            throw refused("the engine resolves " + image + " as the ID of an image; ", permission);
        }
        var users = context.images().users();
        // An image without a digest was built or loaded on this node, so there is no registry to ask. With the
        // containerd image store, every image has a digest.
        if (!repository.contains("/") || local.get().digests().isEmpty() || users.usedBy(image, policy.get()::covers)) {
            return;
        }
        var login = context.credentials().find(task.key().service(), image);
        try {
            var timeout = users.usedWithCredentials(image)
                    ? RegistryLimits.LOOKUP_TIMEOUT
                    : RegistryLimits.OPTIONAL_LOOKUP_TIMEOUT;
            var _ = context.runtime().lookUp(image, login, timeout);
            recordAccess(image);
        } catch (RuntimeFailure failure) {
            if (failure.unreachable()) {
                throw failure;
            }
            if (failure.kind() == Kind.LOGIN || users.usedWithCredentials(image)) {
                throw refused(
                        "image " + image
                                + " is on this node, but its registry did not confirm that the service may pull it: "
                                + RegistryAccess.safeMessage(failure) + "; "
                                + RegistryAccess.remedy(image, login.isPresent())
                                + ", or ",
                        permission);
            }
        }
    }

    private static RuntimeFailure refused(String reason, Permission permission) {
        return new RuntimeFailure(
                Kind.REFUSED, REFUSED + reason + "an admin can permit it with --allow " + permission.text());
    }
}
