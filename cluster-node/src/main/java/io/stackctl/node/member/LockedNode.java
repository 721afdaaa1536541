package io.stackctl.node.member;

import io.stackctl.node.agent.LocalState;
import io.stackctl.node.agent.LockedLeases;
import io.stackctl.node.agent.lease.Leases;
import io.stackctl.node.docker.ContainerRuntime;
import io.stackctl.node.docker.Owner;
import io.stackctl.node.member.identity.NodeConfig;
import io.stackctl.node.member.identity.NodeIdentity;
import io.stackctl.node.store.StoreException;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Function;

/**
 * A manager whose data is encrypted by autolock and has not been unlocked yet. It only stops the tasks whose leases
 * expire.
 */
public record LockedNode(NodeIdentity identity, ContainerRuntime runtime, Optional<LockedLeases> leases)
        implements AutoCloseable {
    public static LockedNode of(NodeConfig config, Function<Owner, ContainerRuntime> engines, NodeIdentity identity)
            throws StoreException {
        var owner = new Owner(identity.cluster(), identity.node());
        var runtime = engines.apply(owner);
        try {
            var disk = new LocalState(DataFiles.desiredState(config.dataDirectory()));
            var leases = Leases.open(DataFiles.lease(config.dataDirectory()), config.leaseGuardDirectory());
            return new LockedNode(
                    identity, runtime, LockedLeases.start(owner, runtime, disk, leases, InstantSource.system()));
        } catch (IOException e) {
            runtime.close();
            throw new StoreException("cannot read this node's saved state: " + e.getMessage(), e);
        }
    }

    /** Returns a copy with a changed address. */
    public LockedNode withIdentity(NodeIdentity moved) {
        return new LockedNode(moved, runtime, leases);
    }

    @Override
    public void close() {
        leases.ifPresent(LockedLeases::close);
        runtime.close();
    }
}
