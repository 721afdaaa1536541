package io.stackctl.wire;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ConfigId;
import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.RequestId;
import io.stackctl.cluster.RequestResult;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.SecretId;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.StackId;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.wire.proto.ChangeMessage;
import io.stackctl.wire.proto.ChangesMessage;
import io.stackctl.wire.proto.NoteUseMessage;
import io.stackctl.wire.proto.PutRequestResultMessage;
import io.stackctl.wire.proto.PutSpecMessage;
import io.stackctl.wire.proto.RequestResultMessage;
import java.util.List;

/** Converts state changes, the entries of transactions and snapshots, to and from messages. */
public final class ChangeCodec {
    private ChangeCodec() {}

    /** Serializes changes as one part of a snapshot. */
    public static byte[] toBytes(List<Change> changes) {
        var message = ChangesMessage.newBuilder();
        changes.forEach(change -> message.addChanges(toMessage(change)));
        return message.build().toByteArray();
    }

    public static List<Change> fromBytes(byte[] bytes) throws DecodeException {
        return Decoding.decode(
                Decoding.parse(ChangesMessage.parser(), bytes),
                message -> Decoding.each(message.getChangesList(), ChangeCodec::read));
    }

    public static ChangeMessage toMessage(Change change) {
        var message = ChangeMessage.newBuilder();
        var filled = switch (change) {
            case Change.PutSettings(var settings) -> message.setPutSettings(SettingsCodec.toMessage(settings));
            case Change.PutTrust(var trust) -> message.setPutTrust(TrustCodec.toMessage(trust));
            case Change.PutNode(var node) -> message.setPutNode(NodeCodec.toMessage(node));
            case Change.RemoveNode(var id) -> message.setRemoveNode(id.value());
            case Change.PutStack(var stack) -> message.setPutStack(StackCodec.toMessage(stack));
            case Change.RemoveStack(var id) -> message.setRemoveStack(id.value());
            case Change.PutService(var service) -> message.setPutService(ServiceCodec.toMessage(service));
            case Change.RemoveService(var id) -> message.setRemoveService(id.value());
            case Change.PutSpec(var key, var spec) -> {
                var put = PutSpecMessage.newBuilder()
                        .setKey(KeyCodec.toMessage(key))
                        .setSpec(SpecCodec.toMessage(spec));
                ScopeCodec.toMessage(spec).ifPresent(put::setScope);
                yield message.setPutSpec(put);
            }
            case Change.RemoveSpec(var key) -> message.setRemoveSpec(KeyCodec.toMessage(key));
            case Change.PutFormerVirtualIps(var former) -> message.setPutSpec(FormerVirtualIpsCodec.toMessage(former));
            case Change.RemoveFormerVirtualIps(var service) ->
                message.setRemoveSpec(KeyCodec.toMessage(FormerVirtualIpsCodec.key(service)));
            case Change.PutTask(var task) -> message.setPutTask(TaskCodec.toMessage(task));
            case Change.RemoveTask(var key) -> message.setRemoveTask(KeyCodec.toMessage(key));
            case Change.PutNetwork(var network) -> message.setPutNetwork(NetworkCodec.toMessage(network));
            case Change.RemoveNetwork(var id) -> message.setRemoveNetwork(id.value());
            case Change.PutSecret(var secret) -> message.setPutSecret(ContentCodec.toMessage(secret));
            case Change.RemoveSecret(var id) -> message.setRemoveSecret(id.value());
            case Change.PutConfig(var config) -> message.setPutConfig(ContentCodec.toMessage(config));
            case Change.RemoveConfig(var id) -> message.setRemoveConfig(id.value());
            case Change.PutLogins(var logins) -> message.setPutLogins(ContentCodec.toMessage(logins));
            case Change.RemoveLogins(var service) -> message.setRemoveLogins(service.value());
            case Change.PutRequestResult(var request, var result) ->
                message.setPutRequestResult(PutRequestResultMessage.newBuilder()
                        .setRequest(request.value())
                        .setResult(requestResult(result)));
            case Change.PutQuarantine(var quarantine) ->
                message.setPutQuarantine(QuarantineCodec.toMessage(quarantine));
            case Change.RemoveQuarantine(var workload) ->
                message.setRemoveQuarantine(QuarantineCodec.toMessage(workload));
            case Change.PutVolume(var volume) -> message.setPutVolume(VolumeCodec.toMessage(volume));
            case Change.RemoveVolume(var name) -> message.setRemoveVolume(name);
            case Change.PutImage(var image) -> message.setPutImage(ImageCodec.toMessage(image));
            case Change.RemoveImage(var key) -> message.setRemoveImage(key);
            case Change.PutWebhook(var webhook) -> message.setPutWebhook(WebhookCodec.toMessage(webhook));
            case Change.RemoveWebhook(var name) -> message.setRemoveWebhook(name);
            case Change.PutBackupRepository(var repository) ->
                message.setPutBackupRepository(BackupCodec.toMessage(repository));
            case Change.RemoveBackupRepository(var name) -> message.setRemoveBackupRepository(name);
            case Change.PutBackupStatus(var status) -> message.setPutBackupStatus(BackupCodec.toMessage(status));
            case Change.RemoveBackupStatus(var key) -> message.setRemoveBackupStatus(key);
            case Change.PutReplicaFiles(var files) -> message.setPutReplicaFiles(ReplicaFilesCodec.toMessage(files));
            case Change.RemoveReplicaFiles(var key) -> message.setRemoveReplicaFiles(key);
            case Change.PutDeployRecord(var record) -> message.setPutDeployRecord(DeployRecordCodec.toMessage(record));
            case Change.RemoveDeployRecord(var stack) -> message.setRemoveDeployRecord(stack);
            case Change.PutAcceptedCommand(var command) ->
                message.setPutAcceptedCommand(CommandOrderCodec.toMessage(command));
            case Change.RemoveAcceptedCommand(var key) -> message.setRemoveAcceptedCommand(key);
            case Change.RemoveRequestResults(var through) -> message.setRemoveRequestResults(through.value());
            case Change.NoteUse(var task, var use, var user) ->
                message.setNoteUse(NoteUseMessage.newBuilder()
                        .setTask(KeyCodec.toMessage(task))
                        .setUse(use)
                        .setUser(user));
        };
        return filled.build();
    }

