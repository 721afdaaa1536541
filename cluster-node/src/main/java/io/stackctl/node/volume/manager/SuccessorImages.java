package io.stackctl.node.volume.manager;

import io.grpc.StatusException;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.SpecKey;
import io.stackctl.node.control.request.LoginVault;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.standby.GroupImages;
import io.stackctl.wire.Pairs;
import io.stackctl.wire.SpecCodec;
import io.stackctl.wire.proto.PrefetchImages;
import io.stackctl.wire.proto.VolumeCommand;
import io.stackctl.wire.retry.Deadline;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Has a node pull the images of the services that follow their volumes to it. Other replacements pull while the old task
 * runs, but these get their node only after the data has moved.
 */
public record SuccessorImages(ClusterState state, VolumeNodes nodes, NodeId target, AbortCheck abortCheck) {
    /** Receives a line of progress. */
    public interface Progress {
        void report(String step) throws StatusException, InterruptedException;
    }

    /** Pulls the images for a move from the node, however long that takes. */
    public void pull(List<String> volumes, NodeId from, Progress progress)
            throws StatusException, InterruptedException {
        if (from.equals(target)) {
            return;
        }
        for (SpecKey key : GroupImages.forMove(state, volumes, from)) {
            String service = state.spec(key).name();
            try (NodeCall call = open(key, /* acceptLocal= */ false)) {
                if (isPulling(call, key)) {
                    progress.report("Pulling the images of " + service + " on " + nodes.hostname(target));
                    await(call, key, Deadline.after(Optional.empty()));
                }
            } catch (ImageMissing missing) {
                throw Refusals.refused(Refusals.reason(missing)
                        + "; let the node pull the image, or load it there. To move the data without it, first run `stackctl stop "
                        + service + "`");
            }
        }
    }

    /** The last check before the tasks stop, since a deploy or a prune may have followed the pull. */
    void confirm(List<String> volumes, NodeId from) throws StatusException, InterruptedException {
        require(
                GroupImages.forMove(state, volumes, from),
                /* acceptLocal= */ false,
                Deadline.after(VolumeLimits.RESERVED_PULL_TIMEOUT));
    }

    /** Throws {@link ImageMissing} unless the node has the images by the deadline. */
    void require(Set<SpecKey> specs, boolean acceptLocal, Deadline deadline)
            throws StatusException, InterruptedException {
        for (SpecKey key : specs) {
            try (NodeCall call = open(key, acceptLocal)) {
                await(call, key, deadline);
            }
        }
    }

    private NodeCall open(SpecKey key, boolean acceptLocal) throws StatusException, InterruptedException {
        ServiceSpec spec = state.spec(key);
        var logins = new TreeMap<String, String>();
        state.logins()
                .get(key.service())
                .ifPresent(stored -> stored.registries()
                        .forEach((registry, login) -> logins.put(
                                registry,
                                LoginVault.of(state)
                                        .open(state, spec.name(), registry, login)
                                        .encoded())));
        var request = PrefetchImages.newBuilder()
                .setServiceId(key.service().value())
                .setSpec(SpecCodec.toMessage(spec))
                .addAllLogins(Pairs.toMessages(logins))
                .setAcceptLocal(acceptLocal);
        return nodes.open(target, VolumeCommand.newBuilder().setPrefetch(request), abortCheck);
    }

    private void await(NodeCall call, SpecKey key, Deadline deadline) throws StatusException, InterruptedException {
        while (isPulling(call, key)) {
            if (deadline.hasExpired()) {
                throw missing(key, "it is still pulling");
            }
        }
    }

    private boolean isPulling(NodeCall call, SpecKey key) throws StatusException, InterruptedException {
        try {
            return call.receive().isPresent();
        } catch (ImageMissing refusal) {
            throw missing(key, Refusals.reason(refusal));
        }
    }

    private ImageMissing missing(SpecKey key, String cause) {
        return new ImageMissing("node " + nodes.hostname(target) + " lacks an image of service "
                + state.spec(key).name() + ": " + cause);
    }
}
