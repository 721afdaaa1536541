package io.stackctl.wire;

import io.stackctl.cluster.BackupRepository;
import io.stackctl.cluster.BackupStatus;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.NodeId;
import io.stackctl.wire.proto.BackupFailureMessage;
import io.stackctl.wire.proto.BackupKindMessage;
import io.stackctl.wire.proto.BackupRepositoryMessage;
import io.stackctl.wire.proto.BackupRepositoryModeMessage;
import io.stackctl.wire.proto.BackupStatusMessage;
import io.stackctl.wire.proto.InstantMessage;
import io.stackctl.wire.proto.VolumeRestoreMessage;
import java.time.Instant;

/** Converts the state of backups to and from messages. */
public final class BackupCodec {
    private BackupCodec() {}

    public static BackupRepositoryMessage toMessage(BackupRepository repository) {
        var message = BackupRepositoryMessage.newBuilder()
                .setName(repository.name())
                .setId(repository.id())
                .setLocation(repository.location())
                .setSealedAccess(Scalars.toMessage(repository.encryptedCredentials()))
                .setMode(toMessage(repository.mode()));
        repository.defaultPolicy().ifPresent(message::setDefaultPolicy);
        return message.build();
    }

    public static BackupRepository read(BackupRepositoryMessage message) throws DecodeException {
        return new BackupRepository(
                message.getName(),
                message.getId(),
                message.getLocation(),
                Scalars.fromMessage(message.getSealedAccess()),
                mode(message.getMode()),
                Decoding.when(message.hasDefaultPolicy(), message.getDefaultPolicy(), text -> text));
    }

    public static BackupStatusMessage toMessage(BackupStatus status) {
        var message = BackupStatusMessage.newBuilder()
                .setRepository(status.repository())
                .setKind(toMessage(status.subject().kind()))
                .setName(status.subject().name())
                .setCopy(status.subject().copy())
                .setStack(status.stack())
                .setSchedule(status.schedule());
        status.due().ifPresent(at -> message.setDue(toMessage(at)));
        status.lastSuccess().ifPresent(at -> message.setLastSuccess(toMessage(at)));
        status.failure()
                .ifPresent(failure -> message.setFailure(BackupFailureMessage.newBuilder()
                        .setAt(toMessage(failure.at()))
                        .setCount(failure.count())
                        .setError(failure.error())));
        return message.build();
    }

    public static BackupStatus read(BackupStatusMessage message) throws DecodeException {
        return new BackupStatus(
                message.getRepository(),
                new BackupStatus.Subject(kind(message.getKind()), message.getName(), message.getCopy()),
                message.getStack(),
                message.getSchedule(),
                Decoding.when(message.hasDue(), message.getDue(), BackupCodec::time),
                Decoding.when(message.hasLastSuccess(), message.getLastSuccess(), BackupCodec::time),
                Decoding.when(
                        message.hasFailure(),
                        message.getFailure(),
                        failure -> new BackupStatus.Failure(
                                time(failure.getAt()), failure.getCount(), failure.getError())));
    }

    static VolumeRestoreMessage toMessage(LocalVolume.Restore restore) {
        var message = VolumeRestoreMessage.newBuilder()
                .setRepository(restore.repository())
                .setSnapshot(restore.snapshot())
                .setDirectory(restore.directory())
                .setCopy(restore.copy())
                .setHostname(restore.hostname())
                .setFrom(restore.from().value())
                .setMinimumNodes(restore.minimumNodes())
                .setError(restore.error());
        restore.to().ifPresent(node -> message.setTo(node.value()));
        return message.build();
    }

    static LocalVolume.Restore restore(VolumeRestoreMessage message) throws DecodeException {
        return new LocalVolume.Restore(
                message.getRepository(),
                message.getSnapshot(),
                message.getDirectory(),
                message.getCopy(),
                message.getHostname(),
                new NodeId(message.getFrom()),
                Decoding.when(message.hasTo(), message.getTo(), NodeId::new),
                message.getMinimumNodes(),
                message.getError());
    }

    public static InstantMessage toMessage(Instant time) {
        return Scalars.toMessage(time);
    }

    public static Instant time(InstantMessage message) throws DecodeException {
        return Decoding.decode(message, at -> Scalars.fromMessage(at));
    }

    public static BackupRepositoryModeMessage toMessage(BackupRepository.Mode mode) {
        return switch (mode) {
            case READ_WRITE -> BackupRepositoryModeMessage.BACKUP_REPOSITORY_MODE_READ_WRITE;
            case APPEND_ONLY -> BackupRepositoryModeMessage.BACKUP_REPOSITORY_MODE_APPEND_ONLY;
            case READ_ONLY -> BackupRepositoryModeMessage.BACKUP_REPOSITORY_MODE_READ_ONLY;
        };
    }

    public static BackupRepository.Mode mode(BackupRepositoryModeMessage mode) throws DecodeException {
        return switch (mode) {
            case BACKUP_REPOSITORY_MODE_READ_WRITE -> BackupRepository.Mode.READ_WRITE;
            case BACKUP_REPOSITORY_MODE_APPEND_ONLY -> BackupRepository.Mode.APPEND_ONLY;
            case BACKUP_REPOSITORY_MODE_READ_ONLY -> BackupRepository.Mode.READ_ONLY;
            case BACKUP_REPOSITORY_MODE_UNSPECIFIED, UNRECOGNIZED ->
                throw DecodeException.fromNewerVersion("a backup repository in an unknown mode");
        };
    }

    public static BackupKindMessage toMessage(BackupStatus.Kind kind) {
        return switch (kind) {
            case VOLUME -> BackupKindMessage.BACKUP_KIND_VOLUME;
            case DUMP -> BackupKindMessage.BACKUP_KIND_DUMP;
            case CLUSTER -> BackupKindMessage.BACKUP_KIND_CLUSTER;
            case CHECK -> BackupKindMessage.BACKUP_KIND_CHECK;
            case PRUNE -> BackupKindMessage.BACKUP_KIND_PRUNE;
        };
    }

    public static BackupStatus.Kind kind(BackupKindMessage kind) throws DecodeException {
        return switch (kind) {
            case BACKUP_KIND_VOLUME -> BackupStatus.Kind.VOLUME;
            case BACKUP_KIND_DUMP -> BackupStatus.Kind.DUMP;
            case BACKUP_KIND_CLUSTER -> BackupStatus.Kind.CLUSTER;
            case BACKUP_KIND_CHECK -> BackupStatus.Kind.CHECK;
            case BACKUP_KIND_PRUNE -> BackupStatus.Kind.PRUNE;
            case BACKUP_KIND_UNSPECIFIED, UNRECOGNIZED ->
                throw DecodeException.fromNewerVersion("an unknown kind of backup");
        };
    }
}
