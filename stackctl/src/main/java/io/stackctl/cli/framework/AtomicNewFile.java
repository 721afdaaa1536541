package io.stackctl.cli.framework;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/**
 * Creates a file atomically, readable only by its owner, without ever replacing an existing file. The content is first
 * written to a temporary file in the same directory.
 */
public final class AtomicNewFile implements AutoCloseable {
    private final Path target;
    private final Path temporary;
    private final FileChannel channel;

    private AtomicNewFile(Path target, Path temporary, FileChannel channel) {
        this.target = target;
        this.temporary = temporary;
        this.channel = channel;
    }

    /** Fails if the target already exists. */
    public static AtomicNewFile create(Path target) throws IOException {
        if (Files.exists(target)) {
            throw new FileAlreadyExistsException(target.toString());
        }
        var absolute = target.toAbsolutePath();
        var temporary = absolute.resolveSibling(
                "." + absolute.getFileName() + "." + ProcessHandle.current().pid() + ".part");
        // A killed process may have left this file behind; PIDs often repeat in containers.
        Files.deleteIfExists(temporary);
        temporary.toFile().deleteOnExit();
        var channel = FileChannel.open(
                temporary,
                Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        return new AtomicNewFile(absolute, temporary, channel);
    }

    public OutputStream output() {
        return Channels.newOutputStream(channel);
    }

    /** Publishes the file under its final name and syncs it to disk. */
    public void commit() throws IOException {
        channel.force(true);
        channel.close();
        // Use a link, because a move would replace a file created in the meantime.
        Files.createLink(target, temporary);
        Files.delete(temporary);
        try (var directory = FileChannel.open(target.resolveSibling("."), StandardOpenOption.READ)) {
            directory.force(true);
        }
    }

    /** Deletes the temporary file if {@link #commit} was not called. */
    @Override
    public void close() throws IOException {
        channel.close();
        Files.deleteIfExists(temporary);
    }
}
