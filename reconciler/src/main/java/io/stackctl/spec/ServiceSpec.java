package io.stackctl.spec;

import io.stackctl.spec.copy.ServiceSpecCopy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The desired configuration of one service. All defaults are filled in when it is created.
 *
 * @param name unique among the cluster's services, such as {@code demo_web}
 * @param labels the labels of the service, not of its containers
 * @param networks sorted by network name
 * @param ports sorted
 * @param forceUpdate a counter; changing it replaces all tasks
 * @param preDeploy a command that runs once, in a container with the new spec, when a deploy would replace tasks; the
 *     deploy changes nothing until it has succeeded. Empty for none
 * @param schedule when its tasks run; empty to run continuously or, for a job, once
 * @param submitted how an Engine API client wrote the spec; ignored when specs are compared
 * @param repairs for the job of a pre-deploy command, the full names of the failing services that its release updates first
 */
public record ServiceSpec(
        String name,
        SortedMap<String, String> labels,
        ContainerSpec container,
        Mode mode,
        Resources resources,
        Restart restart,
        Rollout update,
        Rollout rollback,
        Placement placement,
        List<NetworkAttachment> networks,
        List<PortSpec> ports,
        EndpointMode endpointMode,
        TaskTimings timings,
        Optional<Dependencies> dependencies,
        long forceUpdate,
        List<String> preDeploy,
        Optional<Schedule> schedule,
        SubmittedForm submitted,
        List<String> repairs) {
    /** Other services of the stack, by short name, that should be up before this one. */
    public record Dependencies(SortedMap<String, Condition> on) {
        public Dependencies {
            on = Immutable.sorted((Map<String, Condition>) on);
        }

        /** The state that a dependency must reach. */
        public enum Condition {
            STARTED,
            HEALTHY,
            COMPLETED
        }
    }

    public ServiceSpec {
        if (name.isEmpty()) {
            throw new IllegalArgumentException("a service must have a name");
        }
        labels = Immutable.sorted((Map<String, String>) labels);
        networks = List.copyOf(networks);
        ports = List.copyOf(ports);
        preDeploy = List.copyOf(preDeploy);
        repairs = List.copyOf(repairs);
    }

    /** Creates a spec without a pre-deploy command or a schedule. */
    public ServiceSpec(
            String name,
            SortedMap<String, String> labels,
            ContainerSpec container,
            Mode mode,
            Resources resources,
            Restart restart,
            Rollout update,
            Rollout rollback,
            Placement placement,
            List<NetworkAttachment> networks,
            List<PortSpec> ports,
            EndpointMode endpointMode,
            TaskTimings timings,
            Optional<Dependencies> dependencies,
            long forceUpdate) {
        this(
                name,
                labels,
                container,
                mode,
                resources,
                restart,
                update,
                rollback,
                placement,
                networks,
                ports,
                endpointMode,
                timings,
                dependencies,
                forceUpdate,
                List.of(),
                Optional.empty(),
                SubmittedForm.NONE,
                List.of());
    }

    /**
     * Whether tasks of the other spec can be kept under this spec, placement aside, because no difference affects their
     * containers. Docker also replaces tasks when the restart policy, an ingress port or the endpoint mode changes.
     * stackctl implements those in the managers and the nodes' load balancers, so they change in place.
     */
    public boolean keepsTasksOf(ServiceSpec other) {
        return replacementCause(other).isEmpty();
    }

    /** The name of the first setting that prevents keeping the other spec's tasks; empty if they can be kept. */
    @SuppressWarnings("ReferenceEquality") // A shortcut: most tasks have the very spec of their service.
    public Optional<String> replacementCause(ServiceSpec other) {
        if (this == other) {
            return Optional.empty();
        }
        for (var setting : TaskSetting.ALL) {
            if (setting.differs(this, other)) {
                return Optional.of(setting.name());
            }
        }
        return Optional.empty();
    }

    /** Returns the form in which specs are compared: without empty values, and sorted where order has no meaning. */
    public ServiceSpec normalized() {
        return ServiceSpecCopy.of(this)
                .container(NormalForm.container(container))
                .resources(NormalForm.resources(resources))
                .networks(NormalForm.networks(networks))
                .ports(NormalForm.ports(ports))
                .placement(NormalForm.placement(placement))
                .build();
    }

    /** The effective update order. A lease forces stop-first, because two tasks of a slot must never overlap. So does data
     * in a plain service's anonymous volume, unless the file lets two versions use it. */
    public Rollout.Order order(Rollout rollout) {
        return rollout.order() == Rollout.Order.STOP_FIRST
                        || timings.lease().isPresent()
                        || !AnonymousVolumes.dataPaths(this).stream()
                                .allMatch(path -> ConcurrentMounts.includes(this, path))
                ? Rollout.Order.STOP_FIRST
                : rollout.order();
    }

    public ServiceSpec withLabels(SortedMap<String, String> others) {
        return ServiceSpecCopy.of(this).labels(others).build();
    }

    public ServiceSpec withRestart(Restart other) {
        return ServiceSpecCopy.of(this).restart(other).build();
    }

    public ServiceSpec withUpdate(Rollout other) {
        return ServiceSpecCopy.of(this).update(other).build();
    }

    public ServiceSpec withRollback(Rollout other) {
        return ServiceSpecCopy.of(this).rollback(other).build();
    }

    /** Returns a copy whose unset rollout settings keep swarm's defaults. */
    public ServiceSpec withSwarmDefaults() {
        return withRollouts(update.withSwarmDefaults(), rollback.withSwarmDefaults());
    }

    /**
     * Returns this spec as it is compared with a newer one. Older clients store swarm's defaults for what a file leaves
     * unset, so leaving such a value unset is no change by itself.
     */
    public ServiceSpec withUnsetOf(ServiceSpec newer) {
        return withRollouts(update.withUnsetOf(newer.update), rollback.withUnsetOf(newer.rollback));
    }

    private ServiceSpec withRollouts(Rollout forward, Rollout back) {
        return forward.equals(update) && back.equals(rollback)
                ? this
                : ServiceSpecCopy.of(this).update(forward).rollback(back).build();
    }

    public ServiceSpec withContainer(ContainerSpec other) {
        return ServiceSpecCopy.of(this).container(other).build();
    }

    public ServiceSpec withMode(Mode other) {
        return ServiceSpecCopy.of(this).mode(other).build();
    }

    public ServiceSpec withPlacement(Placement other) {
        return ServiceSpecCopy.of(this).placement(other).build();
    }

    public ServiceSpec withNetworks(List<NetworkAttachment> others) {
        return ServiceSpecCopy.of(this).networks(others).build();
    }

    public ServiceSpec withPorts(List<PortSpec> others) {
        return ServiceSpecCopy.of(this).ports(others).build();
    }

    public ServiceSpec withForceUpdate(long counter) {
        return ServiceSpecCopy.of(this).forceUpdate(counter).build();
    }

    public ServiceSpec withDependencies(Optional<Dependencies> other) {
        return ServiceSpecCopy.of(this).dependencies(other).build();
    }

    public ServiceSpec withTimings(TaskTimings other) {
        return ServiceSpecCopy.of(this).timings(other).build();
    }

    public ServiceSpec withPreDeploy(List<String> command) {
        return ServiceSpecCopy.of(this).preDeploy(command).build();
    }

    public ServiceSpec withSchedule(Optional<Schedule> other) {
        return ServiceSpecCopy.of(this).schedule(other).build();
    }

    public ServiceSpec withSubmitted(SubmittedForm form) {
        return ServiceSpecCopy.of(this).submitted(form).build();
    }

    public ServiceSpec withRepairs(List<String> services) {
        return ServiceSpecCopy.of(this).repairs(services).build();
    }
}
