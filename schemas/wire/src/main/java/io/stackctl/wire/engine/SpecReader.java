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
import java.util.Optional;
import java.util.TreeMap;

/**
 * Reads a service spec. A request contains every field that Docker knows, so an omitted field is reset to its default.
 * Fields that only stackctl knows keep their values.
 */
public final class SpecReader {
    /** The order that compose files produce, so that deploying a service another way does not change it. */
    private static final Comparator<PortSpec> ORDER = Comparator.comparingInt(
                    (PortSpec port) -> port.published().orElse(0))
            .thenComparingInt(PortSpec::target)
            .thenComparing(PortSpec::protocol);

    private static final long MEMORY_LEAST = 4L << 20;

    private final ServiceSpec before;
    private final KnownNames known;

    /** {@code before} is the spec being replaced, or a spec of defaults for a new service. */
    public SpecReader(ServiceSpec before, KnownNames known) {
        this.before = before;
        this.known = known;
    }

    public ServiceSpec read(RequestObject spec) throws SpecException {
        var task = spec.part("TaskTemplate");
        if (!task.has("ContainerSpec") || !List.of("", "container").contains(task.text("Runtime"))) {
            throw new SpecException("mismatched Runtime and *Spec fields");
        }
        var endpoint = spec.part("EndpointSpec");
        var mode = EnumValues.of(EndpointMode.class, endpoint.text("Mode"), Defaults.ENDPOINT_MODE, "resolution mode");
        return new ServiceSpec(
                spec.text("Name").isEmpty() ? before.name() : spec.text("Name"),
                spec.pairs("Labels"),
                new ContainerReader(before, known).read(task),
                mode(spec.part("Mode")),
                resources(task.part("Resources")),
                restart(task.part("RestartPolicy")),
                rollout(spec, "UpdateConfig"),
                rollout(spec, "RollbackConfig"),
                placement(task.part("Placement")),
                networks(spec, task),
                ports(endpoint.parts("Ports"), mode),
                mode,
                before.pace(),
                before.dependencies(),
                task.number("ForceUpdate"),
                before.preDeploy(),
                before.schedule(),
                SubmittedForm.NONE);
    }

    private static Mode mode(RequestObject mode) throws SpecException {
        var kinds = new ArrayList<Mode>();
        if (mode.has("Replicated")) {
            var replicated = mode.part("Replicated");
            kinds.add(
                    new Mode.Replicated(replicated.has("Replicas") ? replicated.count("Replicas") : Defaults.REPLICAS));
        }
        if (mode.has("Global")) {
            var _ = mode.part("Global");
            kinds.add(new Mode.Global());
        }
        if (mode.has("ReplicatedJob")) {
            var job = mode.part("ReplicatedJob");
            int concurrent = job.has("MaxConcurrent") ? job.count("MaxConcurrent") : Defaults.REPLICAS;
            kinds.add(new Mode.ReplicatedJob(
                    concurrent, job.has("TotalCompletions") ? job.count("TotalCompletions") : concurrent));
        }
        if (mode.has("GlobalJob")) {
            var _ = mode.part("GlobalJob");
            kinds.add(new Mode.GlobalJob());
        }
        if (kinds.size() > 1) {
            throw new SpecException("must specify only one service mode");
        }
        return kinds.isEmpty() ? new Mode.Replicated(Defaults.REPLICAS) : kinds.getFirst();
    }

    private static Resources resources(RequestObject resources) throws SpecException {
        var limits = resources.part("Limits");
        var reservations = resources.part("Reservations");
        for (var part : List.of(limits, reservations)) {
            long memory = part.number("MemoryBytes");
            if (memory != 0 && memory < MEMORY_LEAST) {
                throw new SpecException("invalid memory value " + memory + ": Must be at least 4MiB");
            }
        }
        var generic = new TreeMap<String, Long>();
        for (var resource : reservations.parts("GenericResources")) {
            var counted = resource.part("DiscreteResourceSpec");
            if (counted.isEmpty()) {
                var named = resource.part("NamedResourceSpec");
                if (named.given("Value").isPresent()) {
                    named.warn("Value", "was ignored: any one resource of that kind is reserved");
                }
                generic.merge(named.text("Kind"), 1L, Long::sum);
            } else {
                generic.merge(counted.text("Kind"), counted.number("Value"), Long::sum);
            }
        }
        return new Resources(
                new Resources.Limit(limits.number("NanoCPUs"), limits.number("MemoryBytes"), limits.number("Pids")),
                new Resources.Reservation(
                        reservations.number("NanoCPUs"), reservations.number("MemoryBytes"), generic));
    }

    private static Restart restart(RequestObject policy) throws SpecException {
        return new Restart(
                EnumValues.of(
                        Restart.Condition.class,
                        policy.text("Condition"),
                        Defaults.RESTART.condition(),
                        "RestartCondition"),
                policy.time("Delay").orElse(Defaults.RESTART.delay()),
                policy.count("MaxAttempts"),
                policy.time("Window").orElse(Duration.ZERO));
    }

