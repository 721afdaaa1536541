package io.stackctl.node.volume.files;

import io.stackctl.text.Sha256;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.MessageDigest;

/**
 * A digest of the names, types, modes, owners, sizes and link targets below a directory. The hashes of the entries are
 * added up, so the order of a directory does not matter and nothing is kept in memory.
 */
public final class TreeDigest extends SimpleFileVisitor<Path> {
    private static final int FILE_TYPE_MASK = 0xF000;
    private static final int SOCKET = 0xC000;

    private final MessageDigest hash;
    private final int prefixLength;
    private long entries;
    private long sum;
    private long bytes;

    private TreeDigest(int prefixLength) {
        this.prefixLength = prefixLength;
        this.hash = Sha256.newDigest();
    }

    /** For a caller that walks the tree itself, and calls {@link #add}. */
    public static TreeDigest empty() {
        return new TreeDigest(0);
    }

    public static String of(Path directory) throws IOException {
        return read(directory).summary();
    }

    public String summary() {
        return entries + " entries, digest " + value();
    }

    /** Returns the digest in hexadecimal. Backups store this value, so its calculation must not change. */
    public String value() {
        return Long.toHexString(sum);
    }

    /** The total length of the files. */
    public long bytes() {
        return bytes;
    }

    public static TreeDigest read(Path directory) throws IOException {
        // Append "." so that the walk enters the directory even if it is a symbolic link.
        var root = directory.resolve(".");
        var digest = new TreeDigest(name(root).length());
        Files.walkFileTree(root, digest);
        return digest;
    }

    /**
     * Returns the path in URI encoding, which preserves the bytes of a name that is not valid in the locale's encoding.
     */
    private static String name(Path path) {
        return path.toUri().getRawPath();
    }

    @Override
    public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes basic) throws IOException {
        return visitFile(directory, basic);
    }

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes basic) throws IOException {
        if (Thread.currentThread().isInterrupted()) {
            throw new InterruptedIOException("interrupted");
        }
        var unix = Files.readAttributes(file, "unix:mode,uid,gid", LinkOption.NOFOLLOW_LINKS);
        if (unix.get("mode") instanceof Integer mode
                && unix.get("uid") instanceof Integer uid
                && unix.get("gid") instanceof Integer gid) {
            // Strip the trailing slash that a URI has if a link points to a directory, because whether it does can
            // differ between hosts.
            add(
                    name(file).substring(prefixLength).replaceFirst("/$", ""),
                    mode,
                    uid,
                    gid,
                    basic.isRegularFile() ? basic.size() : 0,
                    basic.isSymbolicLink() ? Files.readSymbolicLink(file).toString() : "");
        }
        return FileVisitResult.CONTINUE;
    }

    /** Adds an entry. {@code path} is relative to the root and URI-encoded. Only regular files have a size. */
    public void add(String path, int mode, int uid, int gid, long size, String linkTarget) {
        // Skip sockets: an archive cannot hold them, and they are useless without their process.
        if ((mode & FILE_TYPE_MASK) == SOCKET) {
            return;
        }
        var entry = path + " " + mode + " " + uid + " " + gid + " " + size + " " + linkTarget;
        sum += ByteBuffer.wrap(hash.digest(entry.getBytes(StandardCharsets.UTF_8)))
                .getLong();
        entries++;
        bytes += size;
    }
}
