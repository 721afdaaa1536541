package io.stackctl.inspect;

import static io.stackctl.template.Shape.Struct.EMPTY;

import io.stackctl.spec.ContainerSpec;
import io.stackctl.spec.Defaults;
import io.stackctl.spec.LogDriver;
import io.stackctl.spec.Mode;
import io.stackctl.spec.NetworkAttachment;
import io.stackctl.spec.NetworkSpec;
import io.stackctl.spec.Placement;
import io.stackctl.spec.Platform;
import io.stackctl.spec.PortSpec;
import io.stackctl.spec.Resources;
import io.stackctl.spec.Resources.Limit;
import io.stackctl.spec.Resources.Reservation;
import io.stackctl.spec.Restart;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.template.Shape;
import io.stackctl.template.Value;
import java.util.List;
import java.util.Locale;
import java.util.Map.Entry;
import java.util.Optional;

/** Declares the Engine API format of a service spec. Inspect, its templates and {@code stackctl convert} all use it. */
public final class SpecDetails {
    private static final JsonType<Limit> LIMIT = new JsonType<Limit>()
            .number("NanoCPUs", Limit::nanoCpus)
            .number("MemoryBytes", Limit::memoryBytes)
            .number("Pids", Limit::pids);

    private static final JsonType<Entry<String, Long>> DISCRETE =
            new JsonType<Entry<String, Long>>().text("Kind", Entry::getKey).number("Value", Entry::getValue);

    private static final JsonType<Entry<String, Long>> GENERIC = new JsonType<Entry<String, Long>>()
            .templateOnlyFields(EMPTY.with(EMPTY.texts("Kind", "Value"), "NamedResourceSpec"))
            .object("DiscreteResourceSpec", DISCRETE, entry -> entry);

    private static final JsonType<Reservation> RESERVATION = new JsonType<Reservation>()
            .number("NanoCPUs", Reservation::nanoCpus)
            .number("MemoryBytes", Reservation::memoryBytes)
            .objects(
                    "GenericResources",
                    GENERIC,
                    spec -> List.copyOf(spec.generic().entrySet()));

    private static final JsonType<Resources> RESOURCES = new JsonType<Resources>()
            .object("Limits", LIMIT, Resources::limit)
            .object("Reservations", RESERVATION, Resources::reservation);

    private static final JsonType<String> PREFERENCE = new JsonType<String>()
            .object("Spread", new JsonType<String>().text("SpreadDescriptor", label -> label), label -> label);

    private static final JsonType<Platform> PLATFORM = new JsonType<Platform>()
            .text("Architecture", Platform::architecture)
            .text("OS", Platform::os);

    private static final JsonType<Placement> PLACEMENT = new JsonType<Placement>()
            .texts(
                    "Constraints",
                    spec -> spec.constraints().stream().map(Object::toString).toList())
            .objects("Preferences", PREFERENCE, Placement::preferences)
            .number("MaxReplicas", Placement::maxReplicasPerNode)
            .objects(
                    "Platforms",
                    PLATFORM,
                    spec -> spec.platforms().isEmpty() ? spec.imagePlatforms() : spec.platforms());

    private static final JsonType<Attachment> ATTACHMENT = new JsonType<Attachment>()
            .text("Target", Attachment::target)
            .texts("Aliases", attachment -> attachment.spec().aliases())
            .pairs("DriverOpts", attachment -> attachment.spec().driverOptions());

    private static final JsonType<Restart> RESTART = new JsonType<Restart>()
            .text("Condition", restart -> word(restart.condition()))
            .numberOrZero("Delay", restart -> restart.delay().toNanos())
            .numberOrZero("MaxAttempts", Restart::maxAttempts)
            .number("Window", restart -> restart.window().toNanos());

    private static final JsonType<LogDriver> LOG_DRIVER =
            new JsonType<LogDriver>().text("Name", LogDriver::name).pairs("Options", LogDriver::options);

    private static final JsonType<View> TEMPLATE = new JsonType<View>()
            .object("ContainerSpec", ContainerDetails.CONTAINER, view -> view)
            .object("Resources", RESOURCES, view -> view.spec().resources())
            .object("Placement", PLACEMENT, view -> view.spec().placement())
            .objects("Networks", ATTACHMENT, View::attachments)
            .optionalObject(
                    "RestartPolicy",
                    RESTART,
                    view -> view.unlessDefault(view.spec().restart(), Defaults.RESTART))
            .optionalObject("LogDriver", LOG_DRIVER, view -> view.container().logDriver())
            .numberOrZero("ForceUpdate", view -> view.spec().forceUpdate())
            .text("Runtime", _ -> "container");

    private static final JsonType<Mode.Replicated> REPLICATED =
            new JsonType<Mode.Replicated>().numberOrZero("Replicas", Mode.Replicated::replicas);

