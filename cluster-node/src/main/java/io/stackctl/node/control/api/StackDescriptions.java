package io.stackctl.node.control.api;

import io.grpc.StatusException;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Network;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackId;
import io.stackctl.cluster.StackRevision;
import io.stackctl.node.control.rpc.Replies;
import io.stackctl.spec.ConfigSpec;
import io.stackctl.spec.FileReference;
import io.stackctl.spec.NetworkSpec;
import io.stackctl.spec.SecretSpec;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StackSpec;
import io.stackctl.view.StackPhase;
import io.stackctl.wire.SpecCodec;
import io.stackctl.wire.proto.DescribeRevisionRequest;
import io.stackctl.wire.proto.DescribeStackRequest;
import io.stackctl.wire.proto.StackSpecMessage;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Describes the current state or an earlier revision of a stack as a deployable spec. */
final class StackDescriptions {
    private final ClusterState state;
    private final Stack stack;
    private final List<ServiceSpec> services;

    private final Optional<StackRevision> secretsAndConfigsRevision;

    /**
     * Creates the description.
     *
     * @param secretsAndConfigsRevision the revision to take secrets and configs from
     */
    private StackDescriptions(
            ClusterState state,
            Stack stack,
            List<ServiceSpec> services,
            Optional<StackRevision> secretsAndConfigsRevision) {
        this.state = state;
        this.stack = stack;
        this.services = services;
        this.secretsAndConfigsRevision = secretsAndConfigsRevision;
    }

    static StackSpecMessage reply(ClusterState state, DescribeStackRequest message) throws StatusException {
        return of(state, message.getName())
                .map(SpecCodec::toMessage)
                .orElseThrow(() -> Replies.notFound("nothing found in stack: " + message.getName()));
    }

    static StackSpecMessage reply(ClusterState state, DescribeRevisionRequest message) throws StatusException {
        return of(state, message.getName(), message.getRevision())
                .map(SpecCodec::toMessage)
                .orElseThrow(() ->
                        Replies.notFound("stack " + message.getName() + " has no revision " + message.getRevision()));
    }

    /** Returns empty if the stack does not exist. */
    private static Optional<StackSpec> of(ClusterState state, String name) {
        return StackPhase.find(state, name, false).map(stack -> {
            var services = StackPhase.services(state, stack).stream()
                    .filter(service -> !service.removing() && !service.preDeploy())
                    .map(state::spec)
                    .toList();
            return new StackDescriptions(state, stack, services, stack.current()).spec();
        });
    }

    /**
     * Describes the stack as deployed in a revision, or returns empty if that revision is no longer kept. Uses the
     * current networks, because networks never change.
     */
    private static Optional<StackSpec> of(ClusterState state, String name, long revision) {
        return StackPhase.find(state, name, false)
                .flatMap(stack -> stack.revisions().stream()
                        .filter(stored -> stored.number() == revision)
                        .findFirst()
                        .map(stored -> new StackDescriptions(state, stack, services(state, stored), Optional.of(stored))
                                .spec()));
    }

    private static List<ServiceSpec> services(ClusterState state, StackRevision revision) {
        return revision.services().values().stream()
                .flatMap(key -> state.specs().get(key).stream())
                .toList();
    }

    private StackSpec spec() {
        var networks = networks();
        var secrets = secrets();
        var configs = configs();
        return new StackSpec(
                stack.name(),
                services,
                networks,
                secrets,
                configs,
                externalNames(
                        services.stream()
                                .flatMap(service -> service.networks().stream())
                                .map(attachment -> attachment.network()),
                        networks.stream().map(NetworkSpec::name).toList()),
                externalNames(
                        referencedNames(service -> service.container().secrets()),
                        secrets.stream().map(SecretSpec::name).toList()),
                externalNames(
                        referencedNames(service -> service.container().configs()),
                        configs.stream().map(ConfigSpec::name).toList()));
    }

    private Stream<String> referencedNames(Function<ServiceSpec, List<FileReference>> references) {
        return services.stream()
                .flatMap(service -> references.apply(service).stream())
                .map(FileReference::name);
    }

    /** Returns the names that the stack uses but does not own. */
    private static List<String> externalNames(Stream<String> used, List<String> owned) {
        return used.filter(name -> !owned.contains(name)).distinct().sorted().toList();
    }

    private boolean isOwned(Optional<StackId> owner) {
        return owner.equals(Optional.of(stack.id()));
    }

    private List<NetworkSpec> networks() {
        return state.networks()
                .values()
                .filter(network -> isOwned(network.stack()) && !network.removing())
                .map(Network::spec)
                .sorted(Comparator.comparing(NetworkSpec::name))
                .toList();
    }

    private List<SecretSpec> secrets() {
        return secretsAndConfigsRevision.stream()
                .flatMap(revision -> revision.secrets().stream())
                .flatMap(id -> state.secrets().get(id).stream())
                .map(secret ->
                        new SecretSpec(secret.name(), secret.labels(), Optional.of(secret.version()), Optional.empty()))
                .sorted(Comparator.comparing(SecretSpec::name))
                .toList();
    }

    private List<ConfigSpec> configs() {
        return secretsAndConfigsRevision.stream()
                .flatMap(revision -> revision.configs().stream())
                .flatMap(id -> state.configs().get(id).stream())
                .map(config ->
                        new ConfigSpec(config.name(), config.labels(), Optional.of(config.version()), Optional.empty()))
                .sorted(Comparator.comparing(ConfigSpec::name))
                .toList();
    }
}
