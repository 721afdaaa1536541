package io.stackctl.cluster;

import java.util.ArrayList;
import java.util.TreeSet;

/** The part of the cluster state that a grant lets its holder list. */
public final class VisibleState {
    private VisibleState() {}

    /**
     * Returns the nodes, the objects of the stacks that the grant applies to, and the other networks that their
     * services use. The result is built from an empty state, so a new kind of object stays hidden until it is added
     * here.
     */
    public static ClusterState of(ClusterState state, Grant grant) {
        if (grant.isAdmin()) {
            return state;
        }
        var visible = new ArrayList<Change>();
        visible.add(new Change.PutSettings(state.settings()));
        state.nodes().values().map(Change.PutNode::new).forEach(visible::add);
        state.stacks()
                .values()
                .filter(stack -> grant.covers(stack.name()))
                .map(Change.PutStack::new)
                .forEach(visible::add);
        var services = new TreeSet<ServiceId>();
        var attached = new TreeSet<String>();
        for (var service : state.services()) {
            if (grant.covers(OwningStack.of(state, service))) {
                services.add(service.id());
                visible.add(new Change.PutService(service));
                state.tasks().of(service.id()).values().map(Change.PutTask::new).forEach(visible::add);
                state.quarantines()
                        .get(Workload.of(service))
                        .map(Change.PutQuarantine::new)
                        .ifPresent(visible::add);
                state.spec(service).networks().forEach(attachment -> attached.add(attachment.network()));
            }
        }
        state.specs().forEach((key, spec) -> {
            if (services.contains(key.service())) {
                visible.add(new Change.PutSpec(key, spec));
            }
        });
        state.networks()
                .values()
                .filter(network -> attached.contains(network.name()) || grant.covers(OwningStack.of(state, network)))
                .map(Change.PutNetwork::new)
                .forEach(visible::add);
        state.secrets()
                .values()
                .filter(secret -> grant.covers(OwningStack.of(state, secret)))
                .map(Change.PutSecret::new)
                .forEach(visible::add);
        state.configs()
                .values()
                .filter(config -> grant.covers(OwningStack.of(state, config)))
                .map(Change.PutConfig::new)
                .forEach(visible::add);
        state.images()
                .values()
                .filter(image -> image.stack().isEmpty() || grant.covers(image.stack()))
                .map(Change.PutImage::new)
                .forEach(visible::add);
        state.backupStatuses()
                .values()
                .filter(status -> !status.subject().name().isEmpty() && grant.covers(status.stack()))
                .map(Change.PutBackupStatus::new)
                .forEach(visible::add);
        return ClusterState.EMPTY.with(visible).restoredAs(state.revision(), state.at());
    }
}
