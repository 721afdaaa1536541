package io.stackctl.node.agent;

import io.stackctl.cluster.Feature;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.TaskId;
import io.stackctl.cluster.TaskKey;
import io.stackctl.node.limits.AgentLimits;
import io.stackctl.node.store.DurableFiles;
import io.stackctl.view.DesiredNodeState;
import io.stackctl.view.NodeStateDelta;
import io.stackctl.wire.DecodeException;
import io.stackctl.wire.DesiredNodeStateCodec;
import io.stackctl.wire.FieldFormats;
import io.stackctl.wire.StatusCodec;
import io.stackctl.wire.proto.Assignments;
import io.stackctl.wire.proto.SavedNodeState;
import io.stackctl.wire.proto.TaskReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/*
 * A node confirms a revision only after saving it, so this write delays a task's first request. The full state grows
 * with the cluster and must be synced before it replaces the file. Changes are therefore appended to a journal, and the
 * full state is written when the node is idle or the journal is long.
 */
/**
 * Stores the last desired node state and task statuses on disk, so that a restarted daemon can restore DNS and load
 * balancing and adopt its containers before it reaches a manager. The file holds no secrets, but it does hold service
 * environment variables, so only the daemon's user can read it.
 */
public final class LocalState {
    private static final Logger LOG = LoggerFactory.getLogger(LocalState.class);

    /** The format version of the file and of each journal entry. */
    private static final int FORMAT = 1;

    private final Path file;
    private final ChangeJournal journal;
    /** The precedence (rank by recency) of the newest desired state that the node has accepted. */
    private final AtomicLong precedence = new AtomicLong();

    /** The state last read or passed to {@link #write}, even if the write failed. */
    private Optional<SavedState> latest = Optional.empty();

    /**
     * Whether the file and journal hold {@link #latest} and entries can be appended. False after a restart or a failed
     * write.
     */
    private boolean appendable;

    /** Whether the file is complete without the journal. */
    private boolean compact = true;

    public LocalState(Path file) {
        this.file = file;
        this.journal = new ChangeJournal(file.resolveSibling(file.getFileName() + ".changes"));
    }

    /** The path of another file of the agent. */
    Path sibling(String name) {
        return file.resolveSibling(name);
    }

    /** The saved state. */
    public record SavedState(DesiredNodeState nodeState, SortedMap<TaskKey, Status> statuses) {}

    /**
     * Reads the state saved by an earlier run of the daemon; empty if there is none.
     *
     * @throws IOException if the file is unreadable, is corrupt, belongs to another node, or was written by a newer
     *     version
     */
    public synchronized Optional<SavedState> read(NodeId node) throws IOException {
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        // Read the journal first: if the file is replaced in between, the new file includes these changes.
        var changes = journal.read();
        var content = Files.readAllBytes(file);
        try {
            var statuses = new TreeMap<TaskKey, Status>();
            var nodeState = apply(content, node, Optional.empty(), statuses);
            var entries = changes.entriesFor(content);
            for (var change : entries) {
                nodeState = apply(change, node, Optional.of(nodeState), statuses);
            }
            latest = Optional.of(new SavedState(nodeState, Collections.unmodifiableSortedMap(statuses)));
            appendable = false;
            compact = entries.isEmpty();
            return latest;
        } catch (DecodeException failure) {
            throw new IOException(file + " is damaged: " + failure.getMessage(), failure);
        }
    }

    /**
     * Applies the file or one journal entry. Returns the resulting desired state and updates {@code statuses} in place.
     */
    private DesiredNodeState apply(
            byte[] bytes, NodeId node, Optional<DesiredNodeState> before, Map<TaskKey, Status> statuses)
            throws IOException, DecodeException {
        var saved = SavedNodeState.parseFrom(bytes);
        if (saved.getFormat() > FORMAT) {
            throw new IOException(file + " was written by a newer version of stackctl: upgrade this node");
        }
        if (!saved.getNodeId().equals(node.value())) {
            throw new IOException(file + " belongs to node " + saved.getNodeId() + ", not to " + node);
        }
        for (var report : saved.getReportsList()) {
            if (report.hasStatus()) {
                // Only the leader holds tasks, although the encoding can imply a hold.
                statuses.put(
                        key(report), StatusCodec.fromMessage(report.getStatus()).withHold(false));
            } else {
                statuses.remove(key(report));
            }
        }
        precedence.set(Math.max(
                saved.getAssignments().getPrecedence(), saved.getAssignments().getRevision()));
        return DesiredNodeStateCodec.fromMessage(saved.getAssignments(), node, before);
    }

