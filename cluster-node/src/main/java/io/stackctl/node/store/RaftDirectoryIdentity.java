package io.stackctl.node.store;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** The file that records a data directory's owner, format and history, as lines of name and value. */
final class RaftDirectoryIdentity {
    private static final int FORMAT = 1;

    private final Path file;
    private final Peer peer;
    private final SortedSet<String> removedByRecovery = new TreeSet<>();
    private boolean opened;
    private boolean outdated;

    private RaftDirectoryIdentity(Path file, Peer peer) {
        this.file = file;
        this.peer = peer;
    }

    /** Reads the file, or creates it for this voter. */
    static RaftDirectoryIdentity of(Path file, Peer self) throws IOException, StoreException {
        if (!Files.exists(file)) {
            var identity = new RaftDirectoryIdentity(file, self);
            identity.write();
            return identity;
        }
        var lines = read(file);
        var format = lines.getOrDefault("format", "");
        if (format.matches("[0-9]{1,9}") && Integer.parseInt(format) > FORMAT) {
            throw new StoreException(
                    file + " was written by a newer version of stackctl (format " + format + "): upgrade this node");
        }
        var owner = lines.getOrDefault("peer", "");
        if (!format.equals(Integer.toString(FORMAT)) || owner.isEmpty()) {
            throw new StoreException(file + " is damaged: the format or peer line is missing or invalid");
        }
        if (!owner.equals(self.toString())) {
            throw new StoreException("the data directory " + file.getParent() + " belongs to " + owner + ", not to "
                    + self + ": using a copied directory could let a manager vote twice");
        }
        var identity = new RaftDirectoryIdentity(file, self);
        identity.opened = lines.getOrDefault("opened", "").equals("yes");
        identity.outdated = lines.getOrDefault("overtaken", "").equals("yes");
        for (var other : lines.getOrDefault("given-up", "").split(" ", -1)) {
            if (!other.isEmpty()) {
                identity.removedByRecovery.add(other);
            }
        }
        return identity;
    }

    private static SortedMap<String, String> read(Path file) throws IOException {
        var lines = new TreeMap<String, String>();
        for (var line : Files.readString(file).split("\n", -1)) {
            int space = line.indexOf(' ');
            if (space > 0) {
                lines.put(line.substring(0, space), line.substring(space + 1));
            }
        }
        return lines;
    }

    synchronized boolean wasOpened() {
        return opened;
    }

    synchronized void markOpened() throws IOException {
        if (!opened) {
            opened = true;
            write();
        }
    }

    /** Whether this log is an old copy that has diverged from the cluster's log and must be discarded. */
    synchronized boolean isOutdated() {
        return outdated;
    }

    synchronized void markOutdated() throws IOException {
        outdated = true;
        write();
    }

    /** Records that the log has been removed. */
    synchronized void markEmpty() throws IOException {
        opened = false;
        outdated = false;
        write();
    }

    synchronized boolean wasRemovedByRecovery(String other) {
        return removedByRecovery.contains(other);
    }

    /** Records the voters that this manager permanently removed when it recovered the cluster from a loss of quorum. */
    synchronized void markRemovedByRecovery(Collection<String> others) throws IOException {
        if (removedByRecovery.addAll(others)) {
            write();
        }
    }

    private void write() throws IOException {
        var text = "format " + FORMAT + "\npeer " + peer + "\nopened " + (opened ? "yes" : "no") + "\n"
                + (outdated ? "overtaken yes\n" : "")
                + (removedByRecovery.isEmpty() ? "" : "given-up " + String.join(" ", removedByRecovery) + "\n");
        DurableFiles.replace(file, text.getBytes(StandardCharsets.UTF_8));
    }
}
