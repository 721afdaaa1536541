package io.stackctl.node.member.api;

import io.stackctl.node.docker.ContainerRuntime;
import io.stackctl.node.docker.Owner;
import io.stackctl.node.io.Host;
import io.stackctl.node.member.Membership;
import io.stackctl.node.member.host.EngineStatus;
import io.stackctl.node.member.identity.NodeConfig;
import io.stackctl.node.member.identity.NodeIdentity;
import io.stackctl.node.store.LogFormat;
import io.stackctl.wire.Build;
import io.stackctl.wire.proto.DaemonStatusReply;
import java.util.Optional;
import java.util.function.Function;

/** Builds the daemon's status reply, with or without a cluster. */
public final class DaemonStatus {
    private DaemonStatus() {}

    /**
     * Returns the daemon's state and any problem.
     *
     * @param locked the node's identity while its data is locked
     * @param problem any unfinished cleanup of a former membership
     */
    public static DaemonStatusReply of(
            NodeConfig config,
            Function<Owner, ContainerRuntime> engines,
            Optional<NodeIdentity> locked,
            Optional<Membership> membership,
            Optional<String> problem) {
        var reply = DaemonStatusReply.newBuilder()
                .setVersion(Build.CURRENT.version())
                .setCommit(Build.CURRENT.commit())
                .setReadsFormat(LogFormat.HIGHEST)
                .setState(locked.isPresent() ? "locked" : membership.isPresent() ? "active" : "inactive")
                .setHostname(Host.name())
                .setEngineSocket(config.engine())
                .setDataDirectory(config.dataDirectory().toString())
                .setProcessId(ProcessHandle.current().pid());
        membership.ifPresentOrElse(member -> member.describe(reply), () -> EngineStatus.add(reply, engines));
        problem.ifPresent(reply::setProblem);
        locked.ifPresent(identity -> reply.setNodeId(identity.node().value())
                .setClusterId(identity.cluster().value())
                .setAddress(identity.address().toString()));
        return reply.build();
    }
}
