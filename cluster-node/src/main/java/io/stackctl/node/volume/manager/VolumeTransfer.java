package io.stackctl.node.volume.manager;

import io.grpc.Status;
import io.grpc.StatusException;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Limits;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Task;
import io.stackctl.node.control.loop.ControlLoop;
import io.stackctl.node.control.loop.Publisher;
import io.stackctl.standby.StandbyTargets;
import io.stackctl.storage.SurvivingStandby;
import io.stackctl.storage.VolumeRemedies;
import io.stackctl.volume.VolumeOperations;
import io.stackctl.volume.VolumeReasons;
import io.stackctl.volume.VolumeUsers;
import io.stackctl.wire.Pairs;
import io.stackctl.wire.proto.EngineVolumeMessage;
import io.stackctl.wire.proto.ExecEndOfInput;
import io.stackctl.wire.proto.ExecInput;
import io.stackctl.wire.proto.ExecOutput;
import io.stackctl.wire.proto.MoveVolumeRequest;
import io.stackctl.wire.proto.SyncInstall;
import io.stackctl.wire.proto.VolumeCommand;
import io.stackctl.wire.proto.VolumeDigest;
import io.stackctl.wire.proto.VolumeQuery;
import io.stackctl.wire.proto.VolumeRead;
import io.stackctl.wire.proto.VolumeWrite;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Copies volumes to a node, from another node or from the client. It stops the tasks, copies and verifies the data,
 * swaps it into the volume, and commits the new location.
 */
