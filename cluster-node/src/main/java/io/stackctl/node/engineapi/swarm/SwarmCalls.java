package io.stackctl.node.engineapi.swarm;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.Trust;
import io.stackctl.inspect.Fields;
import io.stackctl.node.engineapi.http.ApiRequest;
import io.stackctl.node.engineapi.http.ApiResponse;
import io.stackctl.node.engineapi.swarm.SwarmEndpoints.Call;
import io.stackctl.node.store.StoreLimits;
import io.stackctl.template.Value;
import io.stackctl.wire.engine.RequestObject;
import io.stackctl.wire.engine.SpecException;
import java.util.List;
import java.util.Optional;

/** Handles the swarm endpoints: cluster settings, join tokens and the unlock key. */
final class SwarmCalls implements SwarmEndpoints.Group {
    private final Cluster cluster;
    private final SwarmChanges changes;

    SwarmCalls(Cluster cluster, SwarmChanges changes) {
        this.cluster = cluster;
        this.changes = changes;
    }

    @Override
    public Optional<Call> find(String method, List<String> path) {
        return path.isEmpty() || !path.getFirst().equals("swarm")
                ? Optional.empty()
                : switch (method + " " + String.join("/", path)) {
                    case "GET swarm" -> Optional.of(_ -> inspect());
                    case "GET swarm/unlockkey" ->
                        Optional.of(_ -> {
                            var _ = cluster.state();
                            return Bodies.of(new Fields().put("UnlockKey", Value.of(changes.unlockKey(false))));
                        });
                    case "POST swarm/update" -> Optional.of(this::update);
                    case "POST swarm/leave" -> Optional.of(this::leave);
                    case "POST swarm/init", "POST swarm/join", "POST swarm/unlock" ->
                        Optional.of(_ -> rejectMembershipCommand(path.getLast()));
                    default -> Optional.empty();
                };
    }

    private ApiResponse inspect() throws ApiException, InterruptedException {
        var state = cluster.state();
        return Bodies.of(SwarmReads.cluster(state)
                .object(
                        "JoinTokens",
                        new Fields()
                                .text("Worker", changes.joinToken(Node.Role.WORKER, false))
                                .text("Manager", changes.joinToken(Node.Role.MANAGER, false))));
    }

    /** Never forwarded to the engine, which would create or join its own Docker swarm by accident. */
    private ApiResponse rejectMembershipCommand(String command) throws ApiException, InterruptedException {
        if (cluster.self().state() == LocalNode.State.ACTIVE) {
            throw new ApiException(
                    503,
                    "This node is already part of a swarm. Use \"docker swarm leave\" to leave this swarm and join another one.");
        }
        throw new ApiException(
                501, "the swarm on this node is managed by stackctl: use \"stackctl swarm " + command + "\"");
    }

    private ApiResponse leave(ApiRequest request) throws ApiException, InterruptedException {
        if (request.remote()) {
            throw new ApiException(
                    403,
                    "a remote client cannot make a node leave the swarm: run this command on the node, or remove "
                            + "the node with docker node rm");
        }
        changes.leave(request.path().flag("force"));
        return Bodies.empty(200);
    }

    private ApiResponse update(ApiRequest request) throws ApiException, InterruptedException {
        long version = Versions.of("swarm", request.path());
        boolean rotateWorkerToken = StrictFlag.of(request.path(), "rotateWorkerToken");
        boolean rotateManagerToken = StrictFlag.of(request.path(), "rotateManagerToken");
        boolean rotateUnlockKey = StrictFlag.of(request.path(), "rotateManagerUnlockKey");
        var body = new RequestObject("Spec", Bodies.read(request));
        var state = cluster.state();
        Versions.check(version, SpecHashVersion.of(state));
        try {
            var settings = settings(body, state);
            if (!settings.equals(SwarmChanges.Settings.NONE)) {
                changes.update(settings);
            }
            if (body.object("CAConfig").number("ForceRotate") > 0) {
                changes.rotateRoot();
            }
        } catch (SpecException invalid) {
            throw ApiException.of(invalid);
        }
        if (rotateWorkerToken) {
            var _ = changes.joinToken(Node.Role.WORKER, true);
        }
        if (rotateManagerToken) {
            var _ = changes.joinToken(Node.Role.MANAGER, true);
        }
        if (rotateUnlockKey) {
            var _ = changes.unlockKey(true);
        }
        return Bodies.empty(200);
    }

    /** Clients send all settings. Unchanged and zero values are ignored. */
    private static SwarmChanges.Settings settings(RequestObject spec, ClusterState state)
            throws SpecException, ApiException {
        long snapshots = spec.object("Raft").number("SnapshotInterval");
        if (snapshots != 0 && snapshots != StoreLimits.SNAPSHOT_AFTER_ENTRIES) {
            throw ApiException.invalid("the snapshot interval cannot be changed: managers write a snapshot every "
                    + StoreLimits.SNAPSHOT_AFTER_ENTRIES + " entries");
        }
        var current = state.settings();
        var trust = state.trust();
        var history = spec.object("Orchestration");
        var encryption = spec.object("EncryptionConfig");
        return new SwarmChanges.Settings(
                history.has("TaskHistoryRetentionLimit")
                        ? ifChanged(history.count("TaskHistoryRetentionLimit"), Optional.of(current.taskHistory()))
                        : Optional.empty(),
                spec.object("Dispatcher")
                        .duration("HeartbeatPeriod")
                        .filter(time -> !time.isZero() && !time.equals(current.nodeDownAfter())),
                spec.object("CAConfig")
                        .duration("NodeCertExpiry")
                        .filter(time -> !time.isZero() && !Optional.of(time).equals(trust.map(Trust::certificateLife))),
                encryption.has("AutoLockManagers")
                        ? ifChanged(
                                encryption.flag("AutoLockManagers"),
                                trust.map(known -> known.unlockKey().isPresent()))
                        : Optional.empty());
    }

    private static <T> Optional<T> ifChanged(T wanted, Optional<T> current) {
        return Optional.of(wanted).filter(value -> !Optional.of(value).equals(current));
    }
}
