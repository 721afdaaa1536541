package io.stackctl.inspect;

import io.stackctl.cluster.Network;
import io.stackctl.spec.Defaults;
import io.stackctl.spec.Mode;
import io.stackctl.spec.NetworkAttachment;
import io.stackctl.spec.NetworkSpec;
import io.stackctl.spec.Placement;
import io.stackctl.spec.PortSpec;
import io.stackctl.spec.Resources;
import io.stackctl.spec.Restart;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.template.Value;
import java.util.List;
import java.util.Locale;

/** Renders a service spec in Engine API format. */
public final class SpecDetails {
    private SpecDetails() {}

    public static Value.Struct json(ServiceSpec spec, KnownObjects known, DefaultValues defaults) {
        var fields = new Fields()
                .text("Name", spec.name())
                .put("Labels", Value.of(spec.labels()))
                .object("TaskTemplate", template(spec, known, defaults).text("Runtime", "container"))
                .object("Mode", mode(spec.mode()))
                .object("EndpointSpec", endpoint(spec, spec.ports()));
        defaults.object(fields, "UpdateConfig", spec.update(), Defaults.ROLLOUT, SpecDetails::rollout);
        return defaults.object(fields, "RollbackConfig", spec.rollback(), Defaults.ROLLOUT, SpecDetails::rollout)
                .value();
    }

    static Fields template(ServiceSpec spec, KnownObjects known, DefaultValues defaults) {
        var template = new Fields()
                .object("ContainerSpec", ContainerDetails.of(spec.container(), known, defaults))
                .object("Resources", resources(spec.resources()))
                .object("Placement", placement(spec.placement()))
                .objects(
                        "Networks",
                        networks(spec),
                        network -> new Fields()
                                .text(
                                        "Target",
                                        known.network(network.network())
                                                .map(Network::id)
                                                .map(Object::toString)
                                                .orElse(network.network()))
                                .texts("Aliases", network.aliases())
                                .pairs("DriverOpts", network.driverOptions()));
        defaults.object(template, "RestartPolicy", spec.restart(), Defaults.RESTART, SpecDetails::restart);
        spec.container()
                .logDriver()
                .ifPresent(driver -> template.object(
                        "LogDriver", new Fields().text("Name", driver.name()).pairs("Options", driver.options())));
        return template.put("ForceUpdate", Value.of(spec.forceUpdate()));
    }

    /** The networks that the user specified. Omits the ingress network, which is attached automatically. */
    public static List<NetworkAttachment> networks(ServiceSpec spec) {
        return spec.networks().stream()
                .filter(attachment -> !attachment.network().equals(NetworkSpec.INGRESS))
                .toList();
    }

    private static Fields mode(Mode mode) {
        return switch (mode) {
            case Mode.Replicated(int replicas) ->
                new Fields().object("Replicated", new Fields().put("Replicas", Value.of(replicas)));
            case Mode.Global _ -> new Fields().object("Global", new Fields());
            case Mode.ReplicatedJob(int concurrent, int completions) ->
                new Fields()
                        .object(
                                "ReplicatedJob",
                                new Fields()
                                        .put("MaxConcurrent", Value.of(concurrent))
                                        .put("TotalCompletions", Value.of(completions)));
            case Mode.GlobalJob _ -> new Fields().object("GlobalJob", new Fields());
        };
    }

    private static Fields resources(Resources resources) {
        var limit = resources.limit();
        var reservation = resources.reservation();
        return new Fields()
                .object(
                        "Limits",
                        new Fields()
                                .number("NanoCPUs", limit.nanoCpus())
                                .number("MemoryBytes", limit.memoryBytes())
                                .number("Pids", limit.pids()))
                .object(
                        "Reservations",
                        new Fields()
                                .number("NanoCPUs", reservation.nanoCpus())
                                .number("MemoryBytes", reservation.memoryBytes())
                                .objects(
                                        "GenericResources",
                                        List.copyOf(reservation.generic().entrySet()),
                                        generic -> new Fields()
                                                .object(
                                                        "DiscreteResourceSpec",
                                                        new Fields()
                                                                .text("Kind", generic.getKey())
                                                                .number("Value", generic.getValue()))));
    }

    private static Fields restart(Restart restart) {
        return new Fields()
                .text("Condition", word(restart.condition()))
                .put("Delay", Value.of(restart.delay().toNanos()))
                .put("MaxAttempts", Value.of(restart.maxAttempts()))
                .number("Window", restart.window().toNanos());
    }

    private static Fields placement(Placement placement) {
        return new Fields()
                .texts(
                        "Constraints",
                        placement.constraints().stream().map(Object::toString).toList())
                .objects(
                        "Preferences",
                        placement.preferences(),
                        spread -> new Fields().object("Spread", new Fields().text("SpreadDescriptor", spread)))
                .number("MaxReplicas", placement.maxReplicasPerNode())
                .objects(
                        "Platforms",
                        placement.platforms().isEmpty() ? placement.imagePlatforms() : placement.platforms(),
                        platform -> new Fields()
                                .text("Architecture", platform.architecture())
                                .text("OS", platform.os()));
    }

    private static Fields rollout(Rollout rollout) {
        return new Fields()
                .put("Parallelism", Value.of(rollout.parallelism()))
                .number("Delay", rollout.delay().toNanos())
                .text("FailureAction", word(rollout.onFailure()))
                .number("Monitor", rollout.monitor().toNanos())
                .put("MaxFailureRatio", new Value.Decimal(rollout.maxFailureRatio()))
                .text("Order", word(rollout.order()));
    }

    static Fields endpoint(ServiceSpec spec, List<PortSpec> ports) {
        return new Fields().text("Mode", word(spec.endpointMode())).objects("Ports", ports, SpecDetails::port);
    }

    static Fields port(PortSpec port) {
        return new Fields()
                .text("Protocol", port.protocol().text())
                .number("TargetPort", port.target())
                .number("PublishedPort", port.published().orElse(0))
                .text("PublishMode", word(port.mode()))
                .text("HostIP", port.hostAddress());
    }

    /** The Engine API name of an enum constant. */
    public static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
