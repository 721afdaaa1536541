package io.stackctl.cluster;

import io.stackctl.spec.ServiceSpec;

/**
 * One entry of a transaction: it stores or removes a whole object. Every write to the cluster state is one of these
 * cases.
 */
public sealed interface Change {
    record PutSettings(ClusterSettings settings) implements Change {}

    record PutTrust(Trust trust) implements Change {}

    record PutNode(Node node) implements Change {}

    record RemoveNode(NodeId id) implements Change {}

    record PutStack(Stack stack) implements Change {}

    record RemoveStack(StackId id) implements Change {}

    record PutService(Service service) implements Change {}

    record RemoveService(ServiceId id) implements Change {}

    record PutSpec(SpecKey key, ServiceSpec spec) implements Change {}

    record RemoveSpec(SpecKey key) implements Change {}

    record PutTask(Task task) implements Change {}

    record RemoveTask(TaskKey key) implements Change {}

    record PutNetwork(Network network) implements Change {}

    record RemoveNetwork(NetworkId id) implements Change {}

    record PutSecret(StoredSecret secret) implements Change {}

    record RemoveSecret(SecretId id) implements Change {}

    record PutConfig(StoredConfig config) implements Change {}

    record RemoveConfig(ConfigId id) implements Change {}

    record PutLogins(ServiceLogins logins) implements Change {}

    record RemoveLogins(ServiceId service) implements Change {}

    record PutQuarantine(Quarantine quarantine) implements Change {}

    record RemoveQuarantine(Workload workload) implements Change {}

    record PutImage(StoredImage image) implements Change {}

    record RemoveImage(String key) implements Change {}

    record PutWebhook(Webhook webhook) implements Change {}

    record RemoveWebhook(String name) implements Change {}

    record PutBackupRepository(BackupRepository repository) implements Change {}

    record RemoveBackupRepository(String name) implements Change {}

    record PutBackupStatus(BackupStatus status) implements Change {}

    record RemoveBackupStatus(String key) implements Change {}

    record PutAcceptedCommand(AcceptedCommand command) implements Change {}

    record RemoveAcceptedCommand(String key) implements Change {}

    record PutVolume(LocalVolume volume) implements Change {}

    record RemoveVolume(String name) implements Change {}

    record PutReplicaFiles(ReplicaFiles files) implements Change {}

    record RemoveReplicaFiles(String key) implements Change {}

    record PutDeployRecord(DeployRecord record) implements Change {}

    record RemoveDeployRecord(String stack) implements Change {}

    record PutFormerVirtualIps(FormerVirtualIps former) implements Change {}

    record RemoveFormerVirtualIps(ServiceId service) implements Change {}

    record PutRequestResult(RequestId request, RequestResult result) implements Change {}

    /** Removes the request results recorded up to and including a revision. */
    record RemoveRequestResults(Revision through) implements Change {}

    /**
     * Changes no state. It produces an event that records who accessed a task's container and how, for example {@code
     * exec}.
     */
    record NoteUse(TaskKey task, String use, String user) implements Change {}
}
