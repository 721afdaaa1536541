package io.stackctl.cli.flags;

import io.stackctl.spec.Constraint;
import io.stackctl.spec.EndpointMode;
import io.stackctl.spec.NetworkAttachment;
import io.stackctl.spec.Placement;
import io.stackctl.spec.PortSpec;
import io.stackctl.spec.Resources;
import io.stackctl.spec.Restart;
import io.stackctl.spec.ServiceSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** A mutable service spec that the flags of one command edit in turn. */
final class ServiceDraft {
    private static final Comparator<PortSpec> PORT_ORDER = Comparator.comparingInt(
                    (PortSpec port) -> port.published().orElse(0))
            .thenComparingInt(PortSpec::target)
            .thenComparing(PortSpec::protocol);

    /** The user's environment, for {@code --env NAME}. */
    final Map<String, String> userEnvironment;

    final TreeMap<String, String> labels;
    final ContainerDraft container;
    final ModeDraft mode;
    long limitCpus;
    long limitMemory;
    long limitPids;
    long reservedCpus;
    long reservedMemory;
    final TreeMap<String, Long> genericResources;
    Restart.Condition restartCondition;
    Duration restartDelay;
    int restartAttempts;
    Duration restartWindow;
    final RolloutDraft update;
    final RolloutDraft rollback;
    final List<Constraint> constraints;
    final List<String> preferences;
    int maxReplicasPerNode;
    final TreeMap<String, NetworkAttachment> networks = new TreeMap<>();
    final Set<PortSpec> ports;
    EndpointMode endpointMode;
    long forceUpdate;
    private final ServiceSpec original;

    ServiceDraft(ServiceSpec spec, Map<String, String> userEnvironment) {
        this.userEnvironment = userEnvironment;
        original = spec;
        labels = new TreeMap<>(spec.labels());
        container = new ContainerDraft(spec.container());
        mode = new ModeDraft(spec.mode());
        var limit = spec.resources().limit();
        limitCpus = limit.nanoCpus();
        limitMemory = limit.memoryBytes();
        limitPids = limit.pids();
        var reservation = spec.resources().reservation();
        reservedCpus = reservation.nanoCpus();
        reservedMemory = reservation.memoryBytes();
        genericResources = new TreeMap<>(reservation.generic());
        restartCondition = spec.restart().condition();
        restartDelay = spec.restart().delay();
        restartAttempts = spec.restart().maxAttempts();
        restartWindow = spec.restart().window();
        update = new RolloutDraft(spec.update());
        rollback = new RolloutDraft(spec.rollback());
        constraints = new ArrayList<>(spec.placement().constraints());
        preferences = new ArrayList<>(spec.placement().preferences());
        maxReplicasPerNode = spec.placement().maxReplicasPerNode();
        spec.networks().forEach(network -> networks.put(network.network(), network));
        ports = new LinkedHashSet<>(spec.ports());
        endpointMode = spec.endpointMode();
        forceUpdate = spec.forceUpdate();
    }

    ServiceSpec spec() throws FlagException {

        return new ServiceSpec(
                original.name(),
                labels,
                container.spec(),
                mode.mode(),
                new Resources(
                        new Resources.Limit(limitCpus, limitMemory, limitPids),
                        new Resources.Reservation(reservedCpus, reservedMemory, genericResources)),
                new Restart(restartCondition, restartDelay, restartAttempts, restartWindow),
                update.rollout(),
                rollback.rollout(),
                new Placement(
                        constraints,
                        preferences,
                        maxReplicasPerNode,
                        original.placement().platforms(),
                        original.placement().imagePlatforms()),
                List.copyOf(networks.values()),
                ports.stream().sorted(PORT_ORDER).toList(),
                endpointMode,
                original.timings(),
                original.dependencies(),
                forceUpdate,
                original.preDeploy(),
                original.schedule(),
                original.submitted(),
                original.repairs());
    }
}
