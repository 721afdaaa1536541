package io.stackctl.node.agent;

import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.TaskId;
import io.stackctl.cluster.TaskKey;
import io.stackctl.node.limits.AgentLimits;
import io.stackctl.node.store.DurableFiles;
import io.stackctl.view.NodePicture;
import io.stackctl.view.PictureDelta;
import io.stackctl.wire.DecodeException;
import io.stackctl.wire.PictureCodec;
import io.stackctl.wire.StatusCodec;
import io.stackctl.wire.proto.Assignments;
import io.stackctl.wire.proto.KeptPicture;
import io.stackctl.wire.proto.TaskReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/*
 * A node confirms a revision only when it is kept, so writing stands between a task and its first request. All of a picture grows with the
 * cluster, and has to be forced to the disk before it replaces the file. So only what changed is written at once, into a journal, and the
 * whole when the node has time or the journal is long.
 */
/**
 * The node's last picture and its tasks' last statuses on disk, so that a daemon that starts anew serves names and
 * ports, and takes up its containers, before it reaches a manager. Holds no secret; the environment of services is in
 * it, and so it is for the daemon's user alone.
 */
public final class LocalState {
    private static final Logger LOG = LoggerFactory.getLogger(LocalState.class);

    /** Of the file, and of each entry of its journal. */
    private static final int FORMAT = 1;

    private final Path file;
    private final ChangeJournal journal;
    /** Of the newest picture that the node followed. */
    private long precedence;

    /** What was read or given last, whether or not the disk took it. */
    private Optional<Kept> latest = Optional.empty();

    /** File and journal hold {@link #latest}, and the journal takes further entries: not that of an earlier life, and not after a failure. */
    private boolean appendable;

    /** The file holds it without the journal. */
    private boolean compact = true;

    public LocalState(Path file) {
        this.file = file;
        this.journal = new ChangeJournal(file.resolveSibling(file.getFileName() + ".changes"));
    }

    /** What was kept. */
    public record Kept(NodePicture picture, SortedMap<TaskKey, Status> statuses) {}

    /**
     * What an earlier life of the node kept; empty when there is none.
     *
     * @throws IOException the file cannot be read, is damaged, of another node, or written by a newer version
     */
    public synchronized Optional<Kept> read(NodeId node) throws IOException {
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        // Before the file: one that is replaced in between holds these changes.
        var changes = journal.read();
        var whole = Files.readAllBytes(file);
        try {
            var statuses = new TreeMap<TaskKey, Status>();
            var picture = apply(whole, node, Optional.empty(), statuses);
            var entries = changes.entriesFor(whole);
            for (var change : entries) {
                picture = apply(change, node, Optional.of(picture), statuses);
            }
            latest = Optional.of(new Kept(picture, Collections.unmodifiableSortedMap(statuses)));
            appendable = false;
            compact = entries.isEmpty();
            return latest;
        } catch (DecodeException damaged) {
            throw new IOException(file + " is damaged: " + damaged.getMessage(), damaged);
        }
    }

    /** The picture after the file, or after one entry of its journal; {@code statuses} are changed to those of then. */
    private NodePicture apply(byte[] bytes, NodeId node, Optional<NodePicture> before, Map<TaskKey, Status> statuses)
            throws IOException, DecodeException {
        var kept = KeptPicture.parseFrom(bytes);
        if (kept.getFormat() > FORMAT) {
            throw new IOException(file + " was written by a newer version of stackctl: upgrade this node");
        }
        if (!kept.getNodeId().equals(node.value())) {
            throw new IOException(file + " belongs to node " + kept.getNodeId() + ", not to " + node);
        }
        for (var report : kept.getReportsList()) {
            if (report.hasStatus()) {
                statuses.put(key(report), StatusCodec.fromMessage(report.getStatus()));
            } else {
                statuses.remove(key(report));
            }
        }
        precedence =
                Math.max(kept.getPicture().getPrecedence(), kept.getPicture().getRevision());
        return PictureCodec.fromMessage(kept.getPicture(), node, before);
    }

    /**
     * Whether a picture of that precedence may be followed: it is not older than one that was. Managers that do not say
     * theirs, 0, are believed.
     */
    synchronized boolean advance(long next) {
        if (next > 0 && next < precedence) {
            return false;
        }
        precedence = Math.max(next, precedence);
        return true;
    }

    static TaskKey key(TaskReport report) {
        return new TaskKey(new ServiceId(report.getServiceId()), new TaskId(report.getTaskId()));
    }

    static TaskReport report(TaskKey key, Status status) {
        return naming(key).setStatus(StatusCodec.toMessage(status)).build();
    }

    private static TaskReport.Builder naming(TaskKey key) {
        return TaskReport.newBuilder()
                .setServiceId(key.service().value())
                .setTaskId(key.task().value());
    }

    /**
     * Replaces what was kept. A daemon that is killed after that finds the new; a machine that lost its power may find what was kept up to half
     * a minute before, whole. Managers tell the node the rest when it is back.
     */
    public synchronized void write(NodePicture picture, Map<TaskKey, Status> statuses) throws IOException {
        var next = new Kept(picture, new TreeMap<>(statuses));
        boolean room = journal.entries() < AgentLimits.JOURNAL_ENTRIES && journal.bytes() < AgentLimits.JOURNAL_BYTES;
        var change = latest.filter(_ -> appendable && room).flatMap(before -> change(before, next));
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

    /** Has the file alone hold all that was read or written: versions that know no journal read it, and it is on the disk. */
    public synchronized void compact() throws IOException {
        if (!compact) {
            appendable = false;
            writeWhole(latest.orElseThrow());
            appendable = true;
            compact = true;
        }
    }

    /** For who can do nothing about a failure: nothing is lost by it, and the next change tries again. */
    void tryToCompact() {
        try {
            compact();
        } catch (IOException failure) {
            LOG.warn("cannot write the node's tasks to disk anew: {}", failure.toString());
        }
    }

    /** Empty where no change leads from one to the other: an older manager that takes over tells less, and in another order. */
    private Optional<KeptPicture> change(Kept before, Kept after) {
        var picture = after.picture();
        var delta = PictureDelta.inDetail(before.picture(), picture);
        if (!delta.appliedTo(before.picture(), picture.revision()).equals(picture)) {
            return Optional.empty();
        }
        var change = message(
                picture.node(),
                PictureCodec.toMessage(delta).setRevision(picture.revision().value()));
        after.statuses().forEach((key, status) -> {
            if (!status.equals(before.statuses().get(key))) {
                change.addReports(report(key, status));
            }
        });
        before.statuses().keySet().stream()
                .filter(key -> !after.statuses().containsKey(key))
                .forEach(key -> change.addReports(naming(key)));
        return Optional.of(change.build());
    }

    private KeptPicture.Builder message(NodeId node, Assignments.Builder picture) {
        return KeptPicture.newBuilder()
                .setFormat(FORMAT)
                .setNodeId(node.value())
                .setPicture(picture.setPrecedence(precedence));
    }

    private void writeWhole(Kept all) throws IOException {
        var kept = message(all.picture().node(), PictureCodec.toMessage(all.picture()));
        all.statuses().forEach((key, status) -> kept.addReports(report(key, status)));
        var whole = kept.build().toByteArray();
        Files.createDirectories(file.toAbsolutePath().resolveSibling("."));
        DurableFiles.replace(file, whole);
        journal.begin(whole);
    }
}