    private static final JsonType<Mode.ReplicatedJob> JOB = new JsonType<Mode.ReplicatedJob>()
            .numberOrZero("MaxConcurrent", Mode.ReplicatedJob::concurrent)
            .numberOrZero("TotalCompletions", Mode.ReplicatedJob::completions);

    private static final JsonType<Mode> MODE = new JsonType<Mode>()
            .optionalObject("Replicated", REPLICATED, JsonType.ofType(Mode.Replicated.class))
            .optionalObject("Global", new JsonType<>(), JsonType.ofType(Mode.Global.class))
            .optionalObject("ReplicatedJob", JOB, JsonType.ofType(Mode.ReplicatedJob.class))
            .optionalObject("GlobalJob", new JsonType<>(), JsonType.ofType(Mode.GlobalJob.class));

    private static final JsonType<Rollout> ROLLOUT = new JsonType<Rollout>()
            .numberOrZero("Parallelism", Rollout::parallelism)
            .number("Delay", rollout -> rollout.delay().toNanos())
            .text("FailureAction", rollout -> word(rollout.onFailure()))
            .number("Monitor", rollout -> rollout.monitor().toNanos())
            .value(
                    "MaxFailureRatio",
                    Shape.Scalar.DECIMAL,
                    one -> Optional.of(new Value.Decimal(one.maxFailureRatio())))
            .text("Order", rollout -> word(rollout.order()));

    static final JsonType<PortSpec> PORT = new JsonType<PortSpec>()
            .templateOnlyFields(EMPTY.texts("Name"))
            .text("Protocol", port -> port.protocol().text())
            .number("TargetPort", PortSpec::target)
            .number("PublishedPort", port -> port.published().orElse(0))
            .text("PublishMode", port -> word(port.mode()))
            .optionalText("HostIP", PortSpec::hostAddress);

    static final JsonType<ServiceSpec> ENDPOINT = new JsonType<ServiceSpec>()
            .text("Mode", spec -> word(spec.endpointMode()))
            .objects("Ports", PORT, ServiceSpec::ports);

    private static final JsonType<View> SERVICE = new JsonType<View>()
            .text("Name", view -> view.spec().name())
            .value(
                    "Labels",
                    new Shape.Dictionary(),
                    view -> Optional.of(Value.of(view.spec().labels())))
            .object("TaskTemplate", TEMPLATE, view -> view)
            .object("Mode", MODE, view -> view.spec().mode())
            .object("EndpointSpec", ENDPOINT, View::spec)
            .optionalObject(
                    "UpdateConfig",
                    ROLLOUT,
                    view -> view.unlessDefault(view.spec().update().withSwarmDefaults(), Defaults.ROLLOUT))
            .optionalObject(
                    "RollbackConfig",
                    ROLLOUT,
                    view -> view.unlessDefault(view.spec().rollback().withSwarmDefaults(), Defaults.ROLLOUT))
            .templateOnlyFields(EMPTY.several("Networks", ATTACHMENT.shape()));

    /** All fields that a service spec can have. */
    public static final Shape.Struct SHAPE = SERVICE.shape();

    /** A spec together with the lookups and options needed to render it. */
    record View(ServiceSpec spec, KnownObjects known, DefaultValues defaults) {
        ContainerSpec container() {
            return spec.container();
        }

        <T> Optional<T> unlessDefault(T value, T defaultValue) {
            return defaults == DefaultValues.LEFT_OUT && value.equals(defaultValue)
                    ? Optional.empty()
                    : Optional.of(value);
        }

        private List<Attachment> attachments() {
            return networks(spec).stream()
                    .map(network -> new Attachment(network, known))
                    .toList();
        }
    }

    private record Attachment(NetworkAttachment spec, KnownObjects known) {
        String target() {
            return known.network(spec.network())
                    .map(found -> found.id().value())
                    .orElse(spec.network());
        }
    }

    private SpecDetails() {}

    public static Value.Struct json(ServiceSpec spec, KnownObjects known, DefaultValues defaults) {
        return SERVICE.write(new View(spec, known, defaults)).value();
    }

    /** Renders the task template of a service spec, for the {@code .Spec} field of a task. */
    static Fields template(ServiceSpec spec, KnownObjects known, DefaultValues defaults) {
        return TEMPLATE.write(new View(spec, known, defaults)).without("Runtime");
    }

    /** The networks that the user specified. Omits the ingress network, which is attached automatically. */
    public static List<NetworkAttachment> networks(ServiceSpec spec) {
        return spec.networks().stream()
                .filter(attachment -> !attachment.network().equals(NetworkSpec.INGRESS))
                .toList();
    }

    /** The Engine API name of an enum constant. */
    public static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
