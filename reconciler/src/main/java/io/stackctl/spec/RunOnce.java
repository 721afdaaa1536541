package io.stackctl.spec;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Derives the spec of a one-off service that runs a command once, in a container like those of another service. */
public final class RunOnce {
    /** The service label that names the service from which this one was derived. */
    public static final String SOURCE_LABEL = "io.stackctl.derived-from";

    /** Marks a secret or config that is removed once no service uses it. The value is the name of the one that it stands in for. */
    public static final String TEMPORARY_LABEL = "io.stackctl.temporary-copy-of";

    private static final String STACK_LABELS = "com.docker.stack.";

    private static final String OWN_LABELS = "io.stackctl.";

    private RunOnce() {}

    /** The name of the service from which the spec was derived; empty for any other spec. */
    public static Optional<String> source(ServiceSpec spec) {
        return Optional.ofNullable(spec.labels().get(SOURCE_LABEL));
    }

    /** Keeps only the labels of the stack and of its files, because a proxy that routes by labels must not find the one-off task. */
    private static SortedMap<String, String> labels(ServiceSpec service, String name) {
        var labels = new TreeMap<>(service.labels());
        labels.keySet()
                .removeIf(key -> !key.startsWith(STACK_LABELS)
                        && !key.startsWith(OWN_LABELS + "client.")
                        && !key.startsWith(OWN_LABELS + "file."));
        if (!name.equals(service.name())) {
            labels.put(SOURCE_LABEL, service.name());
        }
        return labels;
    }

    /**
     * Copies the service's networks, files, limits, reservations, placement, progress deadline and stack labels.
     * The manager adds its registry credentials. Ports and aliases are omitted so that no client is routed to the task, and the health check
     * is disabled because it would kill the task.
     */
    public static ServiceSpec like(ServiceSpec service, String name, Command command, Mode mode) {
        var defaults = NewService.of(name, service.container().image());
        var networks = service.networks().stream()
                .map(attachment -> new NetworkAttachment(
                        attachment.network(), List.of(), attachment.driverOptions(), Optional.empty()))
                .toList();
        var placement = new Placement(
                service.placement().constraints(),
                service.placement().preferences(),
                0,
                service.placement().platforms(),
                service.placement().imagePlatforms());
        return new ServiceSpec(
                name,
                labels(service, name),
                service.container().withCommand(command).withHealthcheck(Healthcheck.OFF),
                mode,
                service.resources(),
                new Restart(Restart.Condition.NONE, Duration.ZERO, 0, Duration.ZERO),
                defaults.update(),
                defaults.rollback(),
                placement,
                networks,
                List.of(),
                EndpointMode.DNSRR,
                new TaskTimings(
                        defaults.timings().drain(), service.timings().progressDeadline(), standbyLease(service)),
                Optional.empty(),
                0);
    }

    /** The task writes the service's volumes, so it too must stop before their standby takes over. */
    private static Optional<Lease> standbyLease(ServiceSpec service) {
        boolean hasStandby = StandbyPolicy.isDeclaredIn(service.labels())
                || service.labels().containsKey(StandbyPolicy.WRITER_LABEL);
        return hasStandby ? service.timings().lease() : Optional.empty();
    }

    /** Returns the command with different arguments, and with no terminal or hooks. */
    public static Command arguments(Command command, List<String> arguments) {
        return new Command(
                command.entrypoint(),
                arguments,
                command.environment(),
                command.workingDirectory(),
                command.user(),
                command.groups(),
                false,
                false,
                command.init());
    }
}
