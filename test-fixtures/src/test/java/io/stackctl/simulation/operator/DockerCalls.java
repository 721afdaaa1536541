package io.stackctl.simulation.operator;

import io.stackctl.cluster.Bytes;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StoredConfig;
import io.stackctl.cluster.StoredSecret;
import io.stackctl.node.control.loop.Request;
import io.stackctl.node.control.request.ContentRequests;
import io.stackctl.node.control.request.Lookup;
import io.stackctl.node.control.request.NetworkRequests;
import io.stackctl.node.control.request.PartOfStack;
import io.stackctl.node.control.request.ServiceRequests;
import io.stackctl.plan.Consent;
import io.stackctl.plan.ObjectKind;
import io.stackctl.simulation.engine.World;
import io.stackctl.simulation.invariant.Violation;
import io.stackctl.spec.Namespace;
import io.stackctl.view.StackPhase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The requests that {@code docker stack} commands become: one for each object, found by its stack label. */
final class DockerCalls {
    private final World world;
    private final Handlers handlers;

    DockerCalls(World world, Handlers handlers) {
        this.world = world;
        this.handlers = handlers;
    }

    /** Stops at the first refusal, as Docker's CLI does; returns the names of the services that it sent. */
    List<String> deploy(StackFile file, boolean prune) {
        var stack = file.stack();
        var sent = new ArrayList<String>();
        if (prune) {
            labeled(stack).stream()
                    .filter(service -> !file.byFullName().containsKey(service.name()))
                    .forEach(this::remove);
        }
        if (Lookup.network(world.leader.withPendingRequests(), file.network().name())
                        .isEmpty()
                && !part(new NetworkRequests.Create(handlers.id(), file.network(), Consent.NONE), stack)) {
            return sent;
        }
        var content = Bytes.of(new byte[] {1});
        if (file.hasSecret()
                && Lookup.secret(world.leader.withPendingRequests(), file.secret())
                        .isEmpty()
                && !part(
                        new ContentRequests.Create(
                                handlers.id(),
                                ObjectKind.SECRET,
                                file.secret(),
                                file.labels(),
                                content,
                                Optional.empty(),
                                Optional.empty()),
                        stack)) {
            return sent;
        }
        for (var withExtensions : file.spec().services()) {
            var spec = withExtensions.withPreDeploy(List.of());
            var request = Lookup.serviceByName(world.leader.withPendingRequests(), spec.name())
                    .<Request<ServiceRequests.Result>>map(live -> handlers.stackUpdate(live, spec, file.stack()))
                    .orElseGet(() -> handlers.create(spec, true));
            if (!part(request, stack)) {
                break;
            }
            sent.add(spec.name());
        }
        return sent;
    }

    private boolean part(Request<?> request, String stack) {
        return handlers.query(new PartOfStack<>(request, stack, false)).isPresent();
    }

    boolean remove(Service service) {
        var state = world.leader.withPendingRequests();
        var request =
                new ServiceRequests.Remove(handlers.id(), List.of(service.id().value()));
        return handlers.remove(service.stack()
                .flatMap(state.stacks()::get)
                .map(Stack::name)
                .or(() -> Optional.ofNullable(state.spec(service).labels().get(Namespace.LABEL)))
                .<Request<List<ContentRequests.Removal>>>map(stack -> new PartOfStack<>(request, stack, true))
                .orElse(request));
    }

    /** Every call must succeed. The API reports success for an object that is already being removed with its stack. */
    void removeStack(String stack) {
        for (var service : labeled(stack)) {
            Violation.unless(
                    Lookup.service(
                                            world.leader.withPendingRequests(),
                                            service.id().value())
                                    .isEmpty()
                            || remove(service),
                    "docker stack rm fails: %s",
                    handlers.refusal());
        }
        // The API waits for the tasks of removed services before it removes a secret.
        for (int i = 0;
                i < 100 && !(ownSecrets(stack).isEmpty() && ownConfigs(stack).isEmpty()) && hasServices(stack);
                i++) {
            world.settle(Duration.ofSeconds(1));
        }
        for (var secret : ownSecrets(stack)) {
            var request = new ContentRequests.Remove(
                    handlers.id(), ObjectKind.SECRET, List.of(secret.id().value()), true);
            Violation.unless(
                    !ownSecrets(stack).contains(secret) || handlers.remove(request),
                    "docker stack rm fails: %s",
                    handlers.refusal());
        }
        for (var config : ownConfigs(stack)) {
            var request = new ContentRequests.Remove(
                    handlers.id(), ObjectKind.CONFIG, List.of(config.id().value()), true);
            Violation.unless(
                    !ownConfigs(stack).contains(config) || handlers.remove(request),
                    "docker stack rm fails: %s",
                    handlers.refusal());
        }
        Lookup.network(world.leader.withPendingRequests(), stack + "_default").ifPresent(network -> {
            var request = new NetworkRequests.Remove(
                    handlers.id(), List.of(network.id().value()), true);
            Violation.unless(handlers.remove(request), "docker stack rm fails: %s", handlers.refusal());
        });
    }

    private boolean hasServices(String stack) {
        return world.leader
                .withPendingRequests()
                .services()
                .values()
                .anyMatch(service -> ScopedClient.isOfAdminStack(service.name(), stack));
    }

    private List<StoredSecret> ownSecrets(String stack) {
        var state = world.leader.withPendingRequests();
        var owner = StackPhase.find(state, stack, false).map(Stack::id);
        return state.secrets()
                .values()
                .filter(secret -> owner.isPresent() && secret.stack().equals(owner))
                .toList();
    }

    private List<StoredConfig> ownConfigs(String stack) {
        var state = world.leader.withPendingRequests();
        var owner = StackPhase.find(state, stack, false).map(Stack::id);
        return state.configs()
                .values()
                .filter(config -> owner.isPresent() && config.stack().equals(owner))
                .toList();
    }

    private List<Service> labeled(String stack) {
        var state = world.leader.withPendingRequests();
        return state.services()
                .values()
                .filter(service -> !service.removing()
                        && stack.equals(state.spec(service).labels().get(Namespace.LABEL)))
                .sorted(Comparator.comparing(Service::name))
                .toList();
    }
}
