package io.stackctl.node.backup.manager;

import io.grpc.Status;
import io.grpc.StatusException;
import io.stackctl.backup.PlannedRestore;
import io.stackctl.cluster.BackupRepository;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.RequestId;
import io.stackctl.node.backup.restic.Restic;
import io.stackctl.node.control.api.BackupMessages;
import io.stackctl.node.volume.manager.ChangeVolumes;
import io.stackctl.node.volume.manager.Refusals;
import io.stackctl.node.volume.manager.VolumeNodes;
import io.stackctl.spec.backup.BackupPolicy;
import io.stackctl.volume.VolumeOperations.Outcome;
import io.stackctl.volume.VolumeReasons;
import io.stackctl.wire.BackupCodec;
import io.stackctl.wire.DecodeException;
import io.stackctl.wire.Pairs;
import io.stackctl.wire.proto.AddBackupRepositoryRequest;
import io.stackctl.wire.proto.BackupRepositorySecrets;
import io.stackctl.wire.proto.RemoveBackupRepositoryRequest;
import io.stackctl.wire.proto.ResticAccess;
import io.stackctl.wire.proto.UpdateBackupRepositoryRequest;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** Adds, changes and removes backup repositories. */
final class RepositoryCalls {
    private RepositoryCalls() {}

    static void add(AddBackupRepositoryRequest request, VolumeNodes nodes, Operation operation)
            throws StatusException, InterruptedException {
        var name = request.getName();
        BackupRepository.Mode mode;
        try {
            BackupPolicy.checkRepositoryName(name);
            mode = BackupCodec.mode(request.getMode());
        } catch (IllegalArgumentException | DecodeException invalid) {
            throw invalid(String.valueOf(invalid.getMessage()));
        }
        var policy = policy(request.getDefaultPolicy());
        var passphrase = BackupMessages.passphrase(request.getAccess().getPassword());
        if (request.getAccess().getSerializedSize() > BackupLimits.MAX_ACCESS_BYTES) {
            throw invalid("the credentials and the CA certificate exceed " + BackupLimits.MAX_ACCESS_BYTES + " bytes");
        }
        var problem = refusalReason(operation.state(), request, "");
        if (problem.isPresent()) {
            throw Refusals.refused(problem.get());
        }
        boolean replaces = operation.state().backupRepositories().contains(name);
        ResticAccess access = replaces
                ? withKeptSettings(
                        request.getAccess(),
                        OpenRepository.of(operation.state(), name).access())
                : request.getAccess();
        var prepared =
                OpenRepository.run(operation, () -> Restic.prepare(access, mode == BackupRepository.Mode.READ_ONLY));
        new RepositoryReachability(nodes, prepared, operation).check();
        var added = new OpenRepository(
                        name,
                        BackupRepositorySecrets.newBuilder()
                                .setPassphrase(passphrase.text())
                                .setForNodes(prepared.forNodes())
                                .build())
                .toEncryptedRecord(operation.state(), prepared.id(), mode, policy);
        operation.apply(
                "add backup repository " + name,
                state -> refusalReason(state, request, added.id())
                        .<Outcome>map(Outcome.Refused::new)
                        .orElseGet(() -> put(state, added)));
        if (added.location().startsWith("/")) {
            operation.warn("every node must mount the same storage at " + added.location()
                    + ", and that storage must outlive the nodes");
        }
        operation.reportCommitted(
                (prepared.created() ? "Created a new, empty repository at " : "Found an existing repository at ")
                        + added.location());
    }

    /** At the same location, what a replacement does not give keeps its value. Credentials are replaced as a whole. */
    static ResticAccess withKeptSettings(ResticAccess given, ResticAccess old) {
        if (!Restic.withoutCredentials(given.getLocation()).equals(Restic.withoutCredentials(old.getLocation()))) {
            return given;
        }
        var variables = Pairs.fromMessages(given.getEnvironmentList());
        boolean keepsCredentials = variables.keySet().stream().allMatch(RepositoryCalls::isConnectionSetting);
        for (var variable : old.getEnvironmentList()) {
            if (keepsCredentials || isConnectionSetting(variable.getName())) {
                variables.putIfAbsent(variable.getName(), variable.getValue());
            }
        }
        return given.toBuilder()
                .setCaCertificate(
                        given.getCaCertificate().isEmpty() ? old.getCaCertificate() : given.getCaCertificate())
                .clearEnvironment()
                .addAllEnvironment(Pairs.toMessages(variables))
                .build();
    }

