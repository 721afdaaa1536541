package io.stackctl.plan;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackId;
import io.stackctl.release.ReservedSpecs;
import io.stackctl.spec.ContentVersion;
import io.stackctl.spec.ServiceSpec;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the services that keep a network, secret or config from being removed or recreated. */
final class ObjectUsage {
    private final ClusterState state;
    private final Predicate<Service> includesService;
    private final Predicate<Stack> includesStack;

    private ObjectUsage(ClusterState state, Predicate<Service> includesService, Predicate<Stack> includesStack) {
        this.state = state;
        this.includesService = includesService;
        this.includesStack = includesStack;
    }

    static ObjectUsage of(ClusterState state) {
        return new ObjectUsage(state, _ -> true, _ -> true);
    }

    /**
     * Excludes the services that are about to be removed, and the specs that the given stack's unfinished release has
     * reserved.
     */
    ObjectUsage except(Predicate<Service> leaving, StackId stack) {
        return new ObjectUsage(state, leaving.negate(), other -> !other.id().equals(stack));
    }

    /**
     * Returns the names of the services that use the network. A service that is being removed does not count, because a
     * removed network is not deleted until its last task has ended.
     */
    List<String> ofNetwork(String name) {
        return names(
                service -> !service.removing(),
                spec -> spec.networks().stream()
                        .anyMatch(attachment -> attachment.network().equals(name)));
    }

    /**
     * Returns the names of the services that use the secret or config. An empty {@code version} matches any version.
     */
    List<String> ofSecretOrConfig(ObjectKind kind, String name, Optional<ContentVersion> version) {
        return names(
                _ -> true,
                spec -> ContentRow.references(spec, kind).stream()
                        .anyMatch(file -> file.name().equals(name)
                                && (version.isEmpty() || file.version().equals(version))));
    }

    private List<String> names(Predicate<Service> relevant, Predicate<ServiceSpec> uses) {
        var running = state.services()
                .values()
                .filter(service -> includesService.test(service)
                        && relevant.test(service)
                        && ReservedSpecs.of(state, service).anyMatch(uses))
                .map(Service::name)
                .toList();
        var reserved = ReservedSpecs.reserved(state)
                .filter(claim -> includesStack.test(claim.stack())
                        && uses.test(claim.spec())
                        && !running.contains(claim.spec().name()))
                .map(claim -> claim.spec().name() + " (revision " + claim.revision() + ")");
        return Stream.concat(running.stream(), reserved).toList();
    }
}
