package io.stackctl.node.member;

import io.grpc.BindableService;
import io.grpc.HandlerRegistry;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServiceDescriptor;
import io.grpc.Status;
import io.stackctl.wire.ProblemTrailer;
import io.stackctl.wire.proto.AgentsGrpc;
import io.stackctl.wire.proto.BackupsGrpc;
import io.stackctl.wire.proto.CommandsGrpc;
import io.stackctl.wire.proto.ControlGrpc;
import io.stackctl.wire.proto.EventsGrpc;
import io.stackctl.wire.proto.ImagesGrpc;
import io.stackctl.wire.proto.NodeProbesGrpc;
import io.stackctl.wire.proto.OperationsGrpc;
import io.stackctl.wire.proto.Problem;
import io.stackctl.wire.proto.ProblemKind;
import io.stackctl.wire.proto.TrustRulesGrpc;
import io.stackctl.wire.proto.VolumesGrpc;
import io.stackctl.wire.proto.WebhooksGrpc;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Routes calls to the cluster services while this node is a manager, and otherwise rejects them with advice. During
 * startup, calls are told to retry, because the daemon does not know yet whether it has a cluster.
 */
public final class ClusterServiceRouter extends HandlerRegistry {
    private static final String NO_CLUSTER =
            "This node is not a swarm manager. Use \"stackctl swarm init\" or \"stackctl swarm join\" to connect this"
                    + " node to swarm and try again.";

    private static final String WORKER =
            "This node is not a swarm manager. Worker nodes can't be used to view or modify cluster state. Please run"
                    + " this command on a manager node or promote the current node to a manager.";

    private static final String STOPPING = "the daemon is shutting down; try again when it has restarted";

    private static final String STARTING = "the daemon is starting and has not loaded its cluster yet; try again";

    private final Map<String, ServerMethodDefinition<?, ?>> refusals = new ConcurrentHashMap<>();
    private final Map<String, ServerMethodDefinition<?, ?>> methods = new ConcurrentHashMap<>();

    public static final String LOCKED = "Swarm is encrypted and needs to be unlocked before it can be used. Please use"
            + " \"stackctl swarm unlock\" to unlock it.";

    private volatile boolean starting = true;
    private volatile boolean stopping;
    private volatile boolean locked;
    private volatile boolean worker;
    /** The error for calls while the host is in no cluster. */
    private volatile String rejectionMessage = NO_CLUSTER;

    public ClusterServiceRouter() {
        var clusterServices = List.of(
                ControlGrpc.getServiceDescriptor(),
                TrustRulesGrpc.getServiceDescriptor(),
                WebhooksGrpc.getServiceDescriptor(),
                OperationsGrpc.getServiceDescriptor(),
                CommandsGrpc.getServiceDescriptor(),
                VolumesGrpc.getServiceDescriptor(),
                BackupsGrpc.getServiceDescriptor(),
                ImagesGrpc.getServiceDescriptor(),
                EventsGrpc.getServiceDescriptor(),
                NodeProbesGrpc.getServiceDescriptor(),
                AgentsGrpc.getServiceDescriptor());
        for (ServiceDescriptor service : clusterServices) {
            for (var method : service.getMethods()) {
                refusals.put(method.getFullMethodName(), rejectingDefinition(method));
            }
        }
    }

    public void open(List<BindableService> services) {
        for (var service : services) {
            service.bindService()
                    .getMethods()
                    .forEach(method -> methods.put(method.getMethodDescriptor().getFullMethodName(), method));
        }
        // Clear the flags last, so that a method that is not registered yet reports that the daemon is starting.
        starting = false;
        worker = false;
        locked = false;
    }

    /** Rejects calls because the node is a worker. */
    public void rejectAsWorker() {
        reject();
        worker = true;
    }

    /** Rejects calls as during startup, while the node changes its role. */
    public void rejectAsStarting() {
        starting = true;
        locked = false;
        methods.clear();
    }

    /** Tells callers to retry, because the node keeps its role when its daemon restarts. */
    public void rejectAsStopping() {
        stopping = true;
        methods.clear();
    }

    /** Rejects calls because the node's data is locked by autolock. */
    public void rejectAsLocked() {
        reject();
        locked = true;
    }

    /** Rejects calls with this reason because the host no longer belongs to a cluster. */
    public void reject(String reason) {
        reject();
        rejectionMessage = reason;
    }

    public void reject() {
        rejectionMessage = NO_CLUSTER;
        starting = false;
        worker = false;
        locked = false;
        methods.clear();
    }

    @Override
    public @Nullable ServerMethodDefinition<?, ?> lookupMethod(String name, @Nullable String authority) {
        var registered = methods.get(name);
        return registered != null ? registered : refusals.get(name);
    }

    private <Q, R> ServerMethodDefinition<Q, R> rejectingDefinition(MethodDescriptor<Q, R> method) {
        ServerCallHandler<Q, R> refusal = (ServerCall<Q, R> call, Metadata _) -> {
            var trailers = new Metadata();
            // The method may have been registered since the lookup.
            if (starting || stopping || methods.containsKey(method.getFullMethodName())) {
                call.close(Status.UNAVAILABLE.withDescription(stopping ? STOPPING : STARTING), trailers);
                return new ServerCall.Listener<>() {};
            }
            if (locked) {
                call.close(Status.FAILED_PRECONDITION.withDescription(LOCKED), trailers);
                return new ServerCall.Listener<>() {};
            }
            trailers.put(
                    ProblemTrailer.KEY,
                    Problem.newBuilder()
                            .setKind(
                                    worker
                                            ? ProblemKind.PROBLEM_KIND_NOT_A_MANAGER
                                            : ProblemKind.PROBLEM_KIND_NO_CLUSTER)
                            .build());
            call.close(Status.FAILED_PRECONDITION.withDescription(worker ? WORKER : rejectionMessage), trailers);
            return new ServerCall.Listener<>() {};
        };
        return ServerMethodDefinition.create(method, refusal);
    }
}
