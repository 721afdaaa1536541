package io.stackctl.node.agent.task;

import io.stackctl.cluster.Desired;
import io.stackctl.cluster.TaskAddress;
import io.stackctl.node.docker.ContainerDefinition.FileBind;
import io.stackctl.node.docker.ContainerRuntime.Created;
import io.stackctl.node.docker.FileOwners;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.RuntimeFailure.Kind;
import io.stackctl.node.docker.mount.SecretFiles.Placed;
import io.stackctl.node.image.engine.Images;
import io.stackctl.spec.ContainerSpec.PullPolicy;
import io.stackctl.spec.NetworkAttachment;
import io.stackctl.spec.StoredReference;
import io.stackctl.spec.archive.ArchiveConfigs;
import io.stackctl.spec.project.SharedNamespaces;
import io.stackctl.view.AssignedFile;
import io.stackctl.view.NetworkAssignment;
import io.stackctl.view.TaskAssignment;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Prepares a task's networks, image and files, and creates its container. Every step is idempotent. */
final class Preparation {
    private final TaskRunnerContext context;
    private final Runnable signal;
    private Optional<Images.Pull> pull = Optional.empty();
    private boolean pulled;

    private final Map<String, Images.Pull> downloads = new HashMap<>();
    /** Whether {@link #pull} falls back on the local image, so that its success proves no access to the registry. */
    private boolean renewing;

    /** {@code signal} is called when a wait ends. */
    Preparation(TaskRunnerContext context, Runnable signal) {
        this.context = context;
        this.signal = signal;
    }

    /** The result of a step. */
    sealed interface Progress {
        record Done(Created created) implements Progress {}

        /** Nothing can be done until a signal or a new desired node state arrives. */
        record Waits(String message) implements Progress {}
    }

    Progress step(TaskAssignment task, StartQueue queue) throws RuntimeFailure, InterruptedException {
        // Check this before slow steps: there is no point in pulling the image for an unreachable task.
        var obstacle = context.publications().obstacle(task.key().service());
        if (obstacle.isPresent()) {
            throw new RuntimeFailure(Kind.REFUSED, obstacle.get());
        }
        var networks = new ArrayList<NetworkAssignment>();
        for (var address : task.addresses()) {
            var network = context.networks().find(address.network());
            if (network.isEmpty()) {
                return new Progress.Waits("waiting for network " + name(task, address));
            }
            context.networks().ensure(network.get());
            networks.add(network.get());
        }
        var container = task.spec().container();
        // The pull policy is about registries. A stored image never changes, and has no other source.
        var policy = StoredReference.parse(container.image()).isPresent() ? PullPolicy.MISSING : container.pull();
        if (!imageReady(task, policy)) {
            return new Progress.Waits(pull.orElseThrow().message());
        }
        if (!largeFilesReady(task)) {
            return new Progress.Waits("downloading the project's files");
        }
        boolean early = task.desired() == Desired.READY
                && !SharedNamespaces.of(task.spec()).isEmpty();
        var modes = context.namespaces().modes(context.runtime(), task);
        if (early || modes.isEmpty()) {
            return new Progress.Waits(NamespaceOwners.WAIT);
        }
        var resolvConf = resolvConf(task, networks);
        var files = owners(context, task).of(task.files());
        var template = new TaskTemplate(task, context.owner().node(), context.runtime()::describe);
        var contents = new TaskFiles(task, template, context.contents()::find);
        var placed = context.files()
                .place(
                        task.key().task().value(),
                        files,
                        resolvConf,
                        contents::content,
                        context.contents().layers());
        return switch (placed) {
            case Placed.Missing(var file) -> new Progress.Waits("waiting for the content of " + describe(file));
            case Placed.Ready(var binds) -> {
                var turn = queue.await(task);
                if (turn.isEmpty()) {
                    yield new Progress.Waits(StartQueue.WAITING);
                }
                try (var _ = turn.get()) {
                    yield new Progress.Done(create(task, networks, binds, template, modes.get()));
                }
            }
        };
    }

