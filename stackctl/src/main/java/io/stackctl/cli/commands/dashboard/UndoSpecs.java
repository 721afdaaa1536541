package io.stackctl.cli.commands.dashboard;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.Responses;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.report.ServiceState;
import io.stackctl.spec.ServiceSpec;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Fetches the specs that {@link UndoScope} compares: each service's previous one, and the one of its stack's current revision. No task
 * may have them, because scaling or a change of ports replaces none. They are cached until the service changes,
 * because a version number can be used again after that.
 */
final class UndoSpecs {
    private final ClusterClient client;
    private final Map<SpecKey, ServiceSpec> known = new HashMap<>();
    private Map<ServiceId, Instant> updateTimes = Map.of();

    UndoSpecs(ClusterClient client) {
        this.client = client;
    }

    /** Returns the listing with those specs added, as far as the manager has them. */
    Responses.Tasks addTo(Responses.Tasks listed, List<Stack> stacks) throws ClusterException, InterruptedException {
        forgetChanged(listed.services());
        known.putAll(listed.specs());
        listed.services().forEach(state -> known.put(state.service().spec(), state.spec()));
        fetchPrevious(listed.services());
        for (Stack stack : stacks) {
            fetchReleased(stack, listed.services());
        }

        return new Responses.Tasks(
                listed.services(), Map.copyOf(known), listed.nodes(), listed.notFound(), listed.pinnedVolumes());
    }

    private void forgetChanged(List<ServiceState> services) {
        Map<ServiceId, Instant> current =
                services.stream().map(ServiceState::service).collect(Collectors.toMap(Service::id, Service::updatedAt));
        known.keySet()
                .removeIf(key -> !current.containsKey(key.service())
                        || !current.get(key.service()).equals(updateTimes.get(key.service())));
        updateTimes = current;
    }

    private void fetchPrevious(List<ServiceState> services) throws ClusterException, InterruptedException {
        List<String> ids = services.stream()
                .map(ServiceState::service)
                .filter(service ->
                        previous(service).filter(key -> !known.containsKey(key)).isPresent())
                .map(service -> service.id().value())
                .toList();
        if (ids.isEmpty()) {
            return;
        }
        for (ServiceState state : client.services(Optional.empty(), ids).services()) {
            previous(state.service()).ifPresent(key -> state.previousSpec().ifPresent(spec -> known.put(key, spec)));
        }
    }

    private void fetchReleased(Stack stack, List<ServiceState> services) throws ClusterException, InterruptedException {
        StackRevision revision = stack.current().orElse(null);
        if (revision == null) {
            return;
        }
        var missing = new HashMap<String, SpecKey>();
        for (ServiceState state : services) {
            if (state.stackName().equals(Optional.of(stack.name()))) {
                revision.specOf(state.service().id())
                        .filter(key -> !known.containsKey(key))
                        .ifPresent(key -> missing.put(state.name(), key));
            }
        }
        if (missing.isEmpty()) {
            return;
        }
        try {
            for (ServiceSpec spec :
                    client.revisions().describe(stack.name(), revision.number()).services()) {
                Optional.ofNullable(missing.get(spec.name())).ifPresent(key -> known.put(key, spec));
            }
        } catch (ClusterException failure) {
            // The stack may have been removed since it was listed, and the page works without this spec.
            if (failure.reason() != ClusterException.Reason.NOT_FOUND
                    && failure.reason() != ClusterException.Reason.REFUSED) {
                throw failure;
            }
        }
    }

    private static Optional<SpecKey> previous(Service service) {
        return service.previous().map(version -> new SpecKey(service.id(), version));
    }
}
