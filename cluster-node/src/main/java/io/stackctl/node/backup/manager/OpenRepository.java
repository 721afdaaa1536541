package io.stackctl.node.backup.manager;

import com.google.protobuf.InvalidProtocolBufferException;
import io.grpc.StatusException;
import io.stackctl.backup.BackupSnapshot;
import io.stackctl.backup.MissingPrecedence;
import io.stackctl.cluster.BackupRepository;
import io.stackctl.cluster.ClusterState;
import io.stackctl.node.backup.restic.Restic;
import io.stackctl.node.control.request.ContentVault;
import io.stackctl.node.control.rpc.Replies;
import io.stackctl.node.store.Passphrase;
import io.stackctl.node.volume.files.SupervisedWork;
import io.stackctl.node.volume.manager.AbortCheck;
import io.stackctl.node.volume.manager.Refusals;
import io.stackctl.wire.proto.BackupRepositorySecrets;
import io.stackctl.wire.proto.ResticAccess;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/** A backup repository with its decrypted secrets. */
final class OpenRepository {
    private final String name;
    private final BackupRepositorySecrets secrets;

    /** Work with this repository that has no result. */
    interface Action {
        void run(Restic restic) throws IOException, InterruptedException;
    }

    OpenRepository(String name, BackupRepositorySecrets secrets) {
        this.name = name;
        this.secrets = secrets;
    }

    static BackupRepository requireRepository(ClusterState state, String name) throws StatusException {
        return state.backupRepositories()
                .get(name)
                .orElseThrow(() -> Replies.notFound("no such backup repository; see `stackctl backup repository ls`"));
    }

    /**
     * Returns {@code name} after checking that the repository exists, or the names of all repositories if {@code name}
     * is empty.
     */
    static List<String> names(ClusterState state, String name) throws StatusException {
        if (state.backupRepositories().isEmpty()) {
            throw Refusals.refused(
                    "the cluster has no backup repository; add one with `stackctl backup repository add`");
        }
        return name.isEmpty()
                ? state.backupRepositories().keys().toList()
                : List.of(requireRepository(state, name).name());
    }

    static OpenRepository of(ClusterState state, String name) throws StatusException {
        try {
            return new OpenRepository(
                    name,
                    BackupRepositorySecrets.parseFrom(vault(state)
                            .open(
                                    encryptionContext(name),
                                    requireRepository(state, name).encryptedCredentials())));
        } catch (InvalidProtocolBufferException impossible) {
            throw new IllegalStateException("cannot decode the secrets of backup repository " + name, impossible);
        }
    }

    BackupRepository toEncryptedRecord(
            ClusterState state, String id, BackupRepository.Mode mode, Optional<String> defaultPolicy) {
        return new BackupRepository(
                name,
                id,
                Restic.withoutCredentials(access().getLocation()),
                vault(state).seal(encryptionContext(name), secrets.toByteArray()),
                mode,
                defaultPolicy);
    }

    private static ContentVault vault(ClusterState state) {
        return new ContentVault(state.settings().contentKey().orElseThrow());
    }

    /** The encryption context. It contains a space, so it cannot collide with the name of a secret. */
    private static String encryptionContext(String name) {
        return "backup repository " + name;
    }

    String name() {
        return name;
    }

    ResticAccess access() {
        return secrets.getForNodes();
    }

    Passphrase passphrase() {
        return new Passphrase(secrets.getPassphrase());
    }

    /** The snapshots that stackctl took and that have all these tags. */
    List<BackupSnapshot> snapshots(AbortCheck guard, String... tags) throws StatusException, InterruptedException {
        var required =
                Stream.concat(Stream.of(BackupSnapshot.MARKER), Stream.of(tags)).toList();
        return MissingPrecedence.inferredIn(run(guard, () -> new Restic(access()).snapshots(required)).stream()
                .flatMap(snapshot -> BackupSnapshot.read(name, snapshot.id(), snapshot.tags()).stream())
                .toList());
    }

    void use(AbortCheck guard, Action action) throws StatusException, InterruptedException {
        var bytes = new AtomicLong();
        AbortCheck reporting = () -> {
            guard.check();
            if (guard instanceof Operation operation) {
                operation.reportCopied(bytes.get(), 0);
            }
        };
        var _ = run(reporting, () -> {
            action.run(new Restic(access()).withProgress(bytes::set));
            return true;
        });
    }

    /**
     * Runs work that blocks on an external program. Polls {@code guard}, and interrupts the work if the guard throws,
     * for example because the client disconnected.
     */
    static <T> T run(AbortCheck guard, SupervisedWork.Work<T> work) throws StatusException, InterruptedException {
        try {
            return SupervisedWork.call(work, () -> {
                try {
                    guard.check();
                } catch (StatusException ended) {
                    throw new IOException(ended);
                }
            });
        } catch (IOException failure) {
            throw failure.getCause() instanceof StatusException ended
                    ? ended
                    : Refusals.refused(String.valueOf(failure.getMessage()));
        }
    }
}