record VolumeTransfer(
        Publisher publisher,
        ControlLoop loop,
        VolumeNodes nodes,
        SyncReservations reservations,
        SyncCleanup cleanup,
        ClientProgress client) {
    /** If this manager loses its leadership, the client is told to try again. */
    void move(MoveVolumeRequest request) throws StatusException, InterruptedException {
        OptionalLong term = loop.leaderTerm();
        try {
            if (!request.getResumed() || !new InterruptedMove(publisher, nodes, client, request).finish()) {
                attemptMove(request);
            }
        } catch (StatusException failure) {
            if (term.isPresent() && term.equals(loop.leaderTerm())) {
                throw failure;
            }
            throw Status.UNAVAILABLE
                    .withDescription("the leader has changed")
                    .withCause(failure)
                    .asException();
        }
    }

    private void attemptMove(MoveVolumeRequest request) throws StatusException, InterruptedException {
        var state = publisher.state();
        var name = Refusals.requireValidName(request.getName());
        var lookup = new VolumeLookup(state, nodes, name);
        var to = target(request, lookup);
        if (request.getUseExisting()
                && request.getFrom().isEmpty()
                && (lookup.currentNodes().contains(to)
                        || VolumeOperations.nodesWaitingFor(state, name).contains(to))) {
            acceptInPlace(name, to);
            return;
        }
        if (request.getUseExisting() && lookup.currentNodes().isEmpty()) {
            useExisting(request, Optional.empty(), to, List.of(name));
            return;
        }
        var from = source(request, lookup);
        if (request.getFrom().isEmpty() && canRecord(state, name)) {
            recordLocation(name, from);
            state = publisher.state();
            lookup = new VolumeLookup(state, nodes, name);
        }
        var source = VolumeReasons.name(state, from);
        if (!lookup.currentNodes().contains(from)) {
            throw Refusals.refused("the copy of volume " + name + " on node " + source
                    + " is not the current one; give up the current data and switch to this copy with `stackctl volume move --use-existing "
                    + name
                    + " " + VolumeRemedies.nodeArgument(state, from) + "`");
        }
        if (from.equals(to)) {
            client.reportCommitted("Volume " + name + " is already on node " + source);
            return;
        }
        var volumes = LiveMove.group(state, name, from);

        if (request.getUseExisting()) {
            useExisting(request, Optional.of(from), to, volumes);
        } else {
            copy(request, from, to, volumes);
        }
    }

    /** Must follow the checks, because a client takes the first step to mean that the move has begun. */
    private void reportGroup(List<String> volumes) throws StatusException, InterruptedException {
        if (volumes.size() > 1) {
            client.reportStep("Also moving " + String.join(", ", volumes.subList(1, volumes.size()))
                    + ", which the same tasks mount");
        }
    }

    private static NodeId target(MoveVolumeRequest request, VolumeLookup lookup) throws StatusException {
        if (!request.getTo().isEmpty()) {
            return lookup.resolveNode(request.getTo());
        }
        if (request.getUseExisting() || request.getReplace()) {
            throw Refusals.refused("name the target node to use --use-existing or --replace");
        }
        return StandbyTargets.forMove(lookup.state(), lookup.volume(), source(request, lookup))
                .orElseThrow(() -> Refusals.refused("no other node is active and able to run the services of volume "
                        + lookup.volume() + "; name the target node"));
    }

    static String movedMessage(ClusterState state, List<String> volumes, NodeId from, NodeId to) {
        return "Moved " + String.join(", ", volumes) + " to node " + VolumeReasons.name(state, to)
                + ". The old copy stays, as `stackctl volume inspect " + String.join(" ", volumes)
                + "` shows. To delete it, run: stackctl volume rm --node "
                + VolumeRemedies.nodeArgument(state, from) + " " + String.join(" ", volumes);
    }

    /** Of several copies, {@code --use-existing} replaces the one that has disappeared. */
    private static NodeId source(MoveVolumeRequest request, VolumeLookup lookup) throws StatusException {
        if (request.getUseExisting() && request.getFrom().isEmpty()) {
            var waiting = VolumeOperations.nodesWaitingFor(lookup.state(), lookup.volume());
            if (waiting.size() == 1 && lookup.currentNodes().containsAll(waiting)) {
                return waiting.first();
            }
        }
        return lookup.require(request.getFrom(), "--from");
    }

    /** A volume that was created outside the cluster has no record while the deploy that needs it is refused. */
    private static boolean canRecord(ClusterState state, String name) {
        return state.volumes().size() < Limits.VOLUMES
                && !state.volumes().contains(name)
                && VolumeUsers.of(state).of(name).isEmpty();
    }

    private void recordLocation(String name, NodeId node) throws StatusException, InterruptedException {
        var located = new Change.PutVolume(LocalVolume.named(name).with(node, LocalVolume.Copy.CURRENT));
        new ChangeVolumes(
                        "record the location of volume " + name,
                        (state, _) -> new VolumeOperations.Outcome.Accepted(
                                canRecord(state, name) ? List.of(located) : List.of()))
                .applyAndAwait(loop, publisher);
    }

    /** Accepts the copy at the volume's current location, which may have replaced a copy that disappeared. */
    private void acceptInPlace(String name, NodeId node) throws StatusException, InterruptedException {
        var state = publisher.state();
        var hostname = VolumeReasons.name(state, node);
        if (VolumeListing.hostDirectoryEntry(VolumeUsers.of(state), name).isEmpty()) {
            var query = VolumeQuery.newBuilder().addNames(name).build();
            var _ = new NodeCopies(state, node, nodes.list(node, query, client)).require(name);
            nodes.acceptCurrentData(node, name);
        }
        client.reportCommitted(
                "Volume " + name + " is already on node " + hostname + "; its tasks use that copy as it is");
    }

    private void useExisting(MoveVolumeRequest request, Optional<NodeId> from, NodeId to, List<String> volumes)
            throws StatusException, InterruptedException {
        var state = publisher.state();
        var users = VolumeUsers.of(state);
        List<String> engineVolumes = volumes.stream()
                .filter(name -> VolumeListing.hostDirectory(users, name).isEmpty())
                .toList();
        requireOnHost(to, volumes, users);
        var target = engineVolumes.isEmpty()
                ? new NodeCopies(state, to, new TreeMap<>())
                : NodeCopies.query(state, nodes, to, engineVolumes, false, client);
        for (var name : engineVolumes) {
            var _ = target.require(name);
            if (target.isIncomplete(name)) {
                throw Refusals.refused("the copy of volume " + name + " on node " + target.hostname()
                        + " is incomplete after an interrupted transfer and cannot be used");
            }
            Optional<LocalVolume> volume = state.volumes().get(name);
            if (volume.isPresent() && SurvivingStandby.hasOlderCopy(state, volume.get(), to)) {
                MissingSourceCheck.run(state, nodes, name, client);
            }
        }
        if (from.isPresent()) {
            pullImages(volumes, from.get(), to);
        }
        try (var lease = new TransferLease(publisher, loop, nodes, client, to, volumes)) {
            lease.beginSwitch(from);
            reportGroup(volumes);
            if (from.isPresent() && isOtherHost(state, from.get(), to) && !hasDisappeared(state, volumes, from.get())) {
                client.warn("the services will no longer see the data on node " + VolumeReasons.name(state, from.get())
                        + ", which stays there as an old copy");
            }
            for (var name : engineVolumes) {
                nodes.acceptCurrentData(to, name);
            }
            lease.commit(
                    "Switched " + String.join(", ", volumes) + " to the existing copy on node " + target.hostname(),
                    request.getDetach());
        }
    }

    /** A task would otherwise start with an empty directory in place of each host directory that the node lacks. */
    private void requireOnHost(NodeId node, List<String> volumes, VolumeUsers users)
            throws StatusException, InterruptedException {
        List<String> paths = volumes.stream()
                .flatMap(name -> VolumeListing.hostDirectory(users, name).stream())
                .toList();
        if (paths.isEmpty()) {
            return;
        }
        var _ = nodes.list(
                node,
                VolumeQuery.newBuilder()
                        .addAllNames(volumes)
                        .addAllHostDirectories(paths)
                        .build(),
                client);
    }

    private static boolean hasDisappeared(ClusterState state, List<String> volumes, NodeId node) {
        return volumes.stream()
                .allMatch(name -> VolumeOperations.nodesWaitingFor(state, name).contains(node));
    }

    /** A host that has rejoined is a new node with the same name, and its former node may have been removed. */
    private static boolean isOtherHost(ClusterState state, NodeId from, NodeId to) {
        return state.nodes().contains(from) && !VolumeReasons.name(state, from).equals(VolumeReasons.name(state, to));
    }

    private void copy(MoveVolumeRequest request, NodeId from, NodeId to, List<String> volumes)
            throws StatusException, InterruptedException {
        var state = publisher.state();
        // This comes first, because the refusal of a target with data suggests --replace.
        Optional<String> ownCopy = VolumeOperations.ownCopyOnTarget(state, request.getName(), from, to);
        if (ownCopy.isPresent()) {
            throw Refusals.refused(ownCopy.get());
        }
        MoveHazards.requireHostDataAccepted(state, request, volumes, from, to);
        var target = NodeCopies.query(state, nodes, to, volumes, false, client);
        // The cluster chose such a target, so an old copy there is set aside instead of blocking the move.
        boolean setsAside = request.getTo().isEmpty()
                || !VolumeSync.standbysOn(state, volumes, to).isEmpty();
        if (!setsAside) {
            requireWritable(request, target);
        }
        var source = NodeCopies.query(state, nodes, from, volumes, true, client);
        var _ = source.require(request.getName());
        var move = new LiveMove(publisher, loop, nodes, client, volumes, from, to);
        move.requireAllowed();
        pullImages(volumes, from, to);
        reportGroup(volumes);
        boolean inUse = volumes.stream()
                .flatMap(name -> VolumeOperations.tasks(state, name, from::equals))
                .anyMatch(Task::shouldRun);
        if (inUse || setsAside) {
            List<String> replace = volumes.stream()
                    .filter(name -> (request.getReplace() || !setsAside) && target.isIncomplete(name))
                    .toList();
            long size = source.found().values().stream()
                    .mapToLong(EngineVolumeMessage::getSize)
                    .sum();
            Optional<AffectedServices> moved = moveLive(
                    request,
                    move,
                    size,
                    inUse,
                    SyncInstall.newBuilder().addAllReplace(replace).setExpire(request.getReplace()));
            if (moved.isPresent()) {
                if (!request.getDetach()) {
                    moved.get().awaitRunning();
                }
                return;
            }
        }
        requireWritable(request, target);
        moveAsArchives(request, source, target, volumes);
    }

    /** Must precede the reservation of the volumes, so that their standby is updated during a long pull. */
    private void pullImages(List<String> volumes, NodeId from, NodeId to) throws StatusException, InterruptedException {
        new SuccessorImages(publisher.state(), nodes, to, client).pull(volumes, from, client::reportStep);
    }

    private static void requireWritable(MoveVolumeRequest request, NodeCopies target) throws StatusException {
        if (!request.getReplace()) {
            target.requireNoData(
                    "set that data aside and move the current data there with --replace, or give up the current data and switch to that copy with --use-existing");
        }
    }

    /** Returns empty, before any task is stopped, if the nodes cannot sync the volumes. */
    private Optional<AffectedServices> moveLive(
            MoveVolumeRequest request, LiveMove move, long size, boolean inUse, SyncInstall.Builder install)
            throws StatusException, InterruptedException {
        try (var _ = reservations.reserve(move.volumes(), client)) {
            if (move.hasStandbyElsewhere()) {
                reservations.admitUpdatesDuring(move.volumes(), move.to(), client, () -> move.copyBulk(size));
            }
            VolumeSync sync;
            try {
                sync = move.prepare(size, client);
            } catch (SyncImpossible impossible) {
                if (inUse && impossible.isTargetFull()) {
                    throw Refusals.refused(Refusals.reason(impossible) + ". No service was stopped");
                }
                if (inUse) {
                    MoveHazards.requireDowntimeAccepted(
                            publisher.state(), request, move.to(), Refusals.reason(impossible));
                }
                client.warn("the services are stopped for the whole copy: " + Refusals.reason(impossible));
                return Optional.empty();
            }
            return Optional.of(move.complete(sync, install));
        } finally {
            cleanup.request(move.to());
        }
    }

    private void moveAsArchives(MoveVolumeRequest request, NodeCopies source, NodeCopies target, List<String> volumes)
            throws StatusException, InterruptedException {
        var state = source.state();
        var from = source.node();
        var to = target.node();
        var writers = new ArrayList<NodeCall>();
        try (var lease = new TransferLease(publisher, loop, nodes, client, to, volumes)) {
            lease.begin(Optional.of(from), target.nonEmptyVolumes());
            var sourceAfterStop = NodeCopies.query(state, nodes, from, volumes, false, lease);
            for (var name : volumes) {
                if (movesOnlyLocation(name, source, sourceAfterStop, target)) {
                    continue;
                }
                client.reportStep("Copying " + name + " from " + source.hostname() + " to " + target.hostname());
                var original = source.found().getOrDefault(name, sourceAfterStop.require(name));
                var write = VolumeWrite.newBuilder()
                        .setName(name)
                        .addAllLabels(original.getLabelsList())
                        .addAllOptions(original.getOptionsList())
                        .setReplace(request.getReplace() || target.isIncomplete(name))
                        .setHeartbeats(true)
                        .setTree(true);
                keepPresentData(write, target);
                var read = VolumeRead.newBuilder().setName(name).setTree(true);
                var token = UUID.randomUUID().toString();
                write.setSender(nodes.peer(from, token));
                read.setReceiver(nodes.peer(to, token).setAddress(nodes.address(to)));
                var writer = nodes.open(to, VolumeCommand.newBuilder().setWrite(write), lease);
                writers.add(writer);
                reportRoom(writer);
                // Wait until the target reports that it is ready for the source's connection.
                var _ = writer.next();
                ExecOutput sent = send(read, original.getSize(), from, writer, lease);
                verify(name, sent.getDigest(), sent.getLineageList(), writer);
            }
            activate(writers, to, lease);
            lease.commit(movedMessage(state, volumes, from, to), true);
            nodes.confirmHandover(from, volumes);
            if (!request.getDetach()) {
                lease.affected().awaitRunning();
            }
        } finally {
            writers.forEach(NodeCall::close);
        }
    }

    /** True for a volume whose task was placed but never started. One that has disappeared must fail the move instead. */
    static boolean movesOnlyLocation(String name, NodeCopies source, NodeCopies sourceAfterStop, NodeCopies target) {
        return !source.found().containsKey(name)
                && !sourceAfterStop.found().containsKey(name)
                && !target.nonEmptyVolumes().contains(name);
    }

    /**
     * Runs the read command on the source node. If the source cannot reach the target, it sends the data to the leader,
     * which relays it. Returns the message with the digest.
     */
    private ExecOutput send(VolumeRead.Builder read, long size, NodeId from, NodeCall writer, AbortCheck abortCheck)
            throws StatusException, InterruptedException {
        AbortCheck combinedCheck = () -> {
            abortCheck.check();
            writer.requireRunning();
        };
        try (var reader = nodes.open(from, VolumeCommand.newBuilder().setRead(read), combinedCheck)) {
            long relayed = 0;
            var output = reader.next();
            if (output.hasOutput()) {
                client.reportStep("Sending " + read.getName()
                        + " through the leader, because the nodes cannot connect to each other");
            }
            for (; !output.hasDigest(); output = reader.next()) {
                if (output.hasOutput()) {
                    writer.send(ExecInput.newBuilder().setInput(output.getOutput()));
                    relayed += output.getOutput().size();
                }
                client.reportCopied(relayed + output.getCopied(), size);
            }
            reader.finish();
            return output;
        }
    }

    void importArchive(ImportParts parts) throws StatusException, InterruptedException {
        var start = parts.next(client).getStart();
        var name = Refusals.requireValidName(start.getName());
        var state = publisher.state();
        var to = new VolumeLookup(state, nodes, name)
                .find(start.getNode(), "--node")
                .or(() -> state.nodes()
                        .keys()
                        .findFirst()
                        .filter(_ -> state.nodes().size() == 1))
                .orElseThrow(
                        () -> Refusals.refused("volume " + name + " does not exist yet; select its node with --node"));
        MissingSourceCheck.run(state, nodes, name, client);
        var target = NodeCopies.query(state, nodes, to, List.of(name), false, client);
        if (!start.getReplace()) {
            target.requireNoData("use --replace to overwrite its data");
        }
        var write = VolumeWrite.newBuilder()
                .setName(name)
                .setReplace(start.getReplace() || target.isIncomplete(name))
                .setHeartbeats(true);
        VolumeListing.mounts(VolumeUsers.of(state), name)
                .findFirst()
                .ifPresent(mount -> write.addAllLabels(Pairs.toMessages(mount.labels()))
                        .addAllOptions(Pairs.toMessages(mount.effectiveDriver().options())));
        keepPresentData(write, target);
        // Wait for the first data before stopping any task, in case the client has nothing to send yet.
        var part = parts.next(client);
        try (var lease = new TransferLease(publisher, loop, nodes, client, to, List.of(name))) {
            lease.begin(Optional.empty(), target.nonEmptyVolumes());
            client.reportStep("Writing " + name + " on " + target.hostname());
            try (var writer = nodes.open(to, VolumeCommand.newBuilder().setWrite(write), lease)) {
                reportRoom(writer);
                long bytes = 0;
                for (; !part.hasDigest(); part = parts.next(lease)) {
                    writer.send(ExecInput.newBuilder().setInput(part.getData()));
                    bytes += part.getData().size();
                    client.reportCopied(bytes, 0);
                }
                verify(name, part.getDigest(), List.of(), writer);
                activate(List.of(writer), to, lease);
            }
            lease.commit("Imported " + name + " on node " + target.hostname(), start.getDetach());
        }
    }

    /** Names the copies that the node deleted to make room. This precedes the data, because the transfer may fail. */
    private void reportRoom(NodeCall writer) throws StatusException, InterruptedException {
        for (var output = writer.next(); output.hasVolume(); output = writer.next()) {
            KeptCopyReport.reportDeleted(output.getVolume().getName(), client);
        }
    }

    private void verify(String name, VolumeDigest sent, List<String> lineage, NodeCall writer)
            throws StatusException, InterruptedException {
        writer.send(ExecInput.newBuilder().setEnd(ExecEndOfInput.newBuilder().addAllLineage(lineage)));
        client.reportStep("Verifying " + name);
        var output = writer.next();
        while (!output.hasDigest()) {
            output = writer.next();
        }
        var written = output.getDigest();
        if (!written.equals(sent)) {
            throw Status.DATA_LOSS
                    .withDescription(
                            "the copy of volume " + name + " differs from the original and was discarded: sent "
                                    + describe(sent) + "; written " + describe(written))
                    .asException();
        }
    }

    private static String describe(VolumeDigest digest) {
        return digest.getBytes() + " bytes, checksum " + Integer.toHexString(digest.getCrc32C())
                + (digest.getTree().isEmpty() ? "" : ", " + digest.getTree());
    }

    /** Only the remains of an interrupted transfer are not worth keeping. */
    private static void keepPresentData(VolumeWrite.Builder write, NodeCopies target) {
        String name = write.getName();
        ClusterState state = target.state();
        write.setKeep(!target.isIncomplete(name))
                .setReportsRoom(true)
                .setReplacesCurrent(state.volumes()
                        .get(name)
                        .filter(known -> known.copies().containsKey(target.node()))
                        .map(known -> known.isOn(target.node()))
                        .orElseGet(() -> VolumeUsers.of(state).isGlobal(name)));
    }

    private void activate(List<NodeCall> writers, NodeId to, TransferLease lease)
            throws StatusException, InterruptedException {
        lease.renew();
        // One at a time, so that no volume's failure hides what was deleted for another.
        for (var writer : writers) {
            writer.send(ExecInput.newBuilder().setActivate(true));
            new KeptCopyReport(publisher, to, writer.finishWithNames()).storeAndReport(loop, client);
        }
    }
}