    public static Change fromMessage(ChangeMessage message) throws DecodeException {
        return Decoding.decode(message, ChangeCodec::read);
    }

    static Change read(ChangeMessage message) throws DecodeException {
        return switch (message.getChangeCase()) {
            case PUT_SETTINGS -> new Change.PutSettings(SettingsCodec.read(message.getPutSettings()));
            case PUT_TRUST -> new Change.PutTrust(TrustCodec.read(message.getPutTrust()));
            case PUT_NODE -> new Change.PutNode(NodeCodec.read(message.getPutNode()));
            case REMOVE_NODE -> new Change.RemoveNode(new NodeId(message.getRemoveNode()));
            case PUT_STACK -> new Change.PutStack(StackCodec.read(message.getPutStack()));
            case REMOVE_STACK -> new Change.RemoveStack(new StackId(message.getRemoveStack()));
            case PUT_SERVICE -> new Change.PutService(ServiceCodec.read(message.getPutService()));
            case REMOVE_SERVICE -> new Change.RemoveService(new ServiceId(message.getRemoveService()));
            case PUT_SPEC -> putSpec(message.getPutSpec());
            case REMOVE_SPEC -> removeSpec(KeyCodec.read(message.getRemoveSpec()));
            case PUT_TASK -> new Change.PutTask(TaskCodec.read(message.getPutTask()));
            case REMOVE_TASK -> new Change.RemoveTask(KeyCodec.read(message.getRemoveTask()));
            case PUT_NETWORK -> new Change.PutNetwork(NetworkCodec.read(message.getPutNetwork()));
            case REMOVE_NETWORK -> new Change.RemoveNetwork(new NetworkId(message.getRemoveNetwork()));
            case PUT_SECRET -> new Change.PutSecret(ContentCodec.read(message.getPutSecret()));
            case REMOVE_SECRET -> new Change.RemoveSecret(new SecretId(message.getRemoveSecret()));
            case PUT_CONFIG -> new Change.PutConfig(ContentCodec.read(message.getPutConfig()));
            case REMOVE_CONFIG -> new Change.RemoveConfig(new ConfigId(message.getRemoveConfig()));
            case PUT_LOGINS -> new Change.PutLogins(ContentCodec.read(message.getPutLogins()));
            case REMOVE_LOGINS -> new Change.RemoveLogins(new ServiceId(message.getRemoveLogins()));
            case PUT_REQUEST_RESULT ->
                new Change.PutRequestResult(
                        new RequestId(message.getPutRequestResult().getRequest()),
                        requestResult(message.getPutRequestResult().getResult()));
            case PUT_QUARANTINE -> new Change.PutQuarantine(QuarantineCodec.read(message.getPutQuarantine()));
            case REMOVE_QUARANTINE -> new Change.RemoveQuarantine(QuarantineCodec.read(message.getRemoveQuarantine()));
            case PUT_VOLUME -> new Change.PutVolume(VolumeCodec.read(message.getPutVolume()));
            case REMOVE_VOLUME -> new Change.RemoveVolume(message.getRemoveVolume());
            case PUT_IMAGE -> new Change.PutImage(ImageCodec.read(message.getPutImage()));
            case REMOVE_IMAGE -> new Change.RemoveImage(message.getRemoveImage());
            case PUT_WEBHOOK -> new Change.PutWebhook(WebhookCodec.read(message.getPutWebhook()));
            case REMOVE_WEBHOOK -> new Change.RemoveWebhook(message.getRemoveWebhook());
            case PUT_BACKUP_REPOSITORY ->
                new Change.PutBackupRepository(BackupCodec.read(message.getPutBackupRepository()));
            case REMOVE_BACKUP_REPOSITORY -> new Change.RemoveBackupRepository(message.getRemoveBackupRepository());
            case PUT_BACKUP_STATUS -> new Change.PutBackupStatus(BackupCodec.read(message.getPutBackupStatus()));
            case REMOVE_BACKUP_STATUS -> new Change.RemoveBackupStatus(message.getRemoveBackupStatus());
            case PUT_REPLICA_FILES -> new Change.PutReplicaFiles(ReplicaFilesCodec.read(message.getPutReplicaFiles()));
            case REMOVE_REPLICA_FILES -> new Change.RemoveReplicaFiles(message.getRemoveReplicaFiles());
            case PUT_DEPLOY_RECORD -> new Change.PutDeployRecord(DeployRecordCodec.read(message.getPutDeployRecord()));
            case REMOVE_DEPLOY_RECORD -> new Change.RemoveDeployRecord(message.getRemoveDeployRecord());
            case PUT_ACCEPTED_COMMAND ->
                new Change.PutAcceptedCommand(CommandOrderCodec.read(message.getPutAcceptedCommand()));
            case REMOVE_ACCEPTED_COMMAND -> new Change.RemoveAcceptedCommand(message.getRemoveAcceptedCommand());
            case REMOVE_REQUEST_RESULTS ->
                new Change.RemoveRequestResults(new Revision(message.getRemoveRequestResults()));
            case NOTE_USE ->
                new Change.NoteUse(
                        KeyCodec.read(message.getNoteUse().getTask()),
                        message.getNoteUse().getUse(),
                        message.getNoteUse().getUser());
            case CHANGE_NOT_SET -> throw DecodeException.fromNewerVersion("a change of an unknown kind");
        };
    }

    private static Change putSpec(PutSpecMessage message) throws DecodeException {
        SpecKey key = KeyCodec.read(message.getKey());
        ServiceSpec spec = SpecCodec.read(message.getSpec());
        return FormerVirtualIpsCodec.isKey(key)
                ? new Change.PutFormerVirtualIps(FormerVirtualIpsCodec.read(key.service(), spec))
                : new Change.PutSpec(key, ScopeCodec.withScope(spec, message.hasScope(), message.getScope()));
    }

    private static Change removeSpec(SpecKey key) {
        return FormerVirtualIpsCodec.isKey(key)
                ? new Change.RemoveFormerVirtualIps(key.service())
                : new Change.RemoveSpec(key);
    }

    private static RequestResultMessage requestResult(RequestResult result) {
        return RequestResultMessage.newBuilder()
                .setRevision(result.revision().value())
                .setAt(Scalars.toMessage(result.at()))
                .build();
    }

    private static RequestResult requestResult(RequestResultMessage message) throws DecodeException {
        return new RequestResult(new Revision(message.getRevision()), Scalars.fromMessage(message.getAt()));
    }
}
