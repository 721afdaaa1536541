package io.stackctl.node.agent.task;

import io.stackctl.node.docker.ContainerRuntime;
import io.stackctl.node.docker.RegistryLimits;
import io.stackctl.node.docker.RegistryLogin;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.RuntimeFailure.Kind;
import io.stackctl.node.docker.image.AnonymousRetry;
import io.stackctl.node.docker.image.ImageUsers;
import io.stackctl.node.docker.image.Images;
import io.stackctl.node.docker.image.RegistryAccess;
import io.stackctl.policy.Permission;
import io.stackctl.policy.SpecPolicy;
import io.stackctl.spec.Namespace;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StoredReference;
import io.stackctl.view.TaskAssignment;
import java.util.Optional;
import java.util.function.Function;

/** Decides whether a service may use an image on this node. {@code credentials} finds the service's credentials for an image. */
record ImageAccess(
        ContainerRuntime runtime,
        Images images,
        ServiceSpec spec,
        Function<String, Optional<RegistryLogin>> credentials) {
    static ImageAccess of(TaskRunnerContext context, TaskAssignment task) {
        return new ImageAccess(
                context.runtime(),
                context.images(),
                task.spec(),
                image -> context.credentials().find(task.key().service(), image));
    }

    /**
     * Records that the task's stack may use the image. The record does not expire, so call this only after a successful
     * pull or registry lookup, or for an adopted container.
     */
    void recordAccess(String image) {
        // Skip Docker Hub's official images, which have no slash and are public, and stored images, which the managers
        // check.
        if (ImageUsers.repository(image).contains("/") && !image.startsWith(StoredReference.PREFIX)) {
            images.users()
                    .add(
                            image,
                            Namespace.of(spec).orElse(""),
                            credentials.apply(image).isPresent());
        }
    }

    /**
     * Checks that the task may use an image that is already on the node, because the image may have been pulled with
     * another stack's credentials.
     */
    void checkImage(String image) throws RuntimeFailure {
        var policy = spec.submitted().scope().map(SpecPolicy::new).filter(scoped -> !scoped.covers(""));
        if (policy.isEmpty()) {
            return;
        }
        var repository = ImageUsers.repository(image);
        var permission = new Permission(Permission.Kind.IMAGE, repository);
        var local = runtime.image(image);
        if (local.isEmpty()
                || image.startsWith(StoredReference.PREFIX)
                || policy.get().allows(permission)
                || policy.get().allows(new Permission(Permission.Kind.IMAGE, image))) {
            return;
        }
        if (local.get().id().startsWith("sha256:" + image)) {
            throw refused("the engine resolves " + image + " as the ID of an image; ", permission);
        }
        var users = images.users();
        // An image without a digest was built or loaded on this node, so there is no registry to ask. With the
        // containerd image store, every image has a digest.
        if (!repository.contains("/") || local.get().digests().isEmpty() || users.usedBy(image, policy.get()::covers)) {
            return;
        }
        var login = credentials.apply(image);
        try {
            var timeout = users.usedWithCredentials(image)
                    ? RegistryLimits.LOOKUP_TIMEOUT
                    : RegistryLimits.OPTIONAL_LOOKUP_TIMEOUT;
            var _ = AnonymousRetry.send(login, attempt -> runtime.lookUp(image, attempt, timeout));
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
                                + RegistryAccess.remedy(image, login)
                                + ", or ",
                        permission);
            }
        }
    }

    private static RuntimeFailure refused(String reason, Permission permission) {
        return new RuntimeFailure(
                Kind.REFUSED, ScopeCheck.REFUSED + reason + "an admin can permit it with --allow " + permission.text());
    }
}