    /** A task in another task's network namespace resolves names as that task does. */
    private Optional<String> resolvConf(TaskAssignment task, List<NetworkAssignment> own) throws RuntimeFailure {
        var owner =
                context.namespaces().owner(task, SharedNamespaces.Kind.NETWORK).orElse(task);
        var networks = owner.key().equals(task.key())
                ? own
                : owner.addresses().stream()
                        .flatMap(address -> context.networks().find(address.network()).stream())
                        .toList();
        return ContainerDefinitions.resolvConf(
                owner, networks, context.runtime().resolverDefaults());
    }

    static FileOwners owners(TaskRunnerContext context, TaskAssignment task) throws RuntimeFailure {
        boolean ofNode = task.spec().container().access().namespaces().user().equals(Optional.of("host"));
        return task.files().isEmpty() || ofNode
                ? FileOwners.SAME
                : context.runtime().fileOwners();
    }

    private static String name(TaskAssignment task, TaskAddress address) {
        var attached =
                task.spec().networks().stream().map(NetworkAttachment::network).toList();
        int place = task.addresses().indexOf(address);
        return place < attached.size() ? attached.get(place) : address.network().value();
    }

    private static String describe(AssignedFile file) {
        var kind = switch (file.content().kind()) {
            case SECRET -> "secret ";
            case CONFIG -> "config ";
        };
        return kind + file.reference().name();
    }

    private boolean largeFilesReady(TaskAssignment task) throws RuntimeFailure {
        for (var reference : ArchiveConfigs.storedImages(task.spec().container())) {
            // A failed download is not kept, so that the next attempt starts another.
            var download = Optional.ofNullable(downloads.remove(reference))
                    .orElseGet(() -> context.images().pull(task, reference, Optional.empty(), signal));
            boolean done = download.done();
            downloads.put(reference, download);
            if (!done) {
                return false;
            }
        }
        return true;
    }

    private boolean imageReady(TaskAssignment task, PullPolicy policy) throws RuntimeFailure {
        var service = task.key().service();
        var image = task.spec().container().image();
        if (pull.isPresent()) {
            var started = pull.get();
            pull = Optional.empty();
            if (started.rateLimited() && image.contains("@") && context.images().present(image)) {
                // With a digest, even the policy "always" could only pull what the node already has.
                context.images().release(task.key());
            } else if (!started.done()) {
                pull = Optional.of(started);
                return false;
            } else if (!renewing) {
                new ScopeCheck(context, task).mayUse(image);
            }
            pulled = true;
        }
        boolean due = policy == PullPolicy.ALWAYS && !pulled;
        if (!due && context.images().present(image)) {
            return pulled || policy != PullPolicy.MISSING || !renews(task, image);
        }
        if (policy == PullPolicy.NEVER) {
            throw new RuntimeFailure(
                    Kind.REFUSED, "image " + image + " is not on this node, and the pull policy is never");
        }
        pull = Optional.of(context.images().pull(task, image, context.logins().find(service, image), signal));
        renewing = false;
        return false;
    }

    /**
     * Returns whether to wait while the registry is checked for a newer version of a local image that has no pinned
     * digest.
     */
    private boolean renews(TaskAssignment task, String image) {
        pulled = true;
        renewing = true;
        pull = context.images()
                .renew(task, image, context.logins().find(task.key().service(), image), signal);
        return pull.isPresent();
    }

    private Created create(
            TaskAssignment task,
            List<NetworkAssignment> networks,
            List<FileBind> binds,
            TaskTemplate template,
            Map<SharedNamespaces.Kind, String> modes)
            throws RuntimeFailure {
        var anonymous = new AnonymousMounts(context, task);
        var order = anonymous.inherit(context.sockets()
                .redirect(ContainerDefinitions.of(anonymous.task(), context.owner(), networks, binds, template)
                        .joining(modes)));
        var problem = MountRules.problem(order.mounts());
        if (problem.isPresent()) {
            throw new RuntimeFailure(Kind.REFUSED, problem.get());
        }

        try {
            return context.runtime().create(ProjectVolumes.withSubpaths(context, order));
        } catch (RuntimeFailure failure) {
            if (!failure.objectRemoved()) {
                throw failure;
            }
            // A prune removed the image or a network just now. The next attempt restores it.
            context.networks().invalidate();
            throw new RuntimeFailure(Kind.BROKEN, failure.text());
        }
    }
}
