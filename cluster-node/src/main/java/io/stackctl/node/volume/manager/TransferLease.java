package io.stackctl.node.volume.manager;

import io.grpc.StatusException;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Limits;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.NodeId;
import io.stackctl.node.control.loop.ControlLoop;
import io.stackctl.node.control.loop.Publisher;
import io.stackctl.volume.VolumeOperations;
import io.stackctl.volume.VolumeOperations.Outcome;
import io.stackctl.wire.retry.Deadline;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A lease, recorded in the cluster state, that keeps tasks stopped while their volumes are transferred. It is renewed
 * until the transfer is committed or abandoned. If this manager fails, the lease expires, and the tasks restart with
 * the previous copy of the data.
 */
final class TransferLease implements AbortCheck, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(TransferLease.class);
    private static final Duration RENEW_INTERVAL = Limits.VOLUME_TRANSFER_LEASE.dividedBy(6);

    private final String id = UUID.randomUUID().toString();
    private final Publisher publisher;
    private final ControlLoop loop;
    private final VolumeNodes nodes;
    private final ClientProgress client;
    private final NodeId target;
    private final List<String> volumes;
    private final AffectedServices affected;
    private final Thread renewer = Thread.ofVirtual().name("volume-lease").unstarted(this::keepRenewed);

    private volatile Optional<StatusException> failure = Optional.empty();
    private boolean started;

    TransferLease(
            Publisher publisher,
            ControlLoop loop,
            VolumeNodes nodes,
            ClientProgress client,
            NodeId target,
            List<String> volumes) {
        this.publisher = publisher;
        this.loop = loop;
        this.nodes = nodes;
        this.client = client;
        this.target = target;
        this.volumes = List.copyOf(volumes);
        this.affected = new AffectedServices(publisher, client, target);
    }

    /**
     * Begins the transfer if the target has the images, and waits until the tasks have stopped.
     *
     * @param source empty for an import
     * @param nonEmptyVolumes the volumes that have data on the target
     */
    void begin(Optional<NodeId> source, Set<String> nonEmptyVolumes) throws StatusException, InterruptedException {
        begin(source, nonEmptyVolumes, VolumeOperations::beginMove);
    }

    /** Like {@link #begin}, for a switch to the copies that the target already has. */
    void beginSwitch(Optional<NodeId> source) throws StatusException, InterruptedException {
        begin(source, Set.copyOf(volumes), VolumeOperations::beginSwitch);
    }

    private interface Relocation {
        Outcome begin(ClusterState state, String name, NodeId from, NodeId to, String id, Instant now);
    }

    private void begin(Optional<NodeId> source, Set<String> nonEmptyVolumes, Relocation relocation)
            throws StatusException, InterruptedException {
        if (source.isPresent()) {
            new SuccessorImages(publisher.state(), nodes, target, client).confirm(volumes, source.get());
        }
        affected.find(publisher.state(), volumes, source.orElse(target));
        var name = volumes.getFirst();
        started = true;
        apply(
                "begin",
                (state, now) -> retireExistingCopies(
                        source.map(from -> relocation.begin(state, name, from, target, id, now))
                                .orElseGet(() -> VolumeOperations.beginImport(state, name, target, id, now)),
                        state,
                        nonEmptyVolumes));
        renewer.start();
        var services = new TreeSet<String>();
        var state = publisher.state();
        VolumeOperations.stopping(state, id)
                .forEach(task -> services.add(state.spec(task.spec()).name()));
        if (!services.isEmpty()) {
            client.reportStep("Stopping " + String.join(", ", services));
        }
        var deadline = Deadline.after(VolumeLimits.STOP_TIMEOUT);
        while (!VolumeOperations.stopping(publisher.state(), id).isEmpty()) {
            sleepOrTimeOut(deadline, "the tasks of " + String.join(", ", services) + " did not stop in time");
        }
    }

    /**
     * Records untracked data that the target already had as a retired copy. Otherwise it would be recorded as an
     * incomplete copy, which a retry may overwrite.
     */
    private Outcome retireExistingCopies(Outcome outcome, ClusterState before, Set<String> nonEmptyVolumes) {
        if (!(outcome instanceof Outcome.Accepted(var changes))) {
            return outcome;
        }
        var adjustedChanges = new ArrayList<Change>();
        var names = new TreeSet<String>();
        for (var change : changes) {
            if (change instanceof Change.PutVolume(var volume)
                    && names.add(volume.name())
                    && nonEmptyVolumes.contains(volume.name())
                    && before.volumes()
                            .get(volume.name())
                            .filter(known -> known.copies().containsKey(target))
                            .isEmpty()) {
                adjustedChanges.add(new Change.PutVolume(volume.with(target, LocalVolume.Copy.RETIRED)));
            } else {
                adjustedChanges.add(change);
            }
        }
        return names.equals(new TreeSet<>(volumes))
                ? new Outcome.Accepted(adjustedChanges)
                : new Outcome.Refused(
                        "the services that mount the volume changed while the transfer was starting; run the command again");
    }

    private void keepRenewed() {
        try {
            while (true) {
                TimeUnit.NANOSECONDS.sleep(RENEW_INTERVAL.toNanos());
                renew();
            }
        } catch (StatusException refused) {
            failure = Optional.of(refused);
        } catch (InterruptedException _) {
            // The transfer has ended.
        }
    }

    /** Confirms with a quorum that the tasks stay stopped for another lease period. */
    void renew() throws StatusException, InterruptedException {
        apply("renew", (state, now) -> VolumeOperations.renew(state, id, now));
    }

    @Override
    public void check() throws StatusException {
        client.check();
        var failed = failure;
        if (failed.isPresent()) {
            throw failed.get();
        }
    }

    /**
     * Records the volumes' new location and reports {@code result}. Unless {@code detach} is set, waits for the
     * services to start.
     */
    void commit(String result, boolean detach) throws StatusException, InterruptedException {
        renewer.interrupt();
        renewer.join();
        apply("commit", (state, _) -> VolumeOperations.commit(state, id));
        started = false;
        failure = Optional.empty();
        LOG.info("{}", result);
        client.reportCommitted(result);
        if (!detach) {
            affected.awaitRunning();
        }
    }

    AffectedServices affected() {
        return affected;
    }

    private void apply(String step, BiFunction<ClusterState, Instant, Outcome> operation)
            throws StatusException, InterruptedException {
        new ChangeVolumes(step + " the transfer of volume " + volumes.getFirst(), operation)
                .applyAndAwait(loop, publisher);
    }

    /** Abandons the transfer unless it was committed. */
    @Override
    public void close() {
        renewer.interrupt();
        try {
            if (started) {
                var _ = new ChangeVolumes(
                                "abandon the transfer of volume " + volumes.getFirst(),
                                (state, _) -> VolumeOperations.abandon(state, id))
                        .apply(loop);
            }
        } catch (StatusException failed) {
            LOG.info("the transfer of volume {} is left to expire: {}", volumes.getFirst(), failed.getMessage());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
