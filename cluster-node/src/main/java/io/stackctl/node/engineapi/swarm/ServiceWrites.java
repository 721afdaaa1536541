package io.stackctl.node.engineapi.swarm;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.Stack;
import io.stackctl.inspect.Fields;
import io.stackctl.inspect.StateObjects;
import io.stackctl.node.engineapi.http.ApiRequest;
import io.stackctl.node.engineapi.http.ApiResponse;
import io.stackctl.node.engineapi.swarm.SwarmEndpoints.Call;
import io.stackctl.spec.Mode;
import io.stackctl.spec.NewService;
import io.stackctl.spec.RunOnce;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.template.Value;
import io.stackctl.wire.engine.RequestObject;
import io.stackctl.wire.engine.SpecException;
import io.stackctl.wire.engine.SpecReader;
import io.stackctl.wire.engine.SubmittedJson;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/** Creates, updates and removes services. */
final class ServiceWrites implements SwarmEndpoints.Group {
    private static final String AUTH_HEADER = "X-Registry-Auth";
    /** An empty JSON object in base64, which clients send when they have no credentials. */
    private static final String EMPTY_AUTH = "e30";

    private static final List<String> ENGINE_NETWORKS = List.of("host", "none", "bridge");

    private final Cluster cluster;
    private final Changes changes;

    ServiceWrites(Cluster cluster, Changes changes) {
        this.cluster = cluster;
        this.changes = changes;
    }

    @Override
    public Optional<Call> find(String method, List<String> path) {
        if (path.size() < 2 || !path.getFirst().equals("services")) {
            return Optional.empty();
        }
        if (method.equals("POST") && path.size() == 2 && path.getLast().equals("create")) {
            return Optional.of(this::create);
        }
        if (method.equals("POST") && path.size() == 3 && path.getLast().equals("update")) {
            return Optional.of(request -> update(request, path.get(1)));
        }
        return method.equals("DELETE") && path.size() == 2 ? Optional.of(_ -> remove(path.get(1))) : Optional.empty();
    }

    private ApiResponse create(ApiRequest request) throws ApiException, InterruptedException {
        var body = new RequestObject("ServiceSpec", Bodies.read(request));
        var state = cluster.state();
        var name = "service-" + UUID.randomUUID().toString().substring(0, 8);
        var spec = read(body, NewService.of(name, "none"), state);
        rejectNameInOtherCase(spec.name(), ServiceReads.all(state).map(Service::name));
        var created = changes.createService(spec, credentials(request), StackLabel.of(spec.labels()));
        return response(
                201,
                new Fields().text("ID", created.id()),
                Stream.concat(body.warnings().stream(), created.warnings().stream())
                        .toList());
    }

    /** Such services would share one DNS name. The leader refuses an identical name. */
    static void rejectNameInOtherCase(String name, Stream<String> existing) throws ApiException {
        if (existing.anyMatch(other -> other.equalsIgnoreCase(name) && !other.equals(name))) {
            throw new ApiException(
                    409,
                    "rpc error: code = AlreadyExists desc = name conflicts with an existing object: service " + name
                            + " already exists");
        }
    }

    private static ApiResponse response(int status, Fields fields, List<String> warnings) {
        return Bodies.of(
                status,
                fields.put("Warnings", warnings.isEmpty() ? Value.nothing() : Value.of(warnings))
                        .value());
    }

    private static ServiceSpec read(RequestObject body, ServiceSpec before, ClusterState state) throws ApiException {
        try {
            var spec = new SpecReader(before, new StateNames(state)).read(body);
            return spec.withSubmitted(SubmittedJson.toSubmittedForm(body, spec, new StateObjects(state)));
        } catch (SpecException invalid) {
            throw ApiException.of(invalid);
        }
    }

    private static Optional<String> credentials(ApiRequest request) {
        return request.header(AUTH_HEADER).filter(header -> !header.isBlank() && !header.startsWith(EMPTY_AUTH));
    }

