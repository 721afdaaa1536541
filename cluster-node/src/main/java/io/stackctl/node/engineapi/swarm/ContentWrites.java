package io.stackctl.node.engineapi.swarm;

import io.stackctl.cluster.Bytes;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Service;
import io.stackctl.inspect.Fields;
import io.stackctl.node.control.request.ContentVault;
import io.stackctl.node.engineapi.http.ApiRequest;
import io.stackctl.node.engineapi.http.ApiResponse;
import io.stackctl.node.engineapi.swarm.SwarmEndpoints.Call;
import io.stackctl.plan.ObjectKind;
import io.stackctl.spec.ContainerSpec;
import io.stackctl.wire.engine.RequestObject;
import io.stackctl.wire.engine.SpecException;
import io.stackctl.wire.retry.Deadline;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** Creates, updates and removes secrets and configs. */
final class ContentWrites implements SwarmEndpoints.Group {
    /** How long to wait for tasks to stop. Longer than most stop grace periods. */
    private static final Duration TASK_STOP_TIMEOUT = Duration.ofMinutes(1);

    private final Cluster cluster;
    private final Changes changes;

    ContentWrites(Cluster cluster, Changes changes) {
        this.cluster = cluster;
        this.changes = changes;
    }

    @Override
    public Optional<Call> find(String method, List<String> path) {
        if (path.size() < 2) {
            return Optional.empty();
        }
        return switch (path.getFirst()) {
            case "secrets" -> find(ObjectKind.SECRET, method, path);
            case "configs" -> find(ObjectKind.CONFIG, method, path);
            default -> Optional.empty();
        };
    }

    private Optional<Call> find(ObjectKind kind, String method, List<String> path) {
        if (method.equals("POST") && path.size() == 2 && path.getLast().equals("create")) {
            return Optional.of(request -> create(kind, request));
        }
        if (method.equals("POST") && path.size() == 3 && path.getLast().equals("update")) {
            return Optional.of(request -> update(kind, request, path.get(1)));
        }
        return method.equals("DELETE") && path.size() == 2
                ? Optional.of(_ -> remove(kind, path.get(1)))
                : Optional.empty();
    }

    private ContentReads reads(ObjectKind kind) throws ApiException, InterruptedException {
        var state = cluster.state();
        return kind == ObjectKind.SECRET ? ContentReads.secrets(state) : ContentReads.configs(state);
    }

    private ApiResponse create(ObjectKind kind, ApiRequest request) throws ApiException, InterruptedException {
        var body = new RequestObject(kind == ObjectKind.SECRET ? "SecretSpec" : "ConfigSpec", Bodies.read(request));
        // Fail here with the correct status if this node is not a manager, before the secret is sent anywhere.
        cluster.requireLeader();
        try {
            if (!body.object("Driver").text("Name").isEmpty()) {
                throw ApiException.invalid("secret drivers are not supported: provide the secret's data directly");
            }
            var id = changes.createContent(
                    kind,
                    body.text("Name"),
                    body.pairs("Labels"),
                    data(body.text("Data")),
                    body.object("Templating").optionalText("Name"));
            return Bodies.of(201, new Fields().text("ID", id).value());
        } catch (SpecException invalid) {
            throw ApiException.of(invalid);
        }
    }

    private static Bytes data(String encoded) throws ApiException {
        try {
            return Bytes.of(Base64.getDecoder().decode(encoded));
        } catch (IllegalArgumentException invalid) {
            throw ApiException.invalid("invalid JSON: Data is not valid base64");
        }
    }

    /** Only labels can change. Clients resend the object with every deploy, usually unchanged. */
    private ApiResponse update(ObjectKind kind, ApiRequest request, String nameOrId)
            throws ApiException, InterruptedException {
        long version = Versions.of(kind.text(), request.path());
        var body = new RequestObject(kind == ObjectKind.SECRET ? "SecretSpec" : "ConfigSpec", Bodies.read(request));
        var content = reads(kind).find(nameOrId);
        Versions.check(version, SpecHashVersion.ofLabels(content.labels()));
        SortedMap<String, String> labels;
        try {
            var name = body.text("Name");
            boolean renamed = !name.isEmpty() && !name.equals(content.name());
            boolean dataChanged = body.has("Data") && !hasData(content, kind, data(body.text("Data")));
            if (renamed || dataChanged) {
                throw ApiException.invalid(
                        "rpc error: code = InvalidArgument desc = only updates to Labels are allowed");
            }
            labels = body.pairs("Labels");
        } catch (SpecException invalid) {
            throw ApiException.of(invalid);
        }
        if (!labels.equals(content.labels())) {
            changes.labelContent(kind, content.id(), labels);
        }
        return Bodies.empty(200);
    }

    private boolean hasData(ContentReads.SecretOrConfig content, ObjectKind kind, Bytes data)
            throws ApiException, InterruptedException {
        var bytes = data.toArray();
        var key = cluster.state().settings().contentKey();
        var version = kind == ObjectKind.SECRET && key.isPresent()
                ? new ContentVault(key.get()).secretVersion(content.name(), bytes)
                : ContentVault.configVersion(bytes);
        return version.templated(content.version().templating()).equals(content.version());
    }

    /**
     * Removes the object, waiting if its only users are services that are being removed. Clients remove a stack's
     * services and then immediately its secrets and configs. In Docker the services are gone by then, but here their
     * tasks stop first and need these objects until they have stopped. Objects that a stack owns are removed with the
     * stack.
     */
    private ApiResponse remove(ObjectKind kind, String nameOrId) throws ApiException, InterruptedException {
        if (ContentReads.isBeingRemoved(cluster.state(), kind, nameOrId)) {
            return Bodies.empty(204);
        }
        var content = reads(kind).find(nameOrId);
        var deadline = Deadline.after(TASK_STOP_TIMEOUT);
        while (true) {
            try {
                changes.removeContent(kind, content.id(), StackLabel.of(content.labels()));
                return Bodies.empty(204);
            } catch (ApiException refused) {
                var state = cluster.state();
                if (!areAllUsersRemoving(state, kind, content.name()) || deadline.hasExpired()) {
                    throw refused;
                }
                var _ = cluster.awaitAfter(state, TASK_STOP_TIMEOUT);
            }
        }
    }

    /** Whether the object is in use only by services that are being removed. */
    private static boolean areAllUsersRemoving(ClusterState state, ObjectKind kind, String name) {
        var users = state.services()
                .values()
                .filter(service -> uses(state.spec(service).container(), kind, name))
                .toList();
        return !users.isEmpty() && users.stream().allMatch(Service::removing);
    }

    private static boolean uses(ContainerSpec container, ObjectKind kind, String name) {
        return (kind == ObjectKind.SECRET ? container.secrets() : container.configs())
                .stream().anyMatch(file -> file.name().equals(name));
    }
}
