package io.stackctl.simulation.operator;

import io.stackctl.cluster.NodeId;
import io.stackctl.fixtures.SpecBuilder;
import io.stackctl.simulation.engine.Images;
import io.stackctl.simulation.engine.Route;
import io.stackctl.spec.PortSpec;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.ServiceSpec.Dependencies;
import io.stackctl.spec.copy.ContainerSpecCopy;
import io.stackctl.spec.copy.ServiceSpecCopy;
import io.stackctl.spec.project.SharedNamespaces;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * A release that may change where a program listens.
 *
 * @param port the one port that the client uses
 * @param published whether the client comes through a published port, instead of calling the service by name
 * @param dropsExtra whether the new version lacks the {@code extra} listener
 */
public record ListenerEdit(
        EditCase.Baseline baseline,
        Layout layout,
        int port,
        boolean published,
        boolean healthCheck,
        Fate fate,
        Extra extra,
        boolean dropsExtra,
        Optional<NodeLoss> loss) {
    private static final int PUBLISHED_PORT = 8080;
    private static final int DEBUG_PORT = 9229;

    /** Not a high port, because a move between two of those looks like a port that the kernel assigns. */
    private static final int MOVED_PORT = 81;

    /** Long enough that it does not shorten the wait for a port. */
    private static final Duration PROGRESS_DEADLINE = Duration.ofMinutes(2);

    /** Which container runs the program. A sidecar listens in the network namespace of the edited service. */
    enum Layout {
        OWN_NAMESPACE,
        SIDECAR,
        SIDECAR_AND_NEW_OWNER,
        /** The old and the new owner of a global service run on one node, where the sidecar can then join neither. */
        SIDECAR_AND_OVERLAPPING_OWNERS
    }

    /** What the new version does with the client's port. If it moves, the published port's target follows. */
    enum Fate {
        KEPT,
        MOVED,
        LOOPBACK,
        IPV6_ONLY,
        CLOSED
    }

    /** A second listener of the old version, which no client needs. */
    enum Extra {
        NONE(""),
        METRICS("9100"),
        HIGH("41000"),
        LOOPBACK(Images.LOOPBACK + DEBUG_PORT),
        ON_DEMAND(Images.ON_DEMAND + DEBUG_PORT),
        PUBLISHED_ON_DEMAND(Images.ON_DEMAND + DEBUG_PORT),
        PUBLISHED_UNUSED("");

        private final String listener;

        Extra(String listener) {
            this.listener = listener;
        }

        /** Someone opens it in each task, long after its start. */
        boolean opensOnDemand() {
            return this == ON_DEMAND || this == PUBLISHED_ON_DEMAND;
        }

        boolean isReachable() {
            return this != NONE && this != LOOPBACK && this != PUBLISHED_UNUSED;
        }
    }

    /** The delay counts from the deploy. */
    record NodeLoss(NodeId node, Duration delay) {}

    public static ListenerEdit draw(long seed) {
        var random = new SplittableRandom(seed);
        Layout layout = random.nextInt(3) > 0
                ? Layout.OWN_NAMESPACE
                : pick(random, Layout.SIDECAR, Layout.SIDECAR_AND_NEW_OWNER, Layout.SIDECAR_AND_OVERLAPPING_OWNERS);
        var loss = new NodeLoss(
                new NodeId("n" + random.nextInt(EditScenario.NODES)),
                Duration.ofMillis(random.nextInt(pick(random, 1_000, 10_000, 30_000))));
        EditCase.Baseline baseline = switch (layout) {
            case OWN_NAMESPACE -> pick(random, EditCase.Baseline.values());
            // A deploy is refused if a sidecar's owner has several replicas.
            case SIDECAR, SIDECAR_AND_NEW_OWNER ->
                pick(random, EditCase.Baseline.ONE_REPLICA, EditCase.Baseline.GLOBAL);
            case SIDECAR_AND_OVERLAPPING_OWNERS -> EditCase.Baseline.GLOBAL;
        };
        boolean published = random.nextBoolean();
        Extra extra = pick(random, Extra.values());
        return new ListenerEdit(
                baseline,
                layout,
                pick(random, 80, 50_051),
                published,
                random.nextBoolean(),
                random.nextInt(3) == 0 ? Fate.KEPT : pick(random, Fate.values()),
                extra,
                random.nextBoolean(),
                random.nextInt(3) == 0 ? Optional.of(loss) : Optional.empty());
    }

    @SafeVarargs
    private static <T> T pick(SplittableRandom random, T... choices) {
        return choices[random.nextInt(choices.length)];
    }

    /** A name does not translate ports, so only the client of a published port follows a move. */
    boolean isCorrect() {
        return fate == Fate.KEPT || (fate == Fate.MOVED && published);
    }

    Route route() {
        return published
                ? new Route.PublishedPort(publish(PUBLISHED_PORT, port), PUBLISHED_PORT)
                : new Route.ServiceName("one", "alias", port);
    }

    /** The service that has the client's address. */
    ServiceSpec service(boolean edited) {
        var ports = new ArrayList<PortSpec>();
        if (published) {
            ports.add(publish(PUBLISHED_PORT, edited && fate == Fate.MOVED ? MOVED_PORT : port));
        }
        if (extra == Extra.PUBLISHED_ON_DEMAND || extra == Extra.PUBLISHED_UNUSED) {
            ports.add(publish(DEBUG_PORT, DEBUG_PORT));
        }
        ServiceSpec spec = ServiceSpecCopy.of(settings()).ports(ports).build();
        return layout == Layout.OWN_NAMESPACE
                ? withProgram(spec, edited)
                : withImage(spec, List.of(), edited && layout != Layout.SIDECAR);
    }

    List<ServiceSpec> sidecars(boolean edited) {
        if (layout == Layout.OWN_NAMESPACE) {
            return List.of();
        }
        ServiceSpec settings = settings();
        var labels = new TreeMap<>(settings.container().labels());
        labels.put(SharedNamespaces.Kind.NETWORK.label(), "web");
        ServiceSpec sidecar = ServiceSpecCopy.of(settings)
                .name(EditScenario.STACK + "_app")
                .ports(List.of())
                .dependencies(
                        Optional.of(new Dependencies(new TreeMap<>(Map.of("web", Dependencies.Condition.STARTED)))))
                .networks(SpecBuilder.service("app").on("none").build().networks())
                .container(ContainerSpecCopy.of(settings.container())
                        .labels(labels)
                        .build())
                .build();
        // Two programs cannot listen on one port of a namespace.
        ServiceSpec stopsFirst =
                EditCase.apply(sidecar, EditCase.parse("update.order STOP_FIRST; rollback.order STOP_FIRST"));
        return List.of(withProgram(stopsFirst, edited));
    }

    private ServiceSpec settings() {
        ServiceSpec spec = SpecFields.with(baseline.spec(), "timings.progressDeadline", progressDeadline());
        if (extra.opensOnDemand() && !dropsExtra) {
            // The port then opens in the first new task before the last one starts. An update delay would hide a wait.
            spec = SpecFields.with(spec, "timings.drain", Images.DEMAND_DELAY.dividedBy(2));
        }
        return layout == Layout.SIDECAR_AND_OVERLAPPING_OWNERS
                ? EditCase.apply(spec, EditCase.parse("update.order START_FIRST"))
                : spec;
    }

    /** A first published port that opens within the deadline cannot be told from that of a slow server. */
    private Duration progressDeadline() {
        return extra == Extra.PUBLISHED_ON_DEMAND && !published
                ? Images.DEMAND_DELAY.minusSeconds(10)
                : PROGRESS_DEADLINE;
    }

    private ServiceSpec withProgram(ServiceSpec spec, boolean edited) {
        String main = switch (edited ? fate : Fate.KEPT) {
            case KEPT -> String.valueOf(port);
            case MOVED -> String.valueOf(MOVED_PORT);
            case LOOPBACK -> Images.LOOPBACK + port;
            case IPV6_ONLY -> Images.IPV6_ONLY + port;
            case CLOSED -> "";
        };
        ServiceSpec checked =
                healthCheck ? EditCase.apply(spec, EditCase.parse("container.healthcheck Healthcheck")) : spec;
        return withImage(checked, List.of(main, edited && dropsExtra ? "" : extra.listener), edited);
    }

    private static ServiceSpec withImage(ServiceSpec spec, List<String> listeners, boolean edited) {
        var parts = new ArrayList<>(listeners);
        parts.removeIf(String::isEmpty);
        parts.add(edited ? "new" : "old");
        return SpecFields.with(spec, "container.image", Images.LISTENS_ON + String.join(".", parts));
    }

    private static PortSpec publish(int number, int target) {
        return new PortSpec(
                target,
                Optional.of(number),
                PortSpec.Protocol.TCP,
                PortSpec.PublishMode.INGRESS,
                Optional.empty(),
                Optional.empty(),
                false);
    }
}