    private ApiResponse update(ApiRequest request, String nameOrId) throws ApiException, InterruptedException {
        var body = Bodies.read(request);
        long version = Versions.of("service", request.path());
        var rollback = request.path().parameter("rollback").orElse("");
        var authFrom = request.path().parameter("registryAuthFrom").orElse("");
        if (!List.of("", "none", "previous").contains(rollback)) {
            throw new ApiException(500, "unrecognized rollback option " + rollback);
        }
        if (!List.of("", "spec", "previous-spec").contains(authFrom)) {
            throw new ApiException(500, "unsupported registryAuthFrom value");
        }
        var state = cluster.state();
        var service = ServiceReads.find(state, nameOrId);
        Versions.check(version, service.version().value());
        if (authFrom.equals("previous-spec") && service.previous().isEmpty()) {
            throw new ApiException(500, "service does not have a previous spec");
        }
        List<String> warnings;
        if (rollback.equals("previous")) {
            warnings = changes.rollbackService(service.id().value());
        } else {
            var running = state.spec(service);
            var submitted = new RequestObject("ServiceSpec", body);
            var sent = read(submitted, running, state);
            rejectNameOrModeChange(service, running.mode(), sent);
            var stack = isFromComposeFile(submitted, running, state)
                    ? StackLabel.of(sent.labels())
                    : Optional.<String>empty();
            var spec = stack.isPresent() ? ProtectionLabels.keep(running, sent) : sent;
            // A stopped service is reported with 0 replicas, and clients send that value back with their update.
            boolean staysStopped =
                    service.stopped() && stack.isEmpty() && spec.mode().equals(new Mode.Replicated(0));
            var wanted = staysStopped ? spec.withMode(running.mode()) : spec;
            var updateWarnings = changes.updateService(
                    service.id().value(), version, wanted, !staysStopped, credentials(request), stack);
            warnings = Stream.concat(submitted.warnings().stream(), updateWarnings.stream())
                    .toList();
        }
        return response(200, new Fields(), warnings);
    }

    /**
     * Whether the spec was built from a compose file and not from the service's current spec. An inspected spec has
     * network IDs, whereas a compose file has network names. A manual update is not a stack deploy, which never forces an update.
     */
    private static boolean isFromComposeFile(RequestObject spec, ServiceSpec running, ClusterState state)
            throws ApiException {
        try {
            var task = spec.object("TaskTemplate");
            var targets = new ArrayList<String>();
            for (var network : task.objects("Networks")) {
                targets.add(network.text("Target"));
            }
            if (targets.isEmpty()
                    || task.number("ForceUpdate") > running.forceUpdate()
                    || targets.stream().map(NetworkId::new).anyMatch(state.networks()::contains)) {
                return false;
            }
            // The engine's own networks have no ID, but only an inspected spec names its runtime.
            return !ENGINE_NETWORKS.containsAll(targets) || task.text("Runtime").isEmpty();
        } catch (SpecException invalid) {
            throw ApiException.of(invalid);
        }
    }

    private static void rejectNameOrModeChange(Service service, Mode running, ServiceSpec spec) throws ApiException {
        if (!spec.name().equals(service.name())) {
            throw new ApiException(501, "rpc error: code = Unimplemented desc = renaming services is not supported");
        }
        if (!spec.mode().getClass().equals(running.getClass())) {
            throw new ApiException(501, "rpc error: code = Unimplemented desc = service mode change is not allowed");
        }
    }

    private ApiResponse remove(String nameOrId) throws ApiException, InterruptedException {
        var state = cluster.state();
        if (state.services()
                .get(new ServiceId(nameOrId))
                .filter(leaving -> leaving.removing() && leaving.stack().isPresent())
                .isPresent()) {
            // Report success for a service that is already being removed. Clients remove a stack's services one by one,
            // and removing one can end the stack's release, which also removes a service that the release had created.
            return Bodies.empty(200);
        }
        var service = ServiceReads.find(state, nameOrId);
        var spec = state.spec(service);
        var stack = service.stack()
                .flatMap(state.stacks()::get)
                .map(Stack::name)
                .or(() -> RunOnce.source(spec).flatMap(_ -> StackLabel.of(spec.labels())));
        changes.removeService(service.id().value(), stack);
        return Bodies.empty(200);
    }
}