    private static boolean isConnectionSetting(String variable) {
        return variable.matches("(?i)(HTTPS?|NO)_PROXY|AWS_DEFAULT_REGION|AZURE_ENDPOINT_SUFFIX");
    }

    private static Optional<String> refusalReason(ClusterState state, AddBackupRepositoryRequest request, String id) {
        var existing = state.backupRepositories().get(request.getName());
        if (existing.isPresent() && !request.getReplace()) {
            return Optional.of("backup repository " + request.getName()
                    + " already exists; to change its location or credentials, add --replace");
        }
        if (existing.filter(old -> !id.isEmpty() && !old.id().equals(id)).isPresent()) {
            return Optional.of("that location does not have the backups of " + request.getName()
                    + "; add it under another name, or remove " + request.getName() + " first");
        }
        if (existing.isEmpty() && state.backupRepositories().size() >= BackupLimits.MAX_REPOSITORIES) {
            return Optional.of("the limit of " + BackupLimits.MAX_REPOSITORIES
                    + " backup repositories has been reached; remove one with `stackctl backup repository rm`");
        }
        return state.backupRepositories()
                .values()
                .filter(other -> other.id().equals(id) && !other.name().equals(request.getName()))
                .findFirst()
                .map(other -> "the cluster already has this repository, as " + other.name());
    }

    /** Replacing a repository's credentials must not silently drop its default schedule or make it read-write. */
    private static Outcome put(ClusterState state, BackupRepository added) {
        return new Outcome.Accepted(List.of(new Change.PutBackupRepository(state.backupRepositories()
                .get(added.name())
                .map(old -> added.withDefaultPolicy(added.defaultPolicy().or(old::defaultPolicy))
                        .with(added.mode() == BackupRepository.Mode.READ_WRITE ? old.mode() : added.mode()))
                .orElse(added))));
    }

    static ChangeVolumes update(UpdateBackupRepositoryRequest request) throws StatusException, DecodeException {
        var mode = request.hasMode()
                ? Optional.of(BackupCodec.mode(request.getMode()))
                : Optional.<BackupRepository.Mode>empty();
        var policy = policy(request.getDefaultPolicy());
        return change(
                request.getRequestId(),
                "update",
                request.getName(),
                (_, old) ->
                        new Outcome.Accepted(List.of(new Change.PutBackupRepository(old.with(mode.orElse(old.mode()))
                                .withDefaultPolicy(request.hasDefaultPolicy() ? policy : old.defaultPolicy())))));
    }

    static ChangeVolumes remove(RemoveBackupRepositoryRequest request) throws StatusException {
        return change(
                request.getRequestId(),
                "remove",
                request.getName(),
                (state, old) -> PlannedRestore.all(state).stream()
                        .filter(planned -> planned.restore().repository().equals(old.name()))
                        .findFirst()
                        .<Outcome>map(planned ->
                                new Outcome.Refused(VolumeReasons.restoreInProgress(planned.volume(), planned.restore())
                                        .text()))
                        .orElseGet(() -> new Outcome.Accepted(Stream.<Change>concat(
                                        Stream.of(new Change.RemoveBackupRepository(old.name())),
                                        state.backupStatuses()
                                                .values()
                                                .filter(status ->
                                                        status.repository().equals(old.name()))
                                                .map(status -> new Change.RemoveBackupStatus(status.key())))
                                .toList())));
    }

    private static ChangeVolumes change(
            String id, String verb, String name, BiFunction<ClusterState, BackupRepository, Outcome> edit)
            throws StatusException {
        try {
            BackupPolicy.checkRepositoryName(name);
        } catch (IllegalArgumentException invalid) {
            throw invalid(String.valueOf(invalid.getMessage()));
        }
        return new ChangeVolumes(
                new RequestId(id),
                verb + " backup repository " + name,
                (state, _) -> state.backupRepositories()
                        .get(name)
                        .map(old -> edit.apply(state, old))
                        .orElseGet(() -> new Outcome.Refused("no such backup repository: " + name)));
    }

    private static Optional<String> policy(String text) throws StatusException {
        try {
            return Optional.of(text)
                    .filter(_ -> !text.isEmpty())
                    .map(BackupPolicy::parse)
                    .map(BackupPolicy::text);
        } catch (IllegalArgumentException invalid) {
            throw invalid("invalid default schedule: " + invalid.getMessage());
        }
    }

    private static StatusException invalid(String message) {
        return Status.INVALID_ARGUMENT.withDescription(message).asException();
    }
}
