package io.stackctl.node.agent.volume;

import io.stackctl.text.Sha256;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Optional;
import java.util.Set;

/** Identifies the names and contents of a tree's regular files and links. Directories, times, owners and modes do not count. */
public record FileSet(long files, long digest) {
    public static final FileSet EMPTY = new FileSet(0, 0);

    public static FileSet of(Path directory) throws IOException {
        return of(directory, Set.of(), Long.MAX_VALUE).orElseThrow();
    }

    /** Reads no file, and returns empty, if the tree has more than {@code maxFiles}. */
    static Optional<FileSet> of(Path directory, Set<String> mountPoints, long maxFiles) throws IOException {
        var paths = new ArrayList<String>();
        try (var scan = new TreeScan(directory, mountPoints, paths::add)) {
            while (!scan.advance(1)) {
                if (scan.files() > maxFiles) {
                    return Optional.empty();
                }
            }
        }
        long digest = 0;
        try (var root = PinnedFile.of(directory)) {
            for (String path : paths) {
                digest += ByteBuffer.wrap(
                                Sha256.of((path + "\0" + content(root, path)).getBytes(StandardCharsets.UTF_8)))
                        .getLong();
            }
        } catch (InvalidPathException failure) {
            throw new IOException("cannot read a file name: " + failure.getReason(), failure);
        }
        return Optional.of(new FileSet(paths.size(), digest));
    }

    private static String content(PinnedFile root, String path) throws IOException {
        int slash = path.lastIndexOf('/');
        String name = path.substring(slash + 1);
        try (var directory =
                root.descendant(path.substring(0, slash + 1)).orElseThrow(() -> new NoSuchFileException(path))) {
            if (Files.isSymbolicLink(directory.entry(name))) {
                return "link " + Files.readSymbolicLink(directory.entry(name));
            }
            try (var file = directory.child(name).orElseThrow(() -> new NoSuchFileException(path))) {
                return file.isRegular() ? file.digest() : "other";
            }
        }
    }

    String text() {
        return files + ":" + digest;
    }

    /** @throws NumberFormatException if it is not a {@link #text} */
    static FileSet parse(String text) {
        int colon = text.indexOf(':');
        return new FileSet(
                Long.parseLong(text.substring(0, Math.max(0, colon))), Long.parseLong(text.substring(colon + 1)));
    }
}
