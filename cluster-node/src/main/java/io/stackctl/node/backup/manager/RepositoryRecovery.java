package io.stackctl.node.backup.manager;

import io.grpc.Context;
import io.grpc.StatusException;
import io.stackctl.backup.BackupSnapshot;
import io.stackctl.backup.PlannedRestore;
import io.stackctl.backup.RecoveryPlan;
import io.stackctl.backup.RestoreRefusal;
import io.stackctl.backup.RestoreText;
import io.stackctl.backup.SnapshotChoice;
import io.stackctl.backup.SnapshotDates;
import io.stackctl.cluster.BackupRepository;
import io.stackctl.cluster.BackupStatus.Kind;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.node.backup.restic.Restic;
import io.stackctl.node.control.api.BackupMessages;
import io.stackctl.node.control.rpc.Replies;
import io.stackctl.node.store.BackupFile;
import io.stackctl.node.store.DurableFiles;
import io.stackctl.node.store.StoreException;
import io.stackctl.node.trust.Principal;
import io.stackctl.node.volume.manager.ClientProgress;
import io.stackctl.node.volume.manager.Refusals;
import io.stackctl.plan.LostDirectories;
import io.stackctl.plan.ServiceOperations;
import io.stackctl.wire.proto.BackupRepositorySecrets;
import io.stackctl.wire.proto.BackupSelector;
import io.stackctl.wire.proto.RepositoryRestoreMessage;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A cluster's state and images, downloaded from a repository to a host that belongs to no cluster. */
public final class RepositoryRecovery implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RepositoryRecovery.class);

    private final RepositoryRestoreMessage options;
    private final Path images;
    private final Path staging;
    private final List<String> sources = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private final List<String> lostDirectories = new ArrayList<>();

    /** {@code images}: the directory in which the manager will look for image layers. */
    public RepositoryRecovery(RepositoryRestoreMessage options, Path images) {
        this.options = options;
        this.images = images;
        this.staging = images.toAbsolutePath().resolveSibling("recovery-staging");
    }

    /**
     * Downloads the saved cluster state, and adds to it a pending volume restore for each volume of a node that does
     * not stay in the cluster.
     */
    public BackupFile.Content download() throws StatusException, StoreException, IOException, InterruptedException {
        if (options.getReadOnly() && options.getKeepWorkers()) {
            throw Refusals.refused(
                    "--read-only is for a drill, which must not contact the original workers; omit --keep-workers");
        }
        var passphrase = BackupMessages.passphrase(options.getAccess().getPassword());
        var prepared = OpenRepository.run(
                RepositoryRecovery::requireClientConnected, () -> Restic.prepare(options.getAccess(), true));
        var secrets = BackupRepositorySecrets.newBuilder()
                .setPassphrase(passphrase.text())
                .setForNodes(prepared.forNodes())
                .build();
        var repository = new OpenRepository("", secrets);
        var selector = BackupSelector.newBuilder().setCluster(options.getCluster());
        if (options.hasAt()) {
            selector.setAt(options.getAt());
        }
        var newest = chooseState(selector.build(), repository.snapshots(RepositoryRecovery::requireClientConnected));
        DurableFiles.remove(staging);
        DurableFiles.createPrivateDirectory(staging);
        repository.use(RepositoryRecovery::requireClientConnected, restic -> restic.restore(newest.id(), staging));
        var file = staging.resolve(ClusterArchive.STATE_FILE);
        if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
                || !Files.isDirectory(layers(), LinkOption.NOFOLLOW_LINKS)) {
            throw Refusals.refused(
                    "the cluster backup of " + newest.time() + " is incomplete; select an earlier one with --at");
        }
        var content = BackupFile.read(file, passphrase);
        var state = withRepositories(content.state(), prepared.id(), secrets);
        var volumes = SnapshotSelection.read(
                selector.setCluster(content.label().cluster().value()).build(),
                new BackupAccess(Principal.DAEMON, state),
                RepositoryRecovery::requireClientConnected);
        var history = volumes.snapshots().stream()
                .filter(snapshot -> snapshot.isInHistoryOf(state))
                .toList();
        Predicate<NodeId> isLost =
                id -> state.nodes().get(id).filter(this::keepsNode).isEmpty();
        var plan = RecoveryPlan.of(state, isLost, history, options.getNodes());
        volumes.failures().forEach(failure -> warnings.add(failure + "; newer backups in it are not restored"));
        warnings.addAll(plan.warnings());
        ClusterArchive.incompleteImages(state, layers())
                .forEach(name -> warnings.add("the backup lacks a layer of image " + name + "; push it again"));
        var directories = LostDirectories.of(state, (id, _) -> isLost.test(id), Instant.now());
        if (!options.getReadOnly()) {
            warnings.addAll(directories.warnings());
            lostDirectories.addAll(directories.paths());
        }
        var planned = state.with(plan.changes()).with(directories.changes());
        List<BackupSnapshot> chosen = PlannedRestore.all(planned).stream()
                .flatMap(restore -> restore.snapshotIn(volumes.snapshots()).stream())
                .toList();
        volumes.dateWarning(chosen).ifPresent(warnings::add);
        for (var restore : PlannedRestore.all(planned)) {
            restore.snapshotIn(volumes.snapshots())
                    .ifPresent(snapshot -> sources.add(
                            restore.volume() + " from " + RestoreText.source(state, snapshot, Instant.now())));
        }
        return new BackupFile.Content(content.label(), options.getReadOnly() ? withServicesStopped(planned) : planned);
    }

    /** The host directories for which {@link #download} has stopped services. */
    public List<String> lostDirectories() {
        return List.copyOf(lostDirectories);
    }

    /** A drill has production's secrets, so it must run nothing, not even a pre-deploy command, until a user starts it. */
    private static ClusterState withServicesStopped(ClusterState state) {
        var now = Instant.now();
        return state.with(state.services()
                .values()
                .<Change>map(service -> new Change.PutService(ServiceOperations.stopped(service, now)))
                .toList());
    }

    private BackupSnapshot chooseState(BackupSelector selector, List<BackupSnapshot> all) throws StatusException {
        var states = SnapshotSelection.filter(selector, all).stream()
                .filter(snapshot -> snapshot.kind() == Kind.CLUSTER)
                .toList();
        if (states.isEmpty()) {
            throw Replies.notFound("no matching backup was found");
        }
        try {
            var chosen = SnapshotChoice.forRecovery(states, all);
            SnapshotChoice.requireComparableLines(chosen, states, all, Instant.now());
            SnapshotDates.warning(List.of(chosen), all, Instant.now()).ifPresent(warnings::add);
            if (!options.getReadOnly()) {
                SnapshotChoice.requireEstablishedLine(chosen, states, all);
            }
            var others = states.stream()
                    .filter(other -> !other.origin().equals(chosen.origin()))
                    .toList();
            if (!others.isEmpty()) {
                warnings.add(RestoreText.lineChoice(chosen, others.getLast()));
            }
            return chosen;
        } catch (RestoreRefusal refusal) {
            throw Refusals.refused(String.valueOf(refusal.getMessage()));
        }
    }

    /** Describes the backup of each volume copy that will be restored. */
    public List<String> sources() {
        return List.copyOf(sources);
    }

    /**
     * Updates the saved state's entry for the repository, whose location or credentials may have changed since the
     * backup. A recovery drill ({@code --read-only}) also makes all repositories read-only and removes the webhooks.
     */
    private ClusterState withRepositories(ClusterState saved, String id, BackupRepositorySecrets secrets) {
        var existing = saved.backupRepositories()
                .values()
                .filter(repository -> repository.id().equals(id))
                .findFirst();
        var name = existing.map(BackupRepository::name).orElse("recovered");
        var state = saved.with(new Change.PutBackupRepository(new OpenRepository(name, secrets)
                .toEncryptedRecord(
                        saved,
                        id,
                        existing.map(BackupRepository::mode).orElse(BackupRepository.Mode.READ_ONLY),
                        existing.flatMap(BackupRepository::defaultPolicy))));
        return options.getReadOnly()
                ? state.with(Stream.<Change>concat(
                                state.backupRepositories()
                                        .values()
                                        .map(repository -> new Change.PutBackupRepository(
                                                repository.with(BackupRepository.Mode.READ_ONLY))),
                                state.webhooks().keys().map(Change.RemoveWebhook::new))
                        .toList())
                : state;
    }

    private static void requireClientConnected() throws StatusException {
        if (Context.current().isCancelled()) {
            throw ClientProgress.disconnected();
        }
    }

    /** Whether the node stays in the cluster, with its volumes. */
    public boolean keepsNode(Node node) {
        return options.getKeepWorkers() && node.role() == Node.Role.WORKER;
    }

    public List<String> warnings() {
        return List.copyOf(warnings);
    }

    private Path layers() {
        return staging.resolve(String.valueOf(images.getFileName()));
    }

    public void installImages(ClusterState state) throws IOException {
        DurableFiles.createPrivateDirectory(images);
        for (var blob : ClusterArchive.blobs(state)) {
            var file = layers().resolve(blob.digest());
            if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
                try (var channel = FileChannel.open(file)) {
                    channel.force(true);
                }
                Files.move(file, images.resolve(blob.digest()));
            }
        }
        DurableFiles.syncDirectory(images);
    }

    @Override
    public void close() {
        try {
            DurableFiles.remove(staging);
        } catch (IOException failure) {
            LOG.warn("cannot remove {}: {}", staging, failure.getMessage());
        }
    }
}
