package io.stackctl.node.member.host;

import io.stackctl.cluster.ClusterId;
import io.stackctl.cluster.NodeId;
import io.stackctl.node.docker.ContainerRuntime;
import io.stackctl.node.docker.Owner;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.wire.proto.DaemonStatusReply;
import java.util.function.Function;

/** Reports the status of the host's engine. */
public final class EngineStatus {
    /** A placeholder owner for a host that is in no cluster. */
    private static final Owner NO_OWNER = new Owner(new ClusterId("none"), new NodeId("none"));

    private EngineStatus() {}

    public static void add(DaemonStatusReply.Builder reply, ContainerRuntime runtime) {
        try {
            reply.setEngineVersion(runtime.describe().engine().version());
        } catch (RuntimeFailure failure) {
            reply.setEngineProblem(failure.text());
        }
    }

    /** Returns whether the engine is in swarm mode; false if it is unreachable. */
    public static boolean isInDockerSwarm(Function<Owner, ContainerRuntime> engines) {
        try (var runtime = engines.apply(NO_OWNER)) {
            return runtime.describe().swarm();
        } catch (RuntimeFailure _) {
            return false;
        }
    }

    /** For a host that is in no cluster, so that engine problems are visible before it joins. */
    public static void add(DaemonStatusReply.Builder reply, Function<Owner, ContainerRuntime> engines) {
        try (var runtime = engines.apply(NO_OWNER)) {
            add(reply, runtime);
        }
    }
}
