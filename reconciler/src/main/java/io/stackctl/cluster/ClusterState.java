package io.stackctl.cluster;

import io.stackctl.cluster.copy.ClusterStateCopy;
import io.stackctl.spec.ServiceSpec;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The complete cluster state after one transaction. Immutable; {@link #apply} produces the next state.
 *
 * @param at the time of the last transaction
 * @param logins the registry credentials of each service; kept out of its specs, which are compared and displayed
 * @param trust empty before the first transaction
 * @param quarantines what the leader has quarantined, so that every manager can report it
 * @param volumes where node-local volumes are, by name
 * @param images the images that clients have uploaded, by {@link StoredImage#key}
 * @param webhooks the receivers of notifications, by name
 * @param backupRepositories the backup repositories, by name
 * @param backupStatuses the schedules and last results of backups, by {@link BackupStatus#key}
 * @param acceptedCommands the latest deploys and removals, by {@link AcceptedCommand#key}
 * @param replicaFiles where replicas have written files that no volume record accounts for, by {@link ReplicaFiles#key}
 * @param deployRecords how stacks are deployed, by their names
 */
public record ClusterState(
        Revision revision,
        Instant at,
        ClusterSettings settings,
        Table<NodeId, Node> nodes,
        Table<StackId, Stack> stacks,
        Table<ServiceId, Service> services,
        Table<SpecKey, ServiceSpec> specs,
        TaskTable tasks,
        Table<NetworkId, Network> networks,
        Table<SecretId, StoredSecret> secrets,
        Table<ConfigId, StoredConfig> configs,
        Table<ServiceId, ServiceLogins> logins,
        RequestResults requests,
        Optional<Trust> trust,
        Table<Workload, Quarantine> quarantines,
        Table<String, LocalVolume> volumes,
        Table<String, StoredImage> images,
        Table<String, Webhook> webhooks,
        Table<String, BackupRepository> backupRepositories,
        Table<String, BackupStatus> backupStatuses,
        Table<ServiceId, FormerVirtualIps> formerVirtualIps,
        Table<String, AcceptedCommand> acceptedCommands,
        Table<String, ReplicaFiles> replicaFiles,
        Table<String, DeployRecord> deployRecords) {

    public ClusterState {
        networks = networks.indexed(NetworkIndex.NETWORKS);
        secrets = secrets.indexed(ContentIndex.SECRETS);
        configs = configs.indexed(ContentIndex.CONFIGS);
    }

    public static final ClusterState EMPTY = new ClusterState(
            Revision.ZERO,
            Instant.EPOCH,
            ClusterSettings.INITIAL,
            Table.empty(),
            Table.empty(),
            Table.empty(),
            Table.empty(),
            TaskTable.EMPTY,
            Table.empty(),
            Table.empty(),
            Table.empty(),
            Table.empty(),
            RequestResults.NONE,
            Optional.empty(),
            Table.empty(),
            Table.empty(),
            Table.empty(),
            Table.empty(),
            Table.empty(),
            Table.empty(),
            Table.empty(),
            Table.empty(),
            Table.empty(),
            Table.empty());

    /**
     * The precedence that a state gains for each manager dropped in a recovery from a loss of quorum. It exceeds the
     * number of revisions that dropped managers can produce while some nodes are still connected to them, and is less
     * than the amount by which a restore from backup advances the revision.
     */
    private static final long RECOVERY_REVISION_GAP = 10_000_000;

    /** Applies a transaction. Deterministic and total: every replica gets the same result for any transaction. */
    public Applied apply(Transaction transaction) {
        if (!transaction.basedOn().equals(revision)) {
            return new Applied.Stale(transaction.basedOn(), revision);
        }
        var next = revision.next();
        var state = with(transaction.changes());
        var results = state.requests.with(transaction.answers(), new RequestResult(next, transaction.at()));
        return new Applied.Ok(state.withRevision(next, transaction.at(), results));
    }

    /** Returns this state with the changes applied, at the same revision. Used for drafts and snapshots. */
    public ClusterState with(List<Change> changes) {
        var state = this;
        for (var change : changes) {
            state = state.with(change);
        }
        return state;
    }

    /** Returns this state with one change applied, at the same revision. */
    public ClusterState with(Change change) {
        var copy = ClusterStateCopy.of(this);
        return switch (change) {
            case Change.PutSettings(var value) -> copy.settings(value).build();
            case Change.PutTrust(var value) -> copy.trust(Optional.of(value)).build();
            case Change.PutNode(var node) ->
                copy.nodes(nodes.with(node.id(), node)).build();
            case Change.RemoveNode(var id) -> copy.nodes(nodes.without(id)).build();
            case Change.PutStack(var stack) ->
                copy.stacks(stacks.with(stack.id(), stack)).build();
            case Change.RemoveStack(var id) -> copy.stacks(stacks.without(id)).build();
            case Change.PutService(var service) ->
                copy.services(services.with(service.id(), service)).build();
            case Change.RemoveService(var id) ->
                copy.services(services.without(id)).build();
            case Change.PutSpec(var key, var spec) ->
                copy.specs(specs.with(key, spec)).build();
            case Change.RemoveSpec(var key) -> copy.specs(specs.without(key)).build();
            case Change.PutFormerVirtualIps(var former) ->
                copy.formerVirtualIps(formerVirtualIps.with(former.service(), former))
                        .build();
            case Change.RemoveFormerVirtualIps(var id) ->
                copy.formerVirtualIps(formerVirtualIps.without(id)).build();
            case Change.PutTask(var task) -> copy.tasks(tasks.with(task)).build();
            case Change.RemoveTask(var key) -> copy.tasks(tasks.without(key)).build();
            case Change.PutNetwork(var network) ->
                copy.networks(networks.with(network.id(), network)).build();
            case Change.RemoveNetwork(var id) ->
                copy.networks(networks.without(id)).build();
            case Change.PutSecret(var secret) ->
                copy.secrets(secrets.with(secret.id(), secret)).build();
            case Change.RemoveSecret(var id) ->
                copy.secrets(secrets.without(id)).build();
            case Change.PutConfig(var config) ->
                copy.configs(configs.with(config.id(), config)).build();
            case Change.RemoveConfig(var id) ->
                copy.configs(configs.without(id)).build();
            case Change.PutLogins(var credentials) ->
                copy.logins(logins.with(credentials.service(), credentials)).build();
            case Change.RemoveLogins(var id) -> copy.logins(logins.without(id)).build();
            case Change.PutRequestResult(var request, var result) ->
                copy.requests(requests.with(List.of(request), result)).build();
            case Change.RemoveRequestResults(var through) ->
                copy.requests(requests.after(through)).build();
            case Change.PutQuarantine(var quarantine) ->
                copy.quarantines(quarantines.with(quarantine.workload(), quarantine))
                        .build();
            case Change.RemoveQuarantine(var workload) ->
                copy.quarantines(quarantines.without(workload)).build();
            case Change.PutVolume(var volume) ->
                copy.volumes(volumes.with(volume.name(), volume)).build();
            case Change.RemoveVolume(var name) ->
                copy.volumes(volumes.without(name)).build();
            case Change.PutReplicaFiles(var files) ->
                copy.replicaFiles(replicaFiles.with(files.key(), files)).build();
            case Change.PutDeployRecord(var record) ->
                copy.deployRecords(deployRecords.with(record.stack(), record)).build();
            case Change.RemoveDeployRecord(var stack) ->
                copy.deployRecords(deployRecords.without(stack)).build();
            case Change.RemoveReplicaFiles(var key) ->
                copy.replicaFiles(replicaFiles.without(key)).build();
            case Change.PutImage(var image) ->
                copy.images(images.with(image.key(), image)).build();
            case Change.RemoveImage(var key) -> copy.images(images.without(key)).build();
            case Change.PutWebhook(var webhook) ->
                copy.webhooks(webhooks.with(webhook.name(), webhook)).build();
            case Change.RemoveWebhook(var name) ->
                copy.webhooks(webhooks.without(name)).build();
            case Change.PutBackupRepository(var repository) ->
                copy.backupRepositories(backupRepositories.with(repository.name(), repository))
                        .build();
            case Change.RemoveBackupRepository(var name) ->
                copy.backupRepositories(backupRepositories.without(name)).build();
            case Change.PutBackupStatus(var status) ->
                copy.backupStatuses(backupStatuses.with(status.key(), status)).build();
            case Change.RemoveBackupStatus(var key) ->
                copy.backupStatuses(backupStatuses.without(key)).build();
            case Change.PutAcceptedCommand(var command) ->
                copy.acceptedCommands(acceptedCommands.with(command.key(), command))
                        .build();
            case Change.RemoveAcceptedCommand(var key) ->
                copy.acceptedCommands(acceptedCommands.without(key)).build();
            case Change.NoteUse _ -> this;
        };
    }

    /**
     * Returns the changes that build this state from {@link #EMPTY}. With the revision and time, they form a snapshot.
     */
    public Stream<Change> asChanges() {
        return Stream.of(
                        Stream.of(new Change.PutSettings(settings)),
                        trust.stream().map(Change.PutTrust::new),
                        nodes.values().map(Change.PutNode::new),
                        stacks.values().map(Change.PutStack::new),
                        services.values().map(Change.PutService::new),
                        specs.keys().map(key -> new Change.PutSpec(key, spec(key))),
                        formerVirtualIps.values().map(Change.PutFormerVirtualIps::new),
                        networks.values().map(Change.PutNetwork::new),
                        secrets.values().map(Change.PutSecret::new),
                        configs.values().map(Change.PutConfig::new),
                        logins.values().map(Change.PutLogins::new),
                        tasks.values().map(Change.PutTask::new),
                        quarantines.values().map(Change.PutQuarantine::new),
                        volumes.values().map(Change.PutVolume::new),
                        replicaFiles.values().map(Change.PutReplicaFiles::new),
                        deployRecords.values().map(Change.PutDeployRecord::new),
                        images.values().map(Change.PutImage::new),
                        webhooks.values().map(Change.PutWebhook::new),
                        backupRepositories.values().map(Change.PutBackupRepository::new),
                        backupStatuses.values().map(Change.PutBackupStatus::new),
                        acceptedCommands.values().map(Change.PutAcceptedCommand::new),
                        requests.keys()
                                .map(key -> new Change.PutRequestResult(
                                        key, requests.get(key).orElseThrow())))
                .flatMap(part -> part);
    }

    /**
     * Ranks two states of a cluster: the state with the higher precedence wins. The revision alone is not enough,
     * because a manager that recovers from a loss of quorum may lack the latest revisions, and the managers that it
     * dropped may return and produce more.
     */
    public long precedence() {
        return revision.value() + RECOVERY_REVISION_GAP * settings.droppedManagers();
    }

    /** Returns the spec with the given key. Every spec that a service, task or retained revision refers to exists. */
    public ServiceSpec spec(SpecKey key) {
        return specs.get(key).orElseThrow(() -> new IllegalStateException("no spec " + key));
    }

    /** The spec that tasks of the service should have. */
    public ServiceSpec spec(Service service) {
        return spec(service.spec());
    }

    /** Returns the same content with the given revision and time. Used to rebuild a state from a snapshot's changes. */
    public ClusterState restoredAs(Revision restored, Instant time) {
        return withRevision(restored, time, requests);
    }

    private ClusterState withRevision(Revision newRevision, Instant time, RequestResults results) {
        return ClusterStateCopy.of(this)
                .revision(newRevision)
                .at(time)
                .requests(results)
                .build();
    }
}
