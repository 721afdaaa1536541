package io.stackctl.node.agent.volume;

import io.stackctl.node.agent.volume.PinnedFile.Owner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;

/** Creates entries in a volume that containers may be using. An entry appears only once it has its content, owner and mode. */
public final class VolumeWriter {
    private static final String TEMPORARY_NAME = ".stackctl-unfinished";
    private static final int DIRECTORY_MODE = 0755;

    /** Keeps the name of a saved file within 255 bytes. */
    private static final int MAX_SAVED_NAME_LENGTH = 56;

    private static final int MAX_SAVED_VERSIONS = 1000;

    private final PinnedFile root;
    private final List<String> savedPaths = new ArrayList<>();

    /** Creates a file, directory or link at a path that does not exist, and fails if it does. */
    interface EntryCreator {
        void create(Path path) throws IOException;
    }

    public VolumeWriter(PinnedFile root) {
        this.root = root;
    }

    PinnedFile root() {
        return root;
    }

    /** The paths of the tasks' files that were saved under another name because of a conflict. */
    public List<String> savedPaths() {
        return List.copyOf(savedPaths);
    }

    /**
     * Opens a file or directory to be mounted. A missing path is created as a directory, as Docker does for a bind
     * mount.
     */
    public PinnedFile mountSource(String relative) throws IOException {
        var source = root.descendant(relative);
        if (source.isEmpty()) {
            return directory(relative, false);
        }
        if (source.get().isDirectory() || source.get().isRegular()) {
            return source.get();
        }
        source.get().close();
        throw notDirectory(relative);
    }

    /**
     * Opens a directory, and creates missing path components with the owner of their parent.
     *
     * @param renameConflicts whether a conflicting file or link is saved under another name, instead of being an error
     */
    PinnedFile directory(String relative, boolean renameConflicts) throws IOException {
        var current = root.descendant("").orElseThrow(() -> notDirectory(relative));
        var currentPath = ".";
        for (var name : PinnedFile.names(relative)) {
            currentPath += "/" + name;
            try (var parent = current) {
                if (renameConflicts && exists(parent, name) && !isDirectory(parent, name)) {
                    renameAside(parent, currentPath);
                }
                if (!exists(parent, name)) {
                    put(parent, name, parent.owner(), DIRECTORY_MODE, Files::createDirectory);
                }
                if (!isDirectory(parent, name)) {
                    throw notDirectory(currentPath);
                }
                current = parent.child(name).orElseThrow(() -> notDirectory(relative));
            }
        }
        if (!current.isDirectory()) {
            current.close();
            throw notDirectory(relative);
        }
        return current;
    }

    private static IOException notDirectory(String relative) {
        return new IOException(relative + " is a link or is not a directory");
    }

    static boolean exists(PinnedFile directory, String name) throws IOException {
        return Files.exists(directory.entry(name), LinkOption.NOFOLLOW_LINKS);
    }

    static boolean isDirectory(PinnedFile directory, String name) throws IOException {
        return Files.isDirectory(directory.entry(name), LinkOption.NOFOLLOW_LINKS);
    }

    /** Creates an entry, or atomically replaces a file or link. */
    static void put(PinnedFile directory, String name, Owner owner, int mode, EntryCreator content) throws IOException {
        var temporary = directory.entry(TEMPORARY_NAME);
        Files.deleteIfExists(temporary);
        try {
            content.create(temporary);
        } catch (IOException failure) {
            Files.deleteIfExists(temporary);
            throw failure;
        }
        try (var file = directory.child(TEMPORARY_NAME).orElseThrow(() -> new IOException(name + " was removed"))) {
            file.setOwner(owner);
            file.setMode(mode);
        }
        Files.move(temporary, directory.entry(name), StandardCopyOption.ATOMIC_MOVE);
    }

    /**
     * Renames a conflicting entry of {@code directory} to an unused hidden name. {@code path} is the entry's path in
     * the volume.
     */
    void renameAside(PinnedFile directory, String path) throws IOException {
        var target = directory.entry(savedName(directory, path));
        Files.move(directory.entry(name(path)), target, StandardCopyOption.ATOMIC_MOVE);
    }

    /** Chooses an unused name for a task's version of a file. It is hidden, so that patterns such as {@code conf.d/*} do not match it. */
    String savedName(PinnedFile directory, String path) throws IOException {
        var name = name(path);
        int end = name.offsetByCodePoints(0, Math.min(name.codePointCount(0, name.length()), MAX_SAVED_NAME_LENGTH));
        for (int number = 1; number <= MAX_SAVED_VERSIONS; number++) {
            var candidate = "." + name.substring(0, end) + ".saved-" + number;
            if (!exists(directory, candidate)) {
                savedPaths.add(parent(path) + "/" + candidate);
                return candidate;
            }
        }
        throw new IOException(path + " has " + MAX_SAVED_VERSIONS + " saved versions; delete some of them");
    }

    /** Returns the last component of {@code path}, which starts with {@code ./} as in an archive. */
    static String name(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    static String parent(String path) {
        return path.substring(0, path.lastIndexOf('/'));
    }
}
