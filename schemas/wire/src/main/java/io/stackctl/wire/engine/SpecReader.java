package io.stackctl.wire.engine;

import io.stackctl.spec.Constraint;
import io.stackctl.spec.Defaults;
import io.stackctl.spec.EndpointMode;
import io.stackctl.spec.Mode;
import io.stackctl.spec.NetworkAttachment;
import io.stackctl.spec.Placement;
import io.stackctl.spec.Platform;
import io.stackctl.spec.PortSpec;
import io.stackctl.spec.Resources;
import io.stackctl.spec.Restart;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.SubmittedForm;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Reads a service spec. A request contains every field that Docker knows, so an omitted field is reset to its default.
 * Fields that only stackctl knows keep their values.
 */
public final class SpecReader {
    /**
     * Sorts ports as the compose loader does, so that a compose file and an Engine API request produce the same spec.
     */
    private static final Comparator<PortSpec> PORT_ORDER = Comparator.comparingInt(
                    (PortSpec port) -> port.published().orElse(0))
            .thenComparingInt(PortSpec::target)
            .thenComparing(PortSpec::protocol);

    private static final long MIN_MEMORY_BYTES = 4L << 20;

    private final ServiceSpec previous;
    private final IdResolver idResolver;

    /** {@code previous} is the spec being replaced, or a spec of defaults for a new service. */
    public SpecReader(ServiceSpec previous, IdResolver idResolver) {
        this.previous = previous;
        this.idResolver = idResolver;
    }

    public ServiceSpec read(RequestObject spec) throws SpecException {
        var task = spec.object("TaskTemplate");
        if (!task.has("ContainerSpec") || !List.of("", "container").contains(task.text("Runtime"))) {
            throw new SpecException(SpecException.Kind.MALFORMED, "mismatched Runtime and *Spec fields");
        }
        var endpoint = spec.object("EndpointSpec");
        var mode =
                EnumValues.parse(EndpointMode.class, endpoint.text("Mode"), Defaults.ENDPOINT_MODE, "resolution mode");
        var read = new ServiceSpec(
                spec.text("Name").isEmpty() ? previous.name() : spec.text("Name"),
                spec.pairs("Labels"),
                new ContainerReader(previous, idResolver).read(task),
                mode(spec.object("Mode")),
                resources(task.object("Resources")),
                restart(task.object("RestartPolicy")),
                rollout(spec, "UpdateConfig", previous.update()),
                rollout(spec, "RollbackConfig", previous.rollback()),
                placement(task.object("Placement")),
                networks(spec, task),
                ports(endpoint.objects("Ports"), mode),
                mode,
                previous.timings(),
                previous.dependencies(),
                task.number("ForceUpdate"),
                previous.preDeploy(),
                previous.schedule(),
                SubmittedForm.NONE,
                previous.repairs());
        SwarmRules.check(read, previous);
        return read;
    }

    private static Mode mode(RequestObject mode) throws SpecException {
        var kinds = new ArrayList<Mode>();
        if (mode.has("Replicated")) {
            var replicated = mode.object("Replicated");
            kinds.add(
                    new Mode.Replicated(replicated.has("Replicas") ? replicated.count("Replicas") : Defaults.REPLICAS));
        }
        if (mode.has("Global")) {
            var _ = mode.object("Global");
            kinds.add(new Mode.Global());
        }
        if (mode.has("ReplicatedJob")) {
            var job = mode.object("ReplicatedJob");
            int concurrent = job.has("MaxConcurrent") ? job.count("MaxConcurrent") : Defaults.REPLICAS;
            kinds.add(new Mode.ReplicatedJob(
                    concurrent, job.has("TotalCompletions") ? job.count("TotalCompletions") : concurrent));
        }
        if (mode.has("GlobalJob")) {
            var _ = mode.object("GlobalJob");
            kinds.add(new Mode.GlobalJob());
        }
        if (kinds.size() > 1) {
            throw new SpecException("must specify only one service mode");
        }
        return kinds.isEmpty() ? new Mode.Replicated(Defaults.REPLICAS) : kinds.getFirst();
    }

