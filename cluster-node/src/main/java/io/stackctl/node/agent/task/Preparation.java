package io.stackctl.node.agent.task;

import io.stackctl.cluster.Desired;
import io.stackctl.cluster.TaskAddress;
import io.stackctl.node.docker.ContainerDefinition.FileBind;
import io.stackctl.node.docker.ContainerRuntime.Created;
import io.stackctl.node.docker.FileOwners;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.RuntimeFailure.Kind;
import io.stackctl.node.docker.image.Images;
import io.stackctl.node.docker.mount.SecretFiles;
import io.stackctl.node.docker.mount.SecretFiles.PlacementResult;
import io.stackctl.spec.ContainerSpec;
import io.stackctl.spec.ContainerSpec.PullPolicy;
import io.stackctl.spec.MountSpec;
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
import java.util.stream.Stream;

/** Prepares a task's networks, image and files, and creates its container. Every step is idempotent. */
final class Preparation {

    private final TaskRunnerContext context;
    private final Runnable signal;
    private final PreStartHooks hooks;
    private final AnonymousStorage storage;
    private final ContainerHandover handover;
    private Optional<Images.Pull> pull = Optional.empty();
    private boolean pulled;

    private final Map<String, Images.Pull> downloads = new HashMap<>();
    /**
     * Whether {@link #pull} falls back to the local image, in which case its success does not prove access to the
     * registry.
     */
    private boolean refreshing;

    /** {@code signal} is called when a wait ends. */
    Preparation(TaskRunnerContext context, AnonymousStorage storage, Runnable signal) {
        this.context = context;
        this.storage = storage;
        this.signal = signal;
        this.handover = new ContainerHandover(context);
        this.hooks = new PreStartHooks(context, signal);
    }

    /** The result of a step. */
    sealed interface Progress {
        record Done(Created created) implements Progress {}

        /** Nothing can be done until a signal or a new desired node state arrives. */
        record Waiting(String message) implements Progress {}

        /** The task gets its container only once the owners of its namespaces run, or its predecessor has ended. */
        record WaitingForTasks(String message) implements Progress {}
    }

    Progress step(TaskAssignment task, StartQueue queue) throws RuntimeFailure, InterruptedException {
        // Check this before slow steps: there is no point in pulling the image if this node cannot serve the task's
        // published ports.
        var obstacle = context.publishedPorts().unavailableReason(task.key().service());
        if (obstacle.isPresent()) {
            throw new RuntimeFailure(Kind.REFUSED, obstacle.get());
        }
        var networks = new ArrayList<NetworkAssignment>();
        for (var address : task.addresses()) {
            var network = context.networks().find(address.network());
            if (network.isEmpty()) {
                return new Progress.Waiting("waiting for network " + networkName(task, address));
            }
            context.networks().ensure(network.get());
            networks.add(network.get());
        }
        if (!imageReady(task, pullPolicy(task.spec().container()))) {
            return new Progress.Waiting(pull.orElseThrow().message());
        }
        // The task that this one replaces may stop as soon as this one is prepared.
        Optional<String> hookPull = hooks.pullImages(task);
        if (hookPull.isPresent()) {
            return new Progress.Waiting(hookPull.get());
        }
        if (!largeFilesReady(task)) {
            return new Progress.Waiting("downloading the project's files");
        }
        boolean waitsForRunningState = task.desired() == Desired.READY
                && !SharedNamespaces.of(task.spec()).isEmpty();
        var modes = context.namespaces().modes(context.runtime(), task);
        if (waitsForRunningState || modes.isEmpty()) {
            return new Progress.WaitingForTasks(NamespaceOwners.WAIT_MESSAGE);
        }
        if (task.origin().isPresent() && !handover.begin(task)) {
            return new Progress.WaitingForTasks(ContainerHandover.WAIT_MESSAGE);
        }

        Optional<FileBind> sharedResolvConf = sharedResolvConf(task);
        Optional<String> resolvConf =
                sharedResolvConf.isPresent() || mountsResolvConf(task) ? Optional.empty() : resolvConf(task, networks);
        var files = new ProjectAccess(context, task).files();
        var template = new TaskTemplate(task, context.owner().node(), context.runtime()::describe);
        var contents = new TaskFiles(task, template, context.contents()::find);
        var placed = context.files()
                .place(
                        task.containerTask(),
                        files,
                        resolvConf,
                        contents::content,
                        context.contents().layers());
        return switch (placed) {
            case PlacementResult.Missing(var file) ->
                new Progress.Waiting("waiting for the content of " + describe(file));
            case PlacementResult.Ready(var own) -> {
                boolean readOnlyRoot = task.spec().container().privileges().readOnlyRoot();
                List<FileBind> binds = Stream.concat(own.stream(), sharedResolvConf.stream())
                        .map(bind -> readOnlyRoot && bind.target().equals(FileBind.RESOLV_CONF)
                                ? new FileBind(bind.source(), bind.target())
                                : bind)
                        .toList();
                var permit = queue.await(task);
                if (permit.isEmpty()) {
                    yield new Progress.Waiting(StartQueue.WAITING);
                }
                try (var _ = permit.get()) {
                    ContainerHandover.Creation creation = () -> create(task, networks, binds, template, modes.get());
                    yield new Progress.Done(
                            task.origin().isEmpty()
                                    ? creation.create()
                                    : handover.finish(
                                            ContainerDefinitions.of(task, context.owner(), networks, binds, template),
                                            modes.get().values(),
                                            creation));
                }
            }
        };
    }

