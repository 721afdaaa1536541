package io.stackctl.node.agent.volume;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** One pass over the metadata of a tree that a container may change, in steps of any size. It follows no link. */
public final class TreeScan implements AutoCloseable {
    private static final String ATTRIBUTES = "unix:ctime,mode,size,ino,dev";
    private static final int TYPE_BITS = 0170000;
    private static final int DIRECTORY = 0040000;
    private static final int REGULAR = 0100000;
    private static final int LINK = 0120000;
    private static final long MULTIPLIER = 0x9e3779b97f4a7c15L;

    /** Receives each regular file and link, with its path relative to the root. */
    interface Visitor {
        void visit(String path) throws IOException;
    }

    private final Path root;
    private final Set<String> mountPoints;
    private final Visitor visitor;
    private final Deque<Path> directories = new ArrayDeque<>();
    private @Nullable DirectoryStream<Path> listing;
    private Iterator<Path> entries;
    private @Nullable Object device;
    private long files;
    private long stamp;
    private Instant lastChange = Instant.MIN;

    /** @param mountPoints the relative paths at which the engine creates an empty file to mount another one */
    public TreeScan(Path root, Set<String> mountPoints) {
        this(root, mountPoints, _ -> {});
    }

    TreeScan(Path root, Set<String> mountPoints, Visitor visitor) {
        this.root = root;
        this.mountPoints = mountPoints;
        this.visitor = visitor;
        this.entries = List.of(root).iterator();
    }

    /** Examines at most this many further entries. Returns whether the pass is complete. */
    @SuppressWarnings("StreamResourceLeak") // The listing stays open between two steps, until close().
    public boolean advance(int budget) throws IOException {
        for (int examined = 0; examined < budget; examined++) {
            try {
                if (entries.hasNext()) {
                    examine(entries.next());
                } else if (directories.isEmpty()) {
                    close();
                    return true;
                } else {
                    close();
                    listing = Files.newDirectoryStream(directories.pop());
                    entries = listing.iterator();
                }
            } catch (NoSuchFileException | NotDirectoryException _) {
                // A task has deleted it just now.
                lastChange = Instant.MAX;
                stamp++;
            } catch (DirectoryIteratorException failure) {
                throw new IOException("cannot list a directory: " + failure.getMessage(), failure);
            }
        }
        return false;
    }

    private void examine(Path entry) throws IOException {
        Map<String, Object> found = entry.equals(root)
                ? Files.readAttributes(entry, ATTRIBUTES)
                : Files.readAttributes(entry, ATTRIBUTES, LinkOption.NOFOLLOW_LINKS);
        String path = root.relativize(entry).toString();
        int type = ((Number) Objects.requireNonNull(found.get("mode"))).intValue() & TYPE_BITS;
        if (path.equals(SyncJournal.NAME)
                || (type == REGULAR && Long.valueOf(0).equals(found.get("size")) && mountPoints.contains(path))) {
            return;
        }
        device = device == null ? found.get("dev") : device;
        if (type == DIRECTORY && !Objects.equals(device, found.get("dev"))) {
            throw new IOException(path + " is another file system");
        }
        Instant changed = ((FileTime) Objects.requireNonNull(found.get("ctime"))).toInstant();
        // Some file systems store whole seconds.
        Instant latest = changed.getNano() == 0 ? changed.plusSeconds(1) : changed;
        lastChange = latest.isAfter(lastChange) ? latest : lastChange;
        if (type == DIRECTORY) {
            directories.push(entry);
        } else if (type == REGULAR || type == LINK) {
            files++;
            long identity =
                    ((long) Objects.hash(path, found.get("ino")) << Integer.SIZE) + Objects.hashCode(found.get("size"));
            stamp += Long.rotateLeft(
                            (identity * MULTIPLIER + changed.getEpochSecond()) * MULTIPLIER + changed.getNano(),
                            Integer.SIZE)
                    * MULTIPLIER;
            visitor.visit(path);
        }
    }

    /** The number of regular files and links so far. */
    public long files() {
        return files;
    }

    /** The same for two complete passes if no file was added, changed or deleted between them. */
    public long stamp() {
        return stamp;
    }

    /** The latest change of any entry so far. Unlike a modification time, no program can set it back. */
    public Instant lastChange() {
        return lastChange;
    }

    @Override
    public void close() throws IOException {
        entries = Collections.emptyIterator();
        if (listing != null) {
            listing.close();
            listing = null;
        }
    }
}