    /** The lowest precedence that the node accepts. */
    long precedence() {
        return precedence.get();
    }

    /**
     * Records the precedence of a desired state and returns true, unless it is lower than one already accepted. 0 means
     * that the manager does not send a precedence, and is always accepted. Takes no lock, because a write holds it.
     */
    boolean acceptPrecedence(long next) {
        return next <= 0 || precedence.accumulateAndGet(next, Math::max) == next;
    }

    static TaskKey key(TaskReport report) {
        return new TaskKey(new ServiceId(report.getServiceId()), new TaskId(report.getTaskId()));
    }

    static TaskReport report(TaskKey key, Status status) {
        return reportBuilder(key).setStatus(StatusCodec.toMessage(status)).build();
    }

    /** Omits the newest fields, so that a node can return to the previous release, which rejects unknown fields. */
    private static TaskReport savedReport(TaskKey key, Status status) {
        return FieldFormats.withoutNewerFields(report(key, status), Feature.MINIMUM_FORMAT);
    }

    private static TaskReport.Builder reportBuilder(TaskKey key) {
        return TaskReport.newBuilder()
                .setServiceId(key.service().value())
                .setTaskId(key.task().value());
    }

    /**
     * Replaces the saved state. The new state survives a killed daemon. After a power failure, the host may have a
     * consistent state up to 30 seconds older; the managers send the newer changes when the node reconnects.
     */
    public synchronized void write(DesiredNodeState nodeState, Map<TaskKey, Status> statuses) throws IOException {
        var next = new SavedState(nodeState, new TreeMap<>(statuses));
        boolean hasRoom =
                journal.entries() < AgentLimits.MAX_JOURNAL_ENTRIES && journal.bytes() < AgentLimits.MAX_JOURNAL_BYTES;
        var change = latest.filter(_ -> appendable && hasRoom).flatMap(before -> journalEntry(before, next));
        latest = Optional.of(next);
        compact = false;
        if (change.isEmpty()) {
            compact();
            return;
        }
        appendable = false;
        journal.append(change.get().toByteArray());
        appendable = true;
    }

    /** Merges the journal into the file and syncs it, so that versions without journal support can read it. */
    public synchronized void compact() throws IOException {
        if (!compact) {
            appendable = false;
            writeSnapshot(latest.orElseThrow());
            appendable = true;
            compact = true;
        }
    }

    /** Compacts and only logs a failure: no data is lost, and the next change retries. */
    void tryToCompact() {
        try {
            compact();
        } catch (IOException failure) {
            LOG.warn("cannot compact the node's task state on disk: {}", failure.toString());
        }
    }

    /**
     * Returns the journal entry, or empty if no delta yields the new state. That happens when an older manager takes
     * over and sends fewer fields in a different order.
     */
    private Optional<SavedNodeState> journalEntry(SavedState before, SavedState after) {
        var nodeState = after.nodeState();
        var delta = NodeStateDelta.inDetail(before.nodeState(), nodeState);
        if (!delta.appliedTo(before.nodeState(), nodeState.revision()).equals(nodeState)) {
            return Optional.empty();
        }
        var change = message(
                nodeState.node(),
                DesiredNodeStateCodec.toMessage(delta)
                        .setRevision(nodeState.revision().value()));
        after.statuses().forEach((key, status) -> {
            if (!status.equals(before.statuses().get(key))) {
                change.addReports(savedReport(key, status));
            }
        });
        before.statuses().keySet().stream()
                .filter(key -> !after.statuses().containsKey(key))
                .forEach(key -> change.addReports(reportBuilder(key)));
        return Optional.of(change.build());
    }

    private SavedNodeState.Builder message(NodeId node, Assignments.Builder assignments) {
        return SavedNodeState.newBuilder()
                .setFormat(FORMAT)
                .setNodeId(node.value())
                .setAssignments(assignments.setPrecedence(precedence.get()));
    }

    private void writeSnapshot(SavedState state) throws IOException {
        var saved = message(state.nodeState().node(), DesiredNodeStateCodec.toMessage(state.nodeState()));
        state.statuses().forEach((key, status) -> saved.addReports(savedReport(key, status)));
        var content = saved.build().toByteArray();
        Files.createDirectories(file.toAbsolutePath().resolveSibling("."));
        DurableFiles.replace(file, content);
        journal.begin(content);
    }
}