    private static Resources resources(RequestObject resources) throws SpecException {
        var limits = resources.object("Limits");
        var reservations = resources.object("Reservations");
        for (var part : List.of(limits, reservations)) {
            long memory = part.number("MemoryBytes");
            if (memory != 0 && memory < MIN_MEMORY_BYTES) {
                throw new SpecException("invalid memory value " + memory + ": Must be at least 4MiB");
            }
        }
        var generic = new TreeMap<String, Long>();
        for (var resource : reservations.objects("GenericResources")) {
            var discrete = resource.object("DiscreteResourceSpec");
            if (discrete.isEmpty()) {
                var named = resource.object("NamedResourceSpec");
                if (named.optionalText("Value").isPresent()) {
                    named.warn("Value", "was ignored: any one resource of that kind is reserved");
                }
                generic.merge(named.text("Kind"), 1L, Long::sum);
            } else {
                generic.merge(discrete.text("Kind"), discrete.number("Value"), Long::sum);
            }
        }
        return new Resources(
                new Resources.Limit(limits.number("NanoCPUs"), limits.number("MemoryBytes"), limits.number("Pids")),
                new Resources.Reservation(
                        reservations.number("NanoCPUs"), reservations.number("MemoryBytes"), generic));
    }

    private static Restart restart(RequestObject policy) throws SpecException {
        return new Restart(
                EnumValues.parse(
                        Restart.Condition.class,
                        policy.text("Condition"),
                        Defaults.RESTART.condition(),
                        "RestartCondition"),
                policy.duration("Delay").orElse(Defaults.RESTART.delay()),
                policy.count("MaxAttempts"),
                policy.duration("Window").orElse(Duration.ZERO));
    }

    /** Settings stay unset if the client omits them, or only writes back what it read, as it does to scale a service. */
    private static Rollout rollout(RequestObject spec, String name, Rollout previous) throws SpecException {
        Rollout read = rollout(spec, name);
        boolean writtenBack = read.equals(previous.withSwarmDefaults()) && !read.equals(Defaults.ROLLOUT);
        return writtenBack || !spec.has(name) ? read.withUnsetOf(previous) : read;
    }

    private static Rollout rollout(RequestObject spec, String name) throws SpecException {
        if (!spec.has(name)) {
            return Defaults.ROLLOUT;
        }
        var rollout = spec.object(name);
        double ratio = rollout.ratio("MaxFailureRatio");
        if (!(ratio >= 0 && ratio <= 1)) {
            throw new SpecException("TaskSpec: update-maxfailureratio cannot be less than 0 or bigger than 1");
        }
        return new Rollout(
                rollout.count("Parallelism"),
                rollout.duration("Delay").orElse(Duration.ZERO),
                rollout.duration("Monitor").filter(time -> !time.isZero()).orElse(Defaults.ROLLOUT.monitor()),
                ratio,
                EnumValues.parse(
                        Rollout.OnFailure.class,
                        rollout.text("FailureAction"),
                        Defaults.ROLLOUT.onFailure(),
                        "FailureAction"),
                EnumValues.parse(Rollout.Order.class, rollout.text("Order"), Defaults.ROLLOUT.order(), "Order"),
                false,
                false);
    }

    private static SpecException invalidConstraint(String text, String reason) {
        boolean hasOperator =
                Stream.of(Constraint.Operator.values()).anyMatch(operator -> text.contains(operator.text()));
        return new SpecException(
                hasOperator ? SpecException.Kind.INVALID : SpecException.Kind.CONSTRAINT_WITHOUT_OPERATOR, reason);
    }