    private static boolean mountsResolvConf(TaskAssignment task) {
        return Stream.concat(
                        task.spec().container().mounts().stream().map(MountSpec::target),
                        task.files().stream().map(SecretFiles::target))
                .anyMatch(FileBind.RESOLV_CONF::equals);
    }

    /** The file of the task whose network this one joins, so that it sees what a VPN client writes there. */
    private Optional<FileBind> sharedResolvConf(TaskAssignment task) {
        return context.namespaces()
                .owner(task, SharedNamespaces.Kind.NETWORK)
                .filter(owner -> !owner.key().equals(task.key()) && !mountsResolvConf(task))
                .flatMap(owner -> context.files().resolvConf(owner.containerTask()));
    }

    /** A task in another task's network namespace resolves names as that task does. */
    private Optional<String> resolvConf(TaskAssignment task, List<NetworkAssignment> taskNetworks)
            throws RuntimeFailure {
        var owner =
                context.namespaces().owner(task, SharedNamespaces.Kind.NETWORK).orElse(task);
        var networks = owner.key().equals(task.key())
                ? taskNetworks
                : owner.addresses().stream()
                        .flatMap(address -> context.networks().find(address.network()).stream())
                        .toList();
        return ContainerDefinitions.resolvConf(
                owner, networks, context.runtime().resolverDefaults());
    }

    static FileOwners fileOwners(TaskRunnerContext context, TaskAssignment task) throws RuntimeFailure {
        boolean hostUserNamespace =
                task.spec().container().access().namespaces().user().equals(Optional.of("host"));
        return task.files().isEmpty() || hostUserNamespace
                ? FileOwners.IDENTITY
                : context.runtime().fileOwners();
    }

    private static String networkName(TaskAssignment task, TaskAddress address) {
        var attached =
                task.spec().networks().stream().map(NetworkAttachment::network).toList();
        int index = task.addresses().indexOf(address);
        return index < attached.size() ? attached.get(index) : address.network().value();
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
            // A failed download is not kept, so that the next attempt starts a new download.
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

    /** A stored image is in no registry. With a digest, "always" could only pull what the node already has. */
    static PullPolicy pullPolicy(ContainerSpec container) {
        boolean stored = StoredReference.parse(container.image()).isPresent();
        boolean repeatsPull =
                container.pull() == PullPolicy.ALWAYS && container.image().contains("@");
        return stored || repeatsPull ? PullPolicy.MISSING : container.pull();
    }

    static RuntimeFailure neverPulled(String image) {
        return new RuntimeFailure(
                Kind.REFUSED, "image " + image + " is not on this node, and the pull policy is never");
    }

    private boolean imageReady(TaskAssignment task, PullPolicy policy) throws RuntimeFailure {
        var service = task.key().service();
        var image = task.spec().container().image();
        if (pull.isPresent()) {
            var started = pull.get();
            pull = Optional.empty();
            if (!started.done()) {
                pull = Optional.of(started);
                return false;
            }
            if (!refreshing) {
                ImageAccess.of(context, task).recordAccess(image);
            }
            pulled = true;
        }
        boolean mustPull = policy == PullPolicy.ALWAYS && !pulled;
        if (!mustPull && context.images().isPresent(image)) {
            return pulled || policy != PullPolicy.MISSING || !startRefresh(task, image);
        }
        if (policy == PullPolicy.NEVER) {
            throw neverPulled(image);
        }
        pull = Optional.of(
                context.images().pull(task, image, context.credentials().find(service, image), signal));
        refreshing = false;
        return false;
    }

    /**
     * Returns whether to wait while the registry is checked for a newer version of a local image that has no pinned
     * digest.
     */
    private boolean startRefresh(TaskAssignment task, String image) {
        pulled = true;
        refreshing = true;
        pull = context.images()
                .refresh(task, image, context.credentials().find(task.key().service(), image), signal);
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
        var definition = anonymous.inherit(storage.beforeCreation(
                task,
                context.sockets()
                        .redirect(ContainerDefinitions.of(anonymous.task(), context.owner(), networks, binds, template)
                                .withSharedNamespaces(modes))));
        var problem = MountRules.problem(definition.mounts());
        if (problem.isPresent()) {
            throw new RuntimeFailure(Kind.REFUSED, problem.get());
        }

        try {
            var access = new ProjectAccess(context, task);
            List<MountSpec.Volume> empty = access.emptyDataDirectories();
            Created created = context.runtime().create(ProjectVolumes.withSubpaths(context, definition));
            var warnings = new ArrayList<>(created.warnings());
            for (MountSpec.Volume mount : empty) {
                access.initialize(mount).ifPresent(warnings::add);
            }
            return new Created(created.container(), warnings);
        } catch (RuntimeFailure failure) {
            if (failure.copiedIntoFileSubpath()) {
                throw new RuntimeFailure(
                        failure.kind(),
                        failure.text()
                                + "; to mount a volume's file over a file of the image, set nocopy: true next to subpath");
            }
            if (!failure.objectRemoved()) {
                throw failure;
            }
            // A prune removed the image or a network just now. The next attempt restores it.
            context.networks().invalidate();
            throw new RuntimeFailure(Kind.BROKEN, failure.text());
        }
    }
}