    private static Rollout rollout(RequestObject spec, String name) throws SpecException {
        if (!spec.has(name)) {
            return Defaults.ROLLOUT;
        }
        var rollout = spec.part(name);
        double ratio = rollout.ratio("MaxFailureRatio");
        if (!(ratio >= 0 && ratio <= 1)) {
            throw new SpecException("TaskSpec: update-maxfailureratio cannot be less than 0 or bigger than 1");
        }
        return new Rollout(
                rollout.count("Parallelism"),
                rollout.time("Delay").orElse(Duration.ZERO),
                rollout.time("Monitor").filter(time -> !time.isZero()).orElse(Defaults.ROLLOUT.monitor()),
                ratio,
                EnumValues.of(
                        Rollout.OnFailure.class,
                        rollout.text("FailureAction"),
                        Defaults.ROLLOUT.onFailure(),
                        "FailureAction"),
                EnumValues.of(Rollout.Order.class, rollout.text("Order"), Defaults.ROLLOUT.order(), "Order"));
    }

    private Placement placement(RequestObject placement) throws SpecException {
        var constraints = new ArrayList<Constraint>();
        for (var text : placement.texts("Constraints")) {
            switch (Constraint.parse(text)) {
                case Constraint.Parsed.Valid(var constraint) -> constraints.add(constraint);
                case Constraint.Parsed.Invalid(var why) -> throw new SpecException(why);
            }
        }
        var preferences = new ArrayList<String>();
        for (var preference : placement.parts("Preferences")) {
            preferences.add(preference.part("Spread").text("SpreadDescriptor"));
        }
        var platforms = new ArrayList<Platform>();
        for (var platform : placement.parts("Platforms")) {
            platforms.add(new Platform(platform.text("OS"), platform.text("Architecture")));
        }
        // If no platforms were requested, clients are shown the image's platforms and send those back.
        boolean ofImage = platforms.equals(before.placement().imagePlatforms());
        return new Placement(
                constraints,
                preferences,
                placement.count("MaxReplicas"),
                ofImage ? before.placement().platforms() : platforms,
                before.placement().imagePlatforms());
    }

    private List<NetworkAttachment> networks(RequestObject spec, RequestObject task) throws SpecException {
        var current = attachments(task.parts("Networks"));
        var deprecated = attachments(spec.parts("Networks"));
        if (!current.isEmpty() && !deprecated.isEmpty() && !current.equals(deprecated)) {
            spec.warn("Networks", "was ignored because TaskTemplate.Networks is set");
        }
        return current.isEmpty() ? deprecated : current;
    }

    private List<NetworkAttachment> attachments(List<RequestObject> networks) throws SpecException {
        var attachments = new TreeMap<String, NetworkAttachment>();
        for (var network : networks) {
            var name = known.network(network.text("Target"));
            var address = before.networks().stream()
                    .filter(attached -> attached.network().equals(name))
                    .findFirst()
                    .flatMap(NetworkAttachment::address);
            attachments.put(
                    name, new NetworkAttachment(name, network.texts("Aliases"), network.pairs("DriverOpts"), address));
        }
        return List.copyOf(attachments.values());
    }

    private List<PortSpec> ports(List<RequestObject> ports, EndpointMode endpoint) throws SpecException {
        var read = new ArrayList<PortSpec>();
        for (var port : ports) {
            var mode = EnumValues.of(
                    PortSpec.PublishMode.class, port.text("PublishMode"), Defaults.PUBLISH_MODE, "PublishMode");
            if (mode == PortSpec.PublishMode.INGRESS && endpoint == EndpointMode.DNSRR) {
                throw new SpecException("EndpointSpec: port published with ingress mode can't be used with dnsrr mode");
            }
            read.add(port(port, mode));
        }
        read.sort(ORDER);
        return read;
    }

    private PortSpec port(RequestObject port, PortSpec.PublishMode mode) throws SpecException {
        // Like Docker, the cluster only returns the name.
        var _ = port.text("Name");
        int target = port.count("TargetPort");
        int published = port.count("PublishedPort");
        if (target < 1 || target > 65_535 || published > 65_535) {
            throw new SpecException("EndpointSpec: invalid port " + (published > 65_535 ? published : target)
                    + ": must be between 1 and 65535");
        }
        var protocol =
                EnumValues.of(PortSpec.Protocol.class, port.text("Protocol"), Defaults.PROTOCOL, "port protocol");
        var outside = published == 0 ? Optional.<Integer>empty() : Optional.of(published);
        var same = before.ports().stream()
                .filter(own -> own.target() == target
                        && own.published().equals(outside)
                        && own.protocol() == protocol
                        && own.mode() == mode)
                .findFirst();
        var host = port.given("HostIP").or(() -> same.flatMap(PortSpec::hostAddress));
        return new PortSpec(
                target,
                outside,
                protocol,
                mode,
                host,
                same.flatMap(PortSpec::park),
                same.map(PortSpec::proxyProtocol).orElse(false));
    }
}