    private Placement placement(RequestObject placement) throws SpecException {
        var constraints = new ArrayList<Constraint>();
        for (var text : placement.texts("Constraints")) {
            switch (Constraint.parse(text)) {
                case Constraint.Parsed.Valid(var constraint) -> constraints.add(constraint);
                case Constraint.Parsed.Invalid(var reason) -> throw invalidConstraint(text, reason);
            }
        }
        var preferences = new ArrayList<String>();
        for (var preference : placement.objects("Preferences")) {
            preferences.add(preference.object("Spread").text("SpreadDescriptor"));
        }
        var platforms = new ArrayList<Platform>();
        for (var platform : placement.objects("Platforms")) {
            platforms.add(new Platform(platform.text("OS"), platform.text("Architecture")));
        }
        // If no platforms were requested, inspect shows the image's platforms. A client that sends those back has not
        // changed the requested platforms.
        boolean fromImage = platforms.equals(previous.placement().imagePlatforms());
        return new Placement(
                constraints,
                preferences,
                placement.count("MaxReplicas"),
                fromImage ? previous.placement().platforms() : platforms,
                previous.placement().imagePlatforms());
    }

    private List<NetworkAttachment> networks(RequestObject spec, RequestObject task) throws SpecException {
        var current = attachments(task.objects("Networks"));
        var deprecated = attachments(spec.objects("Networks"));
        if (!current.isEmpty() && !deprecated.isEmpty() && !current.equals(deprecated)) {
            spec.warn("Networks", "was ignored because TaskTemplate.Networks is set");
        }
        return current.isEmpty() ? deprecated : current;
    }

    private List<NetworkAttachment> attachments(List<RequestObject> networks) throws SpecException {
        var attachments = new TreeMap<String, NetworkAttachment>();
        var attached = new TreeMap<String, NetworkAttachment>();
        previous.networks().forEach(network -> attached.putIfAbsent(network.network(), network));
        for (var network : networks) {
            var name = idResolver.network(network.text("Target"));
            var address = Optional.ofNullable(attached.get(name)).flatMap(NetworkAttachment::address);
            attachments.put(
                    name, new NetworkAttachment(name, network.texts("Aliases"), network.pairs("DriverOpts"), address));
        }
        return List.copyOf(attachments.values());
    }

    private List<PortSpec> ports(List<RequestObject> ports, EndpointMode endpoint) throws SpecException {
        var known = new TreeMap<PortSpec, PortSpec>(PORT_ORDER.thenComparing(PortSpec::mode));
        previous.ports().forEach(port -> known.putIfAbsent(port, port));
        var specs = new ArrayList<PortSpec>();
        for (var port : ports) {
            var mode = EnumValues.parse(
                    PortSpec.PublishMode.class, port.keyword("PublishMode"), Defaults.PUBLISH_MODE, "PublishMode");
            if (mode == PortSpec.PublishMode.INGRESS && endpoint == EndpointMode.DNSRR) {
                throw new SpecException("EndpointSpec: port published with ingress mode can't be used with dnsrr mode");
            }
            specs.add(port(port, mode, known));
        }
        specs.sort(PORT_ORDER);
        return specs;
    }

    private static PortSpec port(RequestObject port, PortSpec.PublishMode mode, Map<PortSpec, PortSpec> known)
            throws SpecException {
        // As in Docker, the port's name has no effect; inspect only returns it.
        var _ = port.text("Name");
        int target = port.count("TargetPort");
        int published = port.count("PublishedPort");
        if (target < 1 || target > 65_535 || published > 65_535) {
            throw new SpecException("EndpointSpec: invalid port " + (published > 65_535 ? published : target)
                    + ": must be between 1 and 65535");
        }
        var protocol =
                EnumValues.parse(PortSpec.Protocol.class, port.keyword("Protocol"), Defaults.PROTOCOL, "port protocol");
        var publishedPort = published == 0 ? Optional.<Integer>empty() : Optional.of(published);
        var existing = Optional.ofNullable(known.get(
                new PortSpec(target, publishedPort, protocol, mode, Optional.empty(), Optional.empty(), false)));
        var host = port.optionalText("HostIP").or(() -> existing.flatMap(PortSpec::hostAddress));
        return new PortSpec(
                target,
                publishedPort,
                protocol,
                mode,
                host,
                existing.flatMap(PortSpec::parkTimeout),
                existing.map(PortSpec::proxyProtocol).orElse(false));
    }
}
