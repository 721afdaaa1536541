package io.stackctl.cli.commands.dashboard;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.Responses;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.state.NetworkState;
import io.stackctl.cli.client.state.VolumeStandby;
import io.stackctl.cli.client.state.VolumeState;
import io.stackctl.cli.commands.stack.RevisionChanges;
import io.stackctl.cli.listing.RevisionRows;
import io.stackctl.cli.output.NaturalOrder;
import io.stackctl.inspect.Fields;
import io.stackctl.report.ServiceState;
import io.stackctl.spec.FileReference;
import io.stackctl.template.Value;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Fetches the data that only some dashboard views need. Each query is separate, so that a refused call affects only one
 * part of a view.
 */
final class DetailQueries {
    private final ClusterClient client;
    private final InstantSource clock;

    DetailQueries(ClusterClient client, InstantSource clock) {
        this.client = client;
        this.clock = clock;
    }

    /** The revisions of a stack with their changes and outcomes; empty if there is no such stack. */
    Optional<Value> history(String name) throws ClusterException, InterruptedException {
        var stack = client.stacks().stream()
                .map(Responses.StackSummary::stack)
                .filter(candidate -> candidate.name().equals(name))
                .findFirst();
        if (stack.isEmpty()) {
            return Optional.empty();
        }
        var listed = client.tasks(Optional.of(name), List.of());
        var changes = RevisionChanges.of(client, stack.get(), RevisionChanges.Style.EDITS, true);
        var rows = RevisionRows.of(stack.get(), listed.services(), clock.instant(), changes, UnaryOperator.identity());
        return Optional.of(new Fields()
                .put("revisions", new Value.Items(List.copyOf(rows)))
                .put("outcomes", RevisionOutcomes.of(stack.get(), listed, clock.instant()))
                .value());
    }

    /** The settings and ended tasks of a service. Commands and environment variables may hold secrets and are left out. */
    Optional<Value> service(String name) throws ClusterException, InterruptedException {
        var response = client.tasks(Optional.empty(), List.of(name));
        return findService(response, name)
                .map(service -> settings(service)
                        .put(
                                "ended",
                                JsonValues.list(new TaskFields(response, clock.instant())
                                        .endedTasks(service)
                                        .limit(Limits.MAX_ENDED_TASKS)))
                        .value());
    }

    /** A task of the service, even if it has ended; empty once it has left the task history. */
    Optional<Value> task(String serviceName, String id) throws ClusterException, InterruptedException {
        var response = client.tasks(Optional.empty(), List.of(serviceName));
        return findService(response, serviceName)
                .flatMap(service -> service.tasks().stream()
                        .filter(task -> task.id().value().equals(id))
                        .findFirst()
                        .map(task -> new TaskFields(response, clock.instant())
                                .details(service, task)
                                .value()));
    }

    /** The nodes that cannot take another task of the service, each with its reason. */
    Value placement(String service) throws ClusterException, InterruptedException {
        return JsonValues.list(client.placementRejections(service).stream()
                .map(rejection -> new Fields()
                        .put("node", Value.of(rejection.node().value()))
                        .put("reason", Value.of(rejection.reason()))));
    }

    Value volumes() throws ClusterException, InterruptedException {
        var response = client.volumes().list(List.of(), false);
        return new Fields()
                .put(
                        "volumes",
                        JsonValues.list(response.volumes().stream()
                                .sorted(NaturalOrder.by(VolumeState::name))
                                .map(DetailQueries::volume)))
                .put("warnings", Value.of(response.warnings()))
                .value();
    }

    Value networks() throws ClusterException, InterruptedException {
        return JsonValues.list(client.networks().inspect(List.of()).networks().stream()
                .sorted(NaturalOrder.by(NetworkState::name))
                .map(DetailQueries::network));
    }

    private static Optional<ServiceState> findService(Responses.Tasks response, String name) {
        return response.services().stream()
                .filter(service -> service.name().equals(name))
                .findFirst();
    }

    private static Fields settings(ServiceState service) {
        var spec = service.spec();
        return new Fields()
                .put("created", JsonValues.time(service.service().createdAt()))
                .put("changed", JsonValues.time(service.service().updatedAt()))
                .put("cpuLimit", new Value.Decimal(spec.resources().limit().nanoCpus() / 1e9))
                .put("memoryLimit", Value.of(spec.resources().limit().memoryBytes()))
                .put(
                        "cpuReservation",
                        new Value.Decimal(spec.resources().reservation().nanoCpus() / 1e9))
                .put(
                        "memoryReservation",
                        Value.of(spec.resources().reservation().memoryBytes()))
                .put("parallelism", Value.of(spec.update().parallelism()))
                .put(
                        "order",
                        spec.update().orderUnset()
                                ? Value.of("automatic")
                                : JsonValues.lowerCase(spec.order(spec.update())))
                .put("onFailure", JsonValues.lowerCase(spec.update().onFailure()))
                .put(
                        "constraints",
                        Value.of(spec.placement().constraints().stream()
                                .map(rule -> rule.key() + " " + rule.operator().text() + " " + rule.value())
                                .toList()))
                .put("secrets", names(spec.container().secrets()))
                .put("configs", names(spec.container().configs()));
    }

    private static Value names(List<FileReference> files) {
        return Value.of(files.stream().map(FileReference::name).toList());
    }

    private static Fields volume(VolumeState volume) {
        var fields = new Fields()
                .put("name", Value.of(volume.name()))
                .put("stack", Value.of(volume.stack()))
                .put("services", Value.of(volume.services()))
                .put(
                        "copies",
                        JsonValues.list(volume.copies().stream()
                                .map(copy -> new Fields()
                                        .put("node", Value.of(copy.nodeId()))
                                        .put("hostname", Value.of(copy.hostname()))
                                        .put("status", Value.of(copy.status()))
                                        .put("responded", Value.of(copy.responded()))
                                        .put("exists", Value.of(copy.details().isPresent())))));
        volume.standby().ifPresent(standby -> fields.object("standby", standby(standby)));
        return fields;
    }

    private static Fields standby(VolumeStandby standby) {
        var fields = new Fields().put("state", Value.of(standby.state())).put("error", Value.of(standby.error()));
        standby.copy()
                .ifPresent(copy -> fields.put("node", Value.of(copy.nodeId()))
                        .put("hostname", Value.of(copy.hostname()))
                        .put("dataAt", JsonValues.time(copy.dataAt())));
        return fields;
    }

    private static Fields network(NetworkState network) {
        return new Fields()
                .put("name", Value.of(network.name()))
                .put("stack", Value.of(network.stackName().orElse("")))
                .put("driver", Value.of(network.driver()))
                .put("subnet", Value.of(network.subnet()))
                .put("internal", Value.of(network.internal()))
                .put(
                        "services",
                        JsonValues.list(network.services().stream()
                                .map(member -> new Fields()
                                        .put("name", Value.of(member.name()))
                                        .put("address", Value.of(member.address())))));
    }
}
