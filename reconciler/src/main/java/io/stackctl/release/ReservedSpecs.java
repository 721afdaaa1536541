package io.stackctl.release;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.spec.ServiceSpec;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Determines which specs are still needed, and therefore which service names, published ports, networks, secrets and
 * configs are reserved.
 */
public final class ReservedSpecs {
    private ReservedSpecs() {}

    /**
     * A spec that is not currently running, but that an unfinished release may still need to run.
     *
     * @param revision the revision that references the spec
     */
    public record Reservation(Stack stack, long revision, ServiceId service, ServiceSpec spec) {}

    /**
     * The specs that will run once a release's pre-deploy commands have finished, and the specs that a rollback of an
     * unfinished release would restore.
     */
    public static Stream<Reservation> reserved(ClusterState state) {
        return state.stacks()
                .values()
                .flatMap(stack -> Release.of(state, stack).stream())
                .filter(Release::undecided)
                .flatMap(ReservedSpecs::reserved);
    }

    private static Stream<Reservation> reserved(Release release) {
        var waiting = Stream.of(release.revision()).filter(StackRevision::awaitsPreDeploy);
        var fallback = release.rollbackTarget().filter(_ -> release.mustAllowRollback()).stream();
        return Stream.concat(waiting, fallback)
                .flatMap(revision -> revision.services().values().stream()
                        .filter(key -> release.changes(key.service()))
                        .filter(key -> revision.awaitsPreDeploy()
                                || release.service(key.service()).isPresent()
                                || release.displaced(key))
                        .map(key -> new Reservation(
                                release.stack(),
                                revision.number(),
                                key.service(),
                                release.cluster().spec(key))));
    }

    /**
     * The specs that a service needs now: its current spec, the specs of its live tasks and, during a canary, its
     * previous spec. A finished pre-deploy job needs none.
     */
    public static Stream<ServiceSpec> of(ClusterState state, Service service) {
        var keys = new TreeSet<SpecKey>();
        for (var task : state.tasks().of(service.id())) {
            if (task.alive()) {
                keys.add(task.spec());
            }
        }
        if (!service.removing() && !isFinishedJob(service)) {
            keys.add(service.spec());
            service.previous()
                    .filter(_ -> service.canary().isPresent())
                    .ifPresent(version -> keys.add(new SpecKey(service.id(), version)));
        }
        return keys.stream().flatMap(key -> state.specs().get(key).stream());
    }

    public static boolean isFinishedJob(Service service) {
        return service.preDeploy()
                && (Release.succeeded(service) || Release.failure(service).isPresent());
    }
}
