package io.stackctl.node.engineapi.swarm;

import io.stackctl.cluster.Node;
import io.stackctl.node.engineapi.http.ApiRequest;
import io.stackctl.node.engineapi.http.ApiResponse;
import io.stackctl.node.engineapi.swarm.SwarmEndpoints.Call;
import io.stackctl.standby.OnlyCopies;
import io.stackctl.wire.engine.EnumValues;
import io.stackctl.wire.engine.RequestObject;
import io.stackctl.wire.engine.SpecException;
import java.util.List;
import java.util.Optional;

/** Updates and removes nodes. */
final class NodeWrites implements SwarmEndpoints.Group {
    private final Cluster cluster;
    private final Changes changes;

    NodeWrites(Cluster cluster, Changes changes) {
        this.cluster = cluster;
        this.changes = changes;
    }

    @Override
    public Optional<Call> find(String method, List<String> path) {
        if (path.size() < 2 || !path.getFirst().equals("nodes")) {
            return Optional.empty();
        }
        if (method.equals("POST") && path.size() == 3 && path.getLast().equals("update")) {
            return Optional.of(request -> update(request, path.get(1)));
        }
        return method.equals("DELETE") && path.size() == 2
                ? Optional.of(request -> remove(request, path.get(1)))
                : Optional.empty();
    }

    private ApiResponse update(ApiRequest request, String nameOrId) throws ApiException, InterruptedException {
        long version = Versions.of("node", request.path());
        var body = new RequestObject("NodeSpec", Bodies.read(request));
        var node = NodeReads.find(cluster.state(), nameOrId);
        try {
            var role = EnumValues.parse(Node.Role.class, body.text("Role"), "Role");
            var availability = EnumValues.parse(Node.Availability.class, body.text("Availability"), "Availability");
            Versions.check(version, SpecHashVersion.of(node));
            changes.updateNode(node, role, availability, body.pairs("Labels"));
        } catch (SpecException invalid) {
            throw ApiException.of(invalid);
        }
        return Bodies.empty(200);
    }

    private ApiResponse remove(ApiRequest request, String nameOrId) throws ApiException, InterruptedException {
        var state = cluster.state();
        var node = NodeReads.find(state, nameOrId);
        boolean force = request.path().flag("force");
        boolean isRemovable = node.role() == Node.Role.WORKER && node.status().state() != Node.State.READY;
        Optional<String> warning = OnlyCopies.removalWarning(state, node.id());
        if (!force && isRemovable && warning.isPresent()) {
            // Docker's response has no field for a warning, so only a refusal reaches the user.
            throw new ApiException(409, warning.get() + ". To remove the node anyway, add --force");
        }
        changes.removeNode(node.id().value(), force);
        return Bodies.empty(200);
    }
}
