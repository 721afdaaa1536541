package io.stackctl.reconcile;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.ConfigId;
import io.stackctl.cluster.FormerVirtualIps;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.Network;
import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.ReplicaFiles;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.SecretId;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.ServiceLogins;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackId;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskKey;
import io.stackctl.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Tracks the keys that a draft has written. The reconciler never creates nodes, secrets, configs or request results.
 */
final class Edits {
    private final ModifiedKeys<StackId, Stack> stacks =
            new ModifiedKeys<>(Change.PutStack::new, Change.RemoveStack::new);
    private final ModifiedKeys<ServiceId, Service> services =
            new ModifiedKeys<>(Change.PutService::new, Change.RemoveService::new);
    private final ModifiedKeys<NetworkId, Network> networks =
            new ModifiedKeys<>(Change.PutNetwork::new, Change.RemoveNetwork::new);
    private final ModifiedKeys<TaskKey, Task> tasks = new ModifiedKeys<>(Change.PutTask::new, Change.RemoveTask::new);
    private final TreeSet<ServiceId> servicesWithTaskChanges = new TreeSet<>();
    private final ModifiedKeys<SpecKey, ServiceSpec> specs =
            new ModifiedKeys<>(Change.PutSpec::new, Change.RemoveSpec::new);
    private final ModifiedKeys<ServiceId, FormerVirtualIps> formerVirtualIps = new ModifiedKeys<>(
            (_, former) -> new Change.PutFormerVirtualIps(former), Change.RemoveFormerVirtualIps::new);
    private final TreeSet<SecretId> secrets = new TreeSet<>();
    private final TreeSet<ConfigId> configs = new TreeSet<>();
    private final ModifiedKeys<ServiceId, ServiceLogins> logins =
            new ModifiedKeys<>(Change.PutLogins::new, Change.RemoveLogins::new);
    private final ModifiedKeys<String, LocalVolume> volumes =
            new ModifiedKeys<>(Change.PutVolume::new, Change.RemoveVolume::new);
    private final ModifiedKeys<String, ReplicaFiles> replicaFiles =
            new ModifiedKeys<>(Change.PutReplicaFiles::new, Change.RemoveReplicaFiles::new);
    private Optional<Revision> resultsRevision = Optional.empty();
    private boolean settings;

    /** The maximum number of changes that these edits produce. */
    int size() {
        return stacks.size()
                + services.size()
                + networks.size()
                + tasks.size()
                + specs.size()
                + formerVirtualIps.size()
                + secrets.size()
                + configs.size()
                + logins.size()
                + volumes.size()
                + replicaFiles.size()
                + (resultsRevision.isPresent() ? 1 : 0)
                + (settings ? 1 : 0);
    }

    /** Whether the service or one of its tasks was written. */
    boolean touched(ServiceId service) {
        return services.has(service) || servicesWithTaskChanges.contains(service);
    }

    void touch(Change change) {
        switch (change) {
            case Change.PutSettings _ -> settings = true;
            case Change.PutStack(var stack) -> stacks.add(stack.id());
            case Change.RemoveStack(var id) -> stacks.add(id);
            case Change.PutService(var service) -> services.add(service.id());
            case Change.RemoveService(var id) -> services.add(id);
            case Change.PutNetwork(var network) -> networks.add(network.id());
            case Change.RemoveNetwork(var id) -> networks.add(id);
            case Change.PutTask(var task) -> touch(task.key());
            case Change.RemoveTask(var key) -> touch(key);
            case Change.PutSpec(var key, var _) -> specs.add(key);
            case Change.RemoveSpec(var key) -> specs.add(key);
            case Change.PutFormerVirtualIps(var former) -> formerVirtualIps.add(former.service());
            case Change.RemoveFormerVirtualIps(var id) -> formerVirtualIps.add(id);
            case Change.RemoveSecret(var id) -> secrets.add(id);
            case Change.RemoveConfig(var id) -> configs.add(id);
            case Change.PutLogins(var credentials) -> logins.add(credentials.service());
            case Change.RemoveLogins(var service) -> logins.add(service);
            case Change.PutVolume(var volume) -> volumes.add(volume.name());
            case Change.RemoveVolume(var name) -> volumes.add(name);
            case Change.PutReplicaFiles(var files) -> replicaFiles.add(files.key());
            case Change.RemoveReplicaFiles(var key) -> replicaFiles.add(key);
            case Change.RemoveRequestResults(var through) -> resultsRevision = Optional.of(through);
            case Change.PutTrust _,
                    Change.PutNode _,
                    Change.RemoveNode _,
                    Change.PutSecret _,
                    Change.PutConfig _,
                    Change.PutRequestResult _,
                    Change.PutQuarantine _,
                    Change.RemoveQuarantine _,
                    Change.PutImage _,
                    Change.RemoveImage _,
                    Change.PutWebhook _,
                    Change.RemoveWebhook _,
                    Change.PutBackupRepository _,
                    Change.RemoveBackupRepository _,
                    Change.PutBackupStatus _,
                    Change.RemoveBackupStatus _,
                    Change.PutDeployRecord _,
                    Change.RemoveDeployRecord _,
                    Change.PutAcceptedCommand _,
                    Change.RemoveAcceptedCommand _,
                    Change.NoteUse _ ->
                throw new IllegalArgumentException("the reconciler must not make this change: " + change);
        }
    }

    private void touch(TaskKey task) {
        tasks.add(task);
        servicesWithTaskChanges.add(task.service());
    }

    /** Returns the changes between the two states, limited to the written keys. */
    List<Change> between(ClusterState before, ClusterState after) {
        var changes = new ArrayList<Change>(size());
        if (settings && !before.settings().equals(after.settings())) {
            changes.add(new Change.PutSettings(after.settings()));
        }
        stacks.collect(before.stacks(), after.stacks(), changes);
        services.collect(before.services(), after.services(), changes);
        networks.collect(before.networks(), after.networks(), changes);
        tasks.collect(before.tasks()::get, after.tasks()::get, changes);
        specs.collect(before.specs(), after.specs(), changes);
        formerVirtualIps.collect(before.formerVirtualIps(), after.formerVirtualIps(), changes);
        secrets.forEach(id -> changes.add(new Change.RemoveSecret(id)));
        configs.forEach(id -> changes.add(new Change.RemoveConfig(id)));
        logins.collect(before.logins(), after.logins(), changes);
        volumes.collect(before.volumes(), after.volumes(), changes);
        replicaFiles.collect(before.replicaFiles(), after.replicaFiles(), changes);
        resultsRevision.ifPresent(through -> changes.add(new Change.RemoveRequestResults(through)));
        return changes;
    }
}
