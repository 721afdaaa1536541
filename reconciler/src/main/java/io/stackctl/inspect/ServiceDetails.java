package io.stackctl.inspect;

import io.stackctl.cluster.Network;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.SpecVersion;
import io.stackctl.spec.Mode;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.template.Value;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** Renders a service in Engine API format: its spec and its current status. */
public final class ServiceDetails {
    public static final String COMPLETED = "update completed";

    private ServiceDetails() {}

    /** {@code previous} is the spec that the service would roll back to. */
    public static Fields of(
            Service service,
            ServiceSpec spec,
            Optional<ServiceSpec> previous,
            KnownObjects known,
            DefaultValues defaults) {
        return of(service, spec, previous, known, addresses(service, known), defaults);
    }

    /** Maps network IDs to the service's virtual IPs in CIDR notation. */
    public static SortedMap<String, String> addresses(Service service, KnownObjects known) {
        var addresses = new TreeMap<String, String>();
        service.addresses()
                .forEach((id, address) -> known.network(id)
                        .flatMap(Network::subnet)
                        .ifPresent(subnet -> addresses.put(id.value(), address + "/" + subnet.prefix())));
        return addresses;
    }

    /** {@code addresses} maps network IDs to the service's virtual IPs in CIDR notation. */
    public static Fields of(
            Service service,
            ServiceSpec spec,
            Optional<ServiceSpec> previous,
            KnownObjects known,
            SortedMap<String, String> addresses,
            DefaultValues defaults) {
        return of(service, spec, previous, addresses, version -> SpecDetails.json(version, known, defaults));
    }

    /** {@code json} renders the current and the previous spec. */
    public static Fields of(
            Service service,
            ServiceSpec spec,
            Optional<ServiceSpec> previous,
            SortedMap<String, String> addresses,
            Function<ServiceSpec, Value> json) {
        var fields = new Fields()
                .text("ID", service.id().value())
                .object(
                        "Version",
                        new Fields().number("Index", service.version().value()))
                .text("CreatedAt", service.createdAt().toString())
                .text("UpdatedAt", service.updatedAt().toString())
                .put("Spec", json.apply(displayedSpec(service, spec)))
                .object("Endpoint", endpoint(service, spec, addresses));
        previous.ifPresent(before -> fields.put("PreviousSpec", json.apply(before)));
        status(service).ifPresent(status -> fields.object("UpdateStatus", status));
        return fields;
    }

    /**
     * Shows a stopped service with zero replicas. Docker's tools have no notion of a stopped service and would wait for
     * its replicas.
     */
    private static ServiceSpec displayedSpec(Service service, ServiceSpec spec) {
        return service.stopped() && spec.mode() instanceof Mode.Replicated
                ? spec.withMode(new Mode.Replicated(0))
                : spec;
    }

    private static Fields endpoint(Service service, ServiceSpec spec, SortedMap<String, String> addresses) {
        return new Fields()
                .object("Spec", SpecDetails.ENDPOINT.write(spec))
                .objects("Ports", service.ports(), SpecDetails.PORT::write)
                .objects(
                        "VirtualIPs",
                        List.copyOf(addresses.entrySet()),
                        entry -> new Fields().text("NetworkID", entry.getKey()).text("Addr", entry.getValue()));
    }

    /**
     * Returns the {@code UpdateStatus} object, or empty for a service that was never updated. The status remains after
     * an update has finished, because scripts wait for the state {@code completed}.
     */
    private static Optional<Fields> status(Service service) {
        var progress = service.progress();
        return switch (progress) {
            case Progress.Settled _ ->
                updated(service)
                        ? Optional.of(new Fields()
                                .text("State", state(progress))
                                .text("StartedAt", service.updatedAt().toString())
                                .text("Message", COMPLETED))
                        : Optional.empty();
            case Progress.Rolling rolling ->
                updated(service) || rolling.isRollingBack()
                        ? Optional.of(new Fields()
                                .text("State", state(progress))
                                .text("StartedAt", rolling.startedAt().toString())
                                .text("Message", rolling.why().orElse("update in progress")))
                        : Optional.empty();
            case Progress.Paused(var _, var cause, var at, var _) ->
                Optional.of(new Fields()
                        .text("State", state(progress))
                        .text("StartedAt", service.updatedAt().toString())
                        .text("CompletedAt", at.toString())
                        .text("Message", cause.text()));
            case Progress.RolledBack(var cause, var at) ->
                Optional.of(new Fields()
                        .text("State", state(progress))
                        .text("StartedAt", service.updatedAt().toString())
                        .text("CompletedAt", at.toString())
                        .text("Message", cause.text()));
        };
    }

    /** Whether the service was ever updated. Each update creates a new spec version. */
    public static boolean updated(Service service) {
        return service.version().compareTo(SpecVersion.FIRST) > 0;
    }

    public static String state(Progress progress) {
        return switch (progress) {
            case Progress.Settled _ -> "completed";
            case Progress.Rolling rolling -> rolling.isRollingBack() ? "rollback_started" : "updating";
            case Progress.Paused paused -> paused.isPausedRollback() ? "rollback_paused" : "paused";
            case Progress.RolledBack _ -> "rollback_completed";
        };
    }
}
