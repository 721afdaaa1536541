package io.stackctl.cluster;

import io.stackctl.spec.ServiceSpec;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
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
 * @param backupRepositories by name
 * @param backupStatuses by {@link BackupStatus#key}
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
        Answers requests,
        Optional<Trust> trust,
        Table<Workload, Quarantine> quarantines,
        Table<String, LocalVolume> volumes,
        Table<String, StoredImage> images,
        Table<String, Webhook> webhooks,
        Table<String, BackupRepository> backupRepositories,
        Table<String, BackupStatus> backupStatuses) {

    public ClusterState {
        networks = networks.indexed(NetworkIndex.NETWORKS);
        secrets = secrets.indexed(ContentIndex.SECRETS);
        configs = configs.indexed(ContentIndex.CONFIGS);
    }

    /** A state without webhooks and backups. */
    public ClusterState(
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
            Answers requests,
            Optional<Trust> trust,
            Table<Workload, Quarantine> quarantines,
            Table<String, LocalVolume> volumes,
            Table<String, StoredImage> images) {
        this(
                revision,
                at,
                settings,
                nodes,
                stacks,
                services,
                specs,
                tasks,
                networks,
                secrets,
                configs,
                logins,
                requests,
                trust,
                quarantines,
                volumes,
                images,
                Table.empty(),
                Table.empty(),
                Table.empty());
    }

    /** A state without quarantines, volumes and images. */
    public ClusterState(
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
            Answers requests,
            Optional<Trust> trust) {
        this(
                revision,
                at,
                settings,
                nodes,
                stacks,
                services,
                specs,
                tasks,
                networks,
                secrets,
                configs,
                logins,
                requests,
                trust,
                Table.empty(),
                Table.empty(),
                Table.empty());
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
            Answers.NONE,
            Optional.empty());

    /**
     * Exceeds the number of revisions that dropped managers can produce while they still lead some nodes, and is less
     * than the jump made by a restore.
     */
    private static final long RECOVERY_REVISION_GAP = 10_000_000;

    /** Applies a transaction. Deterministic and total: every replica gets the same result for any transaction. */
    public Applied apply(Transaction transaction) {
        if (!transaction.basedOn().equals(revision)) {
            return new Applied.Stale(transaction.basedOn(), revision);
        }
        var next = revision.next();
        var state = with(transaction.changes());
        var results = state.requests.with(transaction.answers(), new Answered(next, transaction.at()));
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
        return switch (change) {
            case Change.PutSettings(var value) -> settings(value);
            case Change.PutTrust(var value) -> trust(value);
            case Change.PutNode(var node) -> nodes(nodes.with(node.id(), node));
            case Change.RemoveNode(var id) -> nodes(nodes.without(id));
            case Change.PutStack(var stack) -> stacks(stacks.with(stack.id(), stack));
            case Change.RemoveStack(var id) -> stacks(stacks.without(id));
            case Change.PutService(var service) -> services(services.with(service.id(), service));
            case Change.RemoveService(var id) -> services(services.without(id));
            case Change.PutSpec(var key, var spec) -> specs(specs.with(key, spec));
            case Change.RemoveSpec(var key) -> specs(specs.without(key));
            case Change.PutTask(var task) -> tasks(tasks.with(task));
            case Change.RemoveTask(var key) -> tasks(tasks.without(key));
            case Change.PutNetwork(var network) -> networks(networks.with(network.id(), network));
            case Change.RemoveNetwork(var id) -> networks(networks.without(id));
            case Change.PutSecret(var secret) -> contents(secrets.with(secret.id(), secret), configs);
            case Change.RemoveSecret(var id) -> contents(secrets.without(id), configs);
            case Change.PutConfig(var config) -> contents(secrets, configs.with(config.id(), config));
            case Change.RemoveConfig(var id) -> contents(secrets, configs.without(id));
            case Change.PutLogins(var credentials) -> logins(logins.with(credentials.service(), credentials));
            case Change.RemoveLogins(var id) -> logins(logins.without(id));
            case Change.PutAnswer(var request, var result) ->
                withRevision(revision, at, requests.with(List.of(request), result));
            case Change.RemoveAnswers(var through) -> withRevision(revision, at, requests.after(through));
            case Change.PutQuarantine(var quarantine) ->
                quarantines(quarantines.with(quarantine.workload(), quarantine));
            case Change.RemoveQuarantine(var workload) -> quarantines(quarantines.without(workload));
            case Change.PutVolume(var volume) -> volumes(volumes.with(volume.name(), volume));
            case Change.RemoveVolume(var name) -> volumes(volumes.without(name));
            case Change.PutImage(var image) -> copy(copy -> copy.images = images.with(image.key(), image));
            case Change.RemoveImage(var key) -> copy(copy -> copy.images = images.without(key));
            case Change.PutWebhook(var webhook) -> copy(copy -> copy.webhooks = webhooks.with(webhook.name(), webhook));
            case Change.RemoveWebhook(var name) -> copy(copy -> copy.webhooks = webhooks.without(name));
            case Change.PutBackupRepository(var repository) ->
                copy(copy -> copy.backupRepositories = backupRepositories.with(repository.name(), repository));
            case Change.RemoveBackupRepository(var name) ->
                copy(copy -> copy.backupRepositories = backupRepositories.without(name));
            case Change.PutBackupStatus(var status) ->
                copy(copy -> copy.backupStatuses = backupStatuses.with(status.key(), status));
            case Change.RemoveBackupStatus(var key) -> copy(copy -> copy.backupStatuses = backupStatuses.without(key));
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
                        networks.values().map(Change.PutNetwork::new),
                        secrets.values().map(Change.PutSecret::new),
                        configs.values().map(Change.PutConfig::new),
                        logins.values().map(Change.PutLogins::new),
                        tasks.values().map(Change.PutTask::new),
                        quarantines.values().map(Change.PutQuarantine::new),
                        volumes.values().map(Change.PutVolume::new),
                        images.values().map(Change.PutImage::new),
                        webhooks.values().map(Change.PutWebhook::new),
                        backupRepositories.values().map(Change.PutBackupRepository::new),
                        backupStatuses.values().map(Change.PutBackupStatus::new),
                        requests.keys()
                                .map(key -> new Change.PutAnswer(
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

    private ClusterState withRevision(Revision newRevision, Instant time, Answers results) {
        return copy(copy -> {
            copy.revision = newRevision;
            copy.at = time;
            copy.requests = results;
        });
    }

    private ClusterState settings(ClusterSettings value) {
        return copy(copy -> copy.settings = value);
    }

    private ClusterState nodes(Table<NodeId, Node> table) {
        return copy(copy -> copy.nodes = table);
    }

    private ClusterState stacks(Table<StackId, Stack> table) {
        return copy(copy -> copy.stacks = table);
    }

    private ClusterState services(Table<ServiceId, Service> table) {
        return copy(copy -> copy.services = table);
    }

    private ClusterState specs(Table<SpecKey, ServiceSpec> table) {
        return copy(copy -> copy.specs = table);
    }

    private ClusterState tasks(TaskTable table) {
        return copy(copy -> copy.tasks = table);
    }

    private ClusterState networks(Table<NetworkId, Network> table) {
        return copy(copy -> copy.networks = table);
    }

    private ClusterState contents(
            Table<SecretId, StoredSecret> secretTable, Table<ConfigId, StoredConfig> configTable) {
        return copy(copy -> {
            copy.secrets = secretTable;
            copy.configs = configTable;
        });
    }

    private ClusterState logins(Table<ServiceId, ServiceLogins> table) {
        return copy(copy -> copy.logins = table);
    }

    private ClusterState trust(Trust value) {
        return copy(copy -> copy.trust = Optional.of(value));
    }

    private ClusterState quarantines(Table<Workload, Quarantine> table) {
        return copy(copy -> copy.quarantines = table);
    }

    private ClusterState volumes(Table<String, LocalVolume> table) {
        return copy(copy -> copy.volumes = table);
    }

    private ClusterState copy(Consumer<Copy> change) {
        var copy = new Copy();
        change.accept(copy);
        return copy.build();
    }

    /** A mutable copy of the components, so that each copy method names only what it changes. */
    private final class Copy {
        Revision revision = revision();
        Instant at = at();
        ClusterSettings settings = settings();
        Table<NodeId, Node> nodes = nodes();
        Table<StackId, Stack> stacks = stacks();
        Table<ServiceId, Service> services = services();
        Table<SpecKey, ServiceSpec> specs = specs();
        TaskTable tasks = tasks();
        Table<NetworkId, Network> networks = networks();
        Table<SecretId, StoredSecret> secrets = secrets();
        Table<ConfigId, StoredConfig> configs = configs();
        Table<ServiceId, ServiceLogins> logins = logins();
        Answers requests = requests();
        Optional<Trust> trust = trust();
        Table<Workload, Quarantine> quarantines = quarantines();
        Table<String, LocalVolume> volumes = volumes();
        Table<String, StoredImage> images = images();
        Table<String, Webhook> webhooks = webhooks();
        Table<String, BackupRepository> backupRepositories = backupRepositories();
        Table<String, BackupStatus> backupStatuses = backupStatuses();

        ClusterState build() {
            return new ClusterState(
                    revision,
                    at,
                    settings,
                    nodes,
                    stacks,
                    services,
                    specs,
                    tasks,
                    networks,
                    secrets,
                    configs,
                    logins,
                    requests,
                    trust,
                    quarantines,
                    volumes,
                    images,
                    webhooks,
                    backupRepositories,
                    backupStatuses);
        }
    }
}
