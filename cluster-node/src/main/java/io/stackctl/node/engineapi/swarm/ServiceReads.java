package io.stackctl.node.engineapi.swarm;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.SpecVersion;
import io.stackctl.cluster.Task;
import io.stackctl.inspect.DefaultValues;
import io.stackctl.inspect.Fields;
import io.stackctl.inspect.ServiceCounts;
import io.stackctl.inspect.ServiceDetails;
import io.stackctl.inspect.StateObjects;
import io.stackctl.node.engineapi.http.ApiPath;
import io.stackctl.port.TargetChange;
import io.stackctl.release.Scaling;
import io.stackctl.rollout.VirtualIps;
import io.stackctl.spec.Mode;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.template.Value;
import io.stackctl.wire.engine.SubmittedJson;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Lists and inspects services. */
final class ServiceReads {
    private static final List<String> FILTER_KEYS = List.of("id", "name", Filters.LABEL, "mode", "runtime");

    private final ClusterState state;
    private final StateObjects objects;

    ServiceReads(ClusterState state) {
        this.state = state;
        this.objects = new StateObjects(state);
    }

    static Stream<Service> all(ClusterState state) {
        return state.services().values().filter(service -> !service.removing());
    }

    static Service find(ClusterState state, String nameOrId) throws ApiException {
        return ObjectResolver.resolve(
                "service", nameOrId, () -> all(state), service -> service.id().value(), Service::name);
    }

    List<Fields> list(ApiPath path) throws ApiException {
        var filters = Filters.of(path, FILTER_KEYS);
        boolean withStatus = StrictFlag.of(path, "status");
        var down = withStatus ? downNodes() : List.<NodeId>of();
        return all(state)
                .filter(service -> matches(service, filters))
                .sorted(Comparator.comparing(Service::name))
                .map(service -> {
                    var fields = render(service, DefaultValues.LEFT_OUT);
                    return withStatus ? fields.object("ServiceStatus", counts(service, down)) : fields;
                })
                .toList();
    }

    private boolean matches(Service service, Filters filters) {
        var spec = state.spec(service);
        return filters.anyMatch("id", service.id().value(), String::startsWith)
                && filters.anyMatch("name", service.name(), String::startsWith)
                && filters.matchesLabels(Filters.LABEL, spec.labels())
                && filters.anyMatch("mode", mode(spec.mode()), String::equals)
                && filters.anyMatch("runtime", "container", String::equals);
    }

    private static String mode(Mode mode) {
        return switch (mode) {
            case Mode.Replicated _ -> "replicated";
            case Mode.Global _ -> "global";
            case Mode.ReplicatedJob _ -> "replicated-job";
            case Mode.GlobalJob _ -> "global-job";
        };
    }

    Fields render(Service service, DefaultValues defaults) {
        var spec = state.spec(service);
        var previous = previous(service);
        var fields = ServiceDetails.of(
                service,
                spec,
                previous,
                ServiceDetails.addresses(service.withAddresses(VirtualIps.inUse(state, service)), objects),
                shownSpec -> SubmittedJson.of(shownSpec, objects, defaults));
        boolean settledInPlace =
                service.progress() instanceof Progress.Settled && !lastUpdateReplacedTasks(spec, previous);
        if (settledInPlace || isScaling(service, spec, previous)) {
            fields.without("UpdateStatus");
        }
        if (spec.mode().job()) {
            fields.object("JobStatus", job(service));
        }
        return fields;
    }

    /**
     * Whether the last update replaced tasks or their target ports. Any other, such as scaling, must have no update status,
     * because clients that see a completed update do not wait for the tasks.
     */
    private static boolean lastUpdateReplacedTasks(ServiceSpec spec, Optional<ServiceSpec> previous) {
        return !spec.mode().job()
                && !previous.filter(before -> spec.keepsTasksOf(before)
                                && TargetChange.between(before, spec).isEmpty()
                                && spec.placement()
                                        .constraints()
                                        .equals(before.placement().constraints()))
                        .isPresent();
    }

    /** Scaling never reports "completed", so a client that saw "updating" could wait forever. A failure is reported. */
    private static boolean isScaling(Service service, ServiceSpec spec, Optional<ServiceSpec> previous) {
        return service.progress() instanceof Progress.Rolling rolling
                && rolling.direction() == Progress.Direction.FORWARD
                && previous.filter(before -> !before.mode().equals(spec.mode()) && Scaling.only(before, spec))
                        .isPresent();
    }

    private Optional<ServiceSpec> previous(Service service) {
        return service.previous()
                .map(version -> new SpecKey(service.id(), version))
                .flatMap(state.specs()::get);
    }

    /** Each spec version of a job is a new iteration, counted from 0. */
    static long iteration(SpecVersion version) {
        return version.value() - SpecVersion.FIRST.value();
    }

    private static Fields job(Service service) {
        return new Fields()
                .object("JobIteration", new Fields().number("Index", iteration(service.version())))
                .text("LastExecution", service.updatedAt().toString());
    }

    private List<NodeId> downNodes() {
        return state.nodes()
                .values()
                .filter(node -> node.status().state() == Node.State.DOWN)
                .map(Node::id)
                .toList();
    }

    private Fields counts(Service service, List<NodeId> down) {
        List<Task> tasks = state.tasks().of(service.id()).values().toList();
        var counts = ServiceCounts.of(service, state.spec(service).mode(), tasks, down);
        // In Docker, a job's desired task count does not decrease as tasks complete.
        long wanted = !service.stopped() && state.spec(service).mode() instanceof Mode.ReplicatedJob job
                ? job.concurrent()
                : counts.wanted();
        return new Fields()
                .put("RunningTasks", Value.of(counts.running()))
                .put("DesiredTasks", Value.of(wanted))
                .put("CompletedTasks", Value.of(counts.completed()));
    }
}
