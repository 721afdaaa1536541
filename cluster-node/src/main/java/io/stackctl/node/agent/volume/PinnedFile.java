package io.stackctl.node.agent.volume;

import io.stackctl.node.io.Libc;
import io.stackctl.node.io.Libc.Function;
import io.stackctl.spec.archive.ArchiveEntry;
import io.stackctl.text.Sha256;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * A file, directory or link in a tree that a container can change at any time. It is held by an {@code O_PATH}
 * descriptor, which follows no link and opens no device or pipe. Its path therefore refers to the same inode, even if
 * the container renames or replaces files.
 */
public final class PinnedFile implements AutoCloseable {
    /** Permissions and the sticky bit. */
    static final int MODE_BITS = 01777;

    private static final Path DESCRIPTORS = descriptors();

    private final int descriptor;

    private PinnedFile(int descriptor) {
        this.descriptor = descriptor;
    }

    /** The numeric owner of a file on the host. */
    public record Owner(int uid, int gid) {}

    /** Uses the process ID instead of {@code /proc/self}, so that child processes can use the paths too. */
    private static Path descriptors() {
        return Path.of("/proc", Long.toString(ProcessHandle.current().pid()), "fd");
    }

    /** Opens a path. The caller must ensure that no container can modify its parent directories. */
    public static PinnedFile of(Path trusted) throws IOException {
        return open(trusted.resolve(Files.isDirectory(trusted) ? "." : ""))
                .orElseThrow(() -> new IOException(trusted + " does not exist"));
    }

    private static Optional<PinnedFile> open(Path path) throws IOException {
        int descriptor;
        try (var libc = new Libc()) {
            descriptor = (int) libc.attempt(
                    Function.OPENAT, Libc.AT_FDCWD, libc.path(path), Libc.O_PATH | Libc.O_NOFOLLOW | Libc.O_CLOEXEC);
        }
        if (descriptor < 0 && !Files.notExists(path, LinkOption.NOFOLLOW_LINKS)) {
            throw new IOException("cannot open " + path.getFileName());
        }
        return descriptor < 0 ? Optional.empty() : Optional.of(new PinnedFile(descriptor));
    }

    public Path path() {
        return DESCRIPTORS.resolve(Integer.toString(descriptor));
    }

    /**
     * The path of an entry of this directory. Use it only in calls that do not follow a symbolic link in the last path
     * component.
     */
    Path entry(String name) throws IOException {
        if (name.contains("/") || List.of("", ".", "..").contains(name)) {
            throw new IOException("invalid file name: " + name);
        }
        return path().resolve(name);
    }

    Optional<PinnedFile> child(String name) throws IOException {
        return isDirectory() ? open(entry(name)) : Optional.empty();
    }

    /**
     * Opens a relative path below this directory; empty if it is missing or one of its parent directories is a symbolic
     * link.
     */
    Optional<PinnedFile> descendant(String relative) throws IOException {
        var current = open(path().resolve("."));
        for (var name : names(relative)) {
            if (current.isEmpty()) {
                break;
            }
            try (var parent = current.get()) {
                current = parent.child(name);
            }
        }
        return current;
    }

    static List<String> names(String relative) {
        return List.of(relative.split("/", -1)).stream()
                .filter(name -> !name.isEmpty() && !name.equals("."))
                .toList();
    }

    List<String> list() throws IOException {
        try (var entries = Files.list(path())) {
            return entries.map(entry -> String.valueOf(entry.getFileName()))
                    .sorted()
                    .toList();
        }
    }

    public boolean isDirectory() {
        return Files.isDirectory(path());
    }

    boolean isRegular() {
        return Files.isRegularFile(path());
    }

    Owner owner() throws IOException {
        return new Owner((int) Files.getAttribute(path(), "unix:uid"), (int) Files.getAttribute(path(), "unix:gid"));
    }

    public void setOwner(Owner owner) throws IOException {
        Files.setAttribute(path(), "unix:uid", owner.uid());
        Files.setAttribute(path(), "unix:gid", owner.gid());
    }

    int mode() throws IOException {
        return (int) Files.getAttribute(path(), "unix:mode") & MODE_BITS;
    }

    /** Sets the mode of a file or directory. Does nothing for a symbolic link, which has no mode. */
    public void setMode(int mode) throws IOException {
        if (isDirectory() || isRegular()) {
            Files.setAttribute(path(), "unix:mode", mode);
        }
    }

    /**
     * Whether this directory's entry has the type and content of the archive's entry. Modes and owners are not
     * compared.
     */
    boolean hasMatchingEntry(String name, ArchiveEntry expected) throws IOException {
        if (expected instanceof ArchiveEntry.Link link) {
            return Files.isSymbolicLink(entry(name))
                    && Files.readSymbolicLink(entry(name)).equals(Path.of(link.target()));
        }
        var found = child(name);
        if (found.isEmpty()) {
            return false;
        }
        try (var file = found.get()) {
            return expected instanceof ArchiveEntry.Regular regular
                    ? file.isRegular()
                            && Files.size(file.path()) == regular.size()
                            && file.digest().equals(regular.digest())
                    : file.isDirectory();
        }
    }

    /** The SHA-256 of a regular file, as a manifest records it. */
    String digest() throws IOException {
        try (var in = Files.newInputStream(path());
                var out = new DigestOutputStream(OutputStream.nullOutputStream(), Sha256.newDigest())) {
            in.transferTo(out);
            return HexFormat.of().formatHex(out.getMessageDigest().digest());
        }
    }

    @Override
    public void close() {
        try (var libc = new Libc()) {
            libc.attempt(Function.CLOSE, descriptor);
        }
    }
}
