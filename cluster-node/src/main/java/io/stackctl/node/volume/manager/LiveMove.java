package io.stackctl.node.volume.manager;

import io.grpc.StatusException;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.StandbyState;
import io.stackctl.node.control.loop.ControlLoop;
import io.stackctl.node.control.loop.Publisher;
import io.stackctl.volume.VolumeOperations;
import io.stackctl.volume.VolumeReasons;
import io.stackctl.wire.proto.SyncCommand;
import io.stackctl.wire.proto.SyncInstall;
import io.stackctl.wire.proto.SyncSend;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Moves volumes by copying them while their tasks run, and stops the tasks only for the last changes. The caller reserves the volumes. */
record LiveMove(
        Publisher publisher,
        ControlLoop loop,
        VolumeNodes nodes,
        ClientProgress client,
        List<String> volumes,
        NodeId from,
        NodeId to) {
    /** The volume, followed by those that must move with it. */
    static List<String> group(ClusterState state, String name, NodeId from) {
        var volumes = new LinkedHashSet<>(List.of(name));
        VolumeOperations.group(state, name, from).forEach(volume -> volumes.add(volume.name()));
        return List.copyOf(volumes);
    }

    /** Fails if the tasks could not be stopped for the move now. */
    void requireAllowed() throws StatusException, InterruptedException {
        new ChangeVolumes(
                        "check the move of volume " + volumes.getFirst(),
                        (state, now) -> VolumeOperations.beginMove(state, volumes.getFirst(), from, to, newId(), now))
                .dryRun()
                .applyAndAwait(loop, publisher);
    }

    boolean hasStandbyElsewhere() {
        return publisher
                .state()
                .volumes()
                .get(volumes.getFirst())
                .flatMap(LocalVolume::standby)
                .flatMap(StandbyState::copy)
                .filter(copy -> !copy.node().equals(to.value()))
                .isPresent();
    }

    /** Makes the long first pass, beside which the standby may be updated. */
    void copyBulk(long expectedBytes) throws StatusException, InterruptedException {
        requireAllowed();
        client.reportStep(
                "Making a first copy of " + String.join(", ", volumes) + " while its standby stays up to date");
        try {
            new VolumeSync(publisher.state(), nodes, client, volumes, from, to)
                    .run(newId(), SyncSend.Pass.PRELIMINARY, expectedBytes, () -> {
                        client.check();
                        requireUndisturbed();
                    });
        } catch (SyncImpossible impossible) {
            // The source may have room for only one mirror.
            client.warn("trying again without updating the standby: " + Refusals.reason(impossible));
        }
    }

    /** Copies for as long as that shortens the last pass. Changes neither the cluster state nor a volume. */
    VolumeSync prepare(long expectedBytes, AbortCheck abortCheck) throws StatusException, InterruptedException {
        requireAllowed();
        ClusterState state = publisher.state();
        var sync = new VolumeSync(state, nodes, client, volumes, from, to);
        client.reportStep("Copying " + String.join(", ", volumes) + " from " + VolumeReasons.name(state, from) + " to "
                + VolumeReasons.name(state, to) + " while its services run");
        AbortCheck check = () -> {
            abortCheck.check();
            requireUndisturbed();
        };
        long previousNanos = 0;
        for (int pass = 1; pass <= VolumeLimits.MAX_PRELIMINARY_PASSES; pass++) {
            long startedAt = System.nanoTime();
            sync.run(newId(), SyncSend.Pass.PRELIMINARY, pass == 1 ? expectedBytes : 0, check);
            long nanos = System.nanoTime() - startedAt;
            // A pass that took much longer than the last one met a burst of writes, which is the worst time to stop.
            boolean steady = Math.abs(nanos - previousNanos) < previousNanos / 4;
            if (nanos < VolumeLimits.SHORT_PASS.toNanos() || steady) {
                break;
            }
            previousNanos = nanos;
        }
        return sync;
    }

    private void requireUndisturbed() throws StatusException {
        for (String name : volumes) {
            if (publisher
                    .state()
                    .volumes()
                    .get(name)
                    .filter(volume -> volume.isOn(from) && !volume.hasTransferOrRestore())
                    .isEmpty()) {
                throw Refusals.refused(
                        "another operation has changed volume " + name + " during the copy; run the command again");
            }
        }
    }

    /**
     * Stops the tasks, copies the rest and commits the new location.
     *
     * @param install names the volumes whose data on the target is deleted; that of the others is kept under a new name
     */
    AffectedServices complete(VolumeSync sync, SyncInstall.Builder install)
            throws StatusException, InterruptedException {
        NodeCopies target = NodeCopies.query(publisher.state(), nodes, to, volumes, false, client);
        try (var lease = new TransferLease(publisher, loop, nodes, client, to, volumes)) {
            lease.begin(Optional.of(from), target.nonEmptyVolumes());
            client.reportStep("Copying the last changes");
            String copy = newId();
            sync.run(copy, SyncSend.Pass.FINAL, 0, lease);
            lease.renew();
            install.setCopy(copy);
            List<String> kept = nodes.run(
                    to, SyncCommand.newBuilder().addAllVolumes(volumes).setInstall(install), lease);
            new KeptCopyReport(publisher, to, kept).storeAndReport(loop, client);
            lease.commit(VolumeTransfer.movedMessage(target.state(), volumes, from, to), true);
            nodes.confirmHandover(from, volumes);
            return lease.affected();
        }
    }

    private static String newId() {
        return UUID.randomUUID().toString();
    }
}
