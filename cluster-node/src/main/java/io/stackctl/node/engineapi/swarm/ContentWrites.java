package io.stackctl.node.engineapi.swarm;

import io.stackctl.cluster.Bytes;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Service;
import io.stackctl.inspect.Fields;
import io.stackctl.node.control.request.ContentVault;
import io.stackctl.node.engineapi.http.ApiAnswer;
import io.stackctl.node.engineapi.http.ApiRequest;
import io.stackctl.node.engineapi.swarm.SwarmEndpoints.Call;
import io.stackctl.plan.ObjectKind;
import io.stackctl.spec.ContainerSpec;
import io.stackctl.wire.engine.Part;
import io.stackctl.wire.engine.SpecException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** Making, changing and removing secrets and configs. */
final class ContentWrites implements SwarmEndpoints.Group {
    /** How long tasks may take to end; longer than most are given to stop. */
    private static final Duration TASKS_END = Duration.ofMinutes(1);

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

    private ContentReads all(ObjectKind kind) throws ApiException, InterruptedException {
        var state = cluster.state();
        return kind == ObjectKind.SECRET ? ContentReads.secrets(state) : ContentReads.configs(state);
    }

    private ApiAnswer create(ObjectKind kind, ApiRequest request) throws ApiException, InterruptedException {
        var body = new Part(kind == ObjectKind.SECRET ? "SecretSpec" : "ConfigSpec", Bodies.read(request));
        // Refused here with the right status when this node is no manager, before anything of the secret goes on.
        var _ = cluster.state();
        try {
            if (!body.part("Driver").text("Name").isEmpty()) {
                throw ApiException.invalid("secrets cannot come from a driver here: give the content itself");
            }
            var id = changes.createContent(
                    kind,
                    body.text("Name"),
                    body.pairs("Labels"),
                    data(body.text("Data")),
                    body.part("Templating").given("Name"));
            return Bodies.of(201, new Fields().text("ID", id).value());
        } catch (SpecException wrong) {
            throw ApiException.of(wrong);
        }
    }

    private static Bytes data(String encoded) throws ApiException {
        try {
            return Bytes.of(Base64.getDecoder().decode(encoded));
        } catch (IllegalArgumentException wrong) {
            throw ApiException.invalid("invalid JSON: Data is not encoded in base64");
        }
    }

    /** Only labels change. Clients send what they have again with each deploy, mostly for nothing. */
    private ApiAnswer update(ObjectKind kind, ApiRequest request, String nameOrId)
            throws ApiException, InterruptedException {
        long version = Versions.of(kind.text(), request.path());
        var body = new Part(kind == ObjectKind.SECRET ? "SecretSpec" : "ConfigSpec", Bodies.read(request));
        var content = all(kind).find(nameOrId);
        Versions.check(version, SpecNumber.ofLabels(content.labels()));
        SortedMap<String, String> labels;
        try {
            var name = body.text("Name");
            boolean renamed = !name.isEmpty() && !name.equals(content.name());
            boolean other = body.has("Data") && !holds(content, kind, data(body.text("Data")));
            if (renamed || other) {
                throw ApiException.invalid(
                        "rpc error: code = InvalidArgument desc = only updates to Labels are allowed");
            }
            labels = body.pairs("Labels");
        } catch (SpecException wrong) {
            throw ApiException.of(wrong);
        }
        if (!labels.equals(content.labels())) {
            changes.labelContent(kind, content.id(), labels);
        }
        return Bodies.nothing(200);
    }

    private boolean holds(ContentReads.Content content, ObjectKind kind, Bytes data)
            throws ApiException, InterruptedException {
        var bytes = data.toArray();
        var key = cluster.state().settings().contentKey();
        var version = kind == ObjectKind.SECRET && key.isPresent()
                ? new ContentVault(key.get()).secretVersion(content.name(), bytes)
                : ContentVault.configVersion(bytes);
        return version.templated(content.version().templating()).equals(content.version());
    }

    /**
     * Clients remove a stack's services and then at once what those used. Docker's services are gone by then; the tasks of ours end
     * first, and need what they have until they did. What a stack owns goes with it.
     */
    private ApiAnswer remove(ObjectKind kind, String nameOrId) throws ApiException, InterruptedException {
        if (ContentReads.leaves(cluster.state(), kind, nameOrId)) {
            return Bodies.nothing(204);
        }
        var content = all(kind).find(nameOrId);
        long end = System.nanoTime() + TASKS_END.toNanos();
        while (true) {
            try {
                changes.removeContent(kind, content.id(), StackLabel.of(content.labels()));
                return Bodies.nothing(204);
            } catch (ApiException refused) {
                var state = cluster.state();
                if (!isLeftByAll(state, kind, content.name()) || System.nanoTime() > end) {
                    throw refused;
                }
                var _ = cluster.after(state, TASKS_END);
            }
        }
    }

    /** Services use it, and all that do are on their way out. */
    private static boolean isLeftByAll(ClusterState state, ObjectKind kind, String name) {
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
