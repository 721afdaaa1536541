package io.stackctl.simulation.operator;

import io.stackctl.simulation.engine.Images;
import io.stackctl.simulation.engine.Route;
import io.stackctl.spec.Mode;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.NodeAccess;
import io.stackctl.spec.PortSpec;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.ServiceSpec;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The list "Edits that cannot avoid an outage" of {@code docs/reference/rollouts.md}. Change both together. Renaming a
 * service and the PROXY protocol are left out, because no edit renames and the simulated programs ignore the protocol.
 */
record UnavoidableOutages(ObservedRollout rollout) {
    boolean include(Route route) {
        return rollout.to().mode().equals(new Mode.Replicated(0))
                || !route.isDeclaredBy(rollout.to())
                || movesProgramBehindName(route)
                || releasesHostPort(route)
                || settings().anyMatch(this::stopsAllTogether)
                || admitsFaultyVersion();
    }

    /** The three cases in which a faulty or slow version can cost requests. */
    boolean admitsFaultyVersion() {
        return versions().anyMatch(spec -> {
            String program = Images.behavior(spec);
            boolean faulty = !Images.keepsRunning(program) || hasWrongTarget(spec);
            return Images.crashesLate(program)
                    || (hidesReadiness(spec) && (faulty || Images.listensLate(program)))
                    || (faulty && toleratesFailures(spec.update()));
        });
    }

    private boolean movesProgramBehindName(Route route) {
        return route instanceof Route.ServiceName name
                && versions()
                        .anyMatch(spec -> !Images.ports(Images.behavior(spec)).contains(name.port()));
    }

    /** No baseline has a host port, so an edit that has one also switches the port's mode. */
    private boolean releasesHostPort(Route route) {
        return route instanceof Route.PublishedPort && versions().anyMatch(UnavoidableOutages::hasHostPort);
    }

    private boolean stopsAllTogether(Rollout settings) {
        int replicas = ObservedRollout.running(rollout.before()).size();
        boolean allAtOnce = settings.parallelism() == 0 || settings.parallelism() >= replicas;
        return allAtOnce
                && rollout.keptTasks() < replicas
                && ((settings.order() == Rollout.Order.STOP_FIRST && !startsFirstByDefault())
                        || versions().anyMatch(UnavoidableOutages::needsPlaceOfOldTask));
    }

    /** The rule of "The default order", for a service on which no other depends. */
    boolean startsFirstByDefault() {
        return !rollout.to().ports().isEmpty()
                && versions()
                        .allMatch(spec ->
                                spec.update().orderUnset() && spec.rollback().orderUnset() && !isExclusive(spec));
    }

    private static boolean isExclusive(ServiceSpec spec) {
        NodeAccess access = spec.container().access();
        NodeAccess.Namespaces namespaces = access.namespaces();
        return spec.mode().job()
                || spec.container().mounts().stream()
                        .anyMatch(mount -> mount instanceof MountSpec.NamedPipe
                                || !(mount.readOnly() || mount instanceof MountSpec.Tmpfs))
                || spec.timings().lease().isPresent()
                || hasHostPort(spec)
                || spec.networks().stream()
                        .anyMatch(network -> network.address().isPresent())
                || spec.container().privileges().privileged()
                || !spec.resources().reservation().generic().isEmpty()
                || !Stream.of(access.devices(), access.deviceRules(), access.deviceRequests())
                        .allMatch(List::isEmpty)
                || Stream.of(namespaces.process(), namespaces.ipc(), namespaces.uts())
                        .anyMatch(Optional::isPresent);
    }

    /** A deploy that fails may roll back. */
    private Stream<Rollout> settings() {
        Stream<Rollout> back = versions().map(ServiceSpec::rollback);
        if (rollout.isRollback()) {
            return back;
        }
        Stream<Rollout> forward = Stream.of(rollout.to().update());
        return rollout.converged() ? forward : Stream.concat(forward, back);
    }

    private Stream<ServiceSpec> versions() {
        return Stream.of(rollout.from(), rollout.to());
    }

    private static boolean needsPlaceOfOldTask(ServiceSpec spec) {
        return spec.timings().lease().isPresent()
                || hasHostPort(spec)
                || spec.networks().stream()
                        .anyMatch(network -> network.address().isPresent())
                || spec.resources().reservation().memoryBytes() > 0
                || spec.placement().maxReplicasPerNode() > 0;
    }

    private static boolean hasHostPort(ServiceSpec spec) {
        return spec.ports().stream().anyMatch(port -> port.mode() == PortSpec.PublishMode.HOST);
    }

    private static boolean hidesReadiness(ServiceSpec spec) {
        return spec.ports().stream().noneMatch(port -> port.protocol() == PortSpec.Protocol.TCP)
                || spec.container().access().runtime().isPresent();
    }

    static boolean hasWrongTarget(ServiceSpec spec) {
        List<Integer> targets = spec.ports().stream().map(PortSpec::target).toList();
        return !Images.ports(Images.behavior(spec)).containsAll(targets);
    }

    private static boolean toleratesFailures(Rollout settings) {
        return settings.onFailure() == Rollout.OnFailure.CONTINUE || settings.maxFailureRatio() > 0;
    }
}
