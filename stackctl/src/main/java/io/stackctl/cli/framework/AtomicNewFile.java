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
    private final Path place;
    private final Path unfinished;
    private final FileChannel channel;

    private AtomicNewFile(Path place, Path unfinished, FileChannel channel) {
        this.place = place;
        this.unfinished = unfinished;
        this.channel = channel;
    }

    /** Fails if the target already exists. */
    public static AtomicNewFile at(Path place) throws IOException {
        if (Files.exists(place)) {
            throw new FileAlreadyExistsException(place.toString());
        }
        var whole = place.toAbsolutePath();
        var unfinished = whole.resolveSibling(
                "." + whole.getFileName() + "." + ProcessHandle.current().pid() + ".part");
        // A killed process may have left this file behind; PIDs often repeat in containers.
        Files.deleteIfExists(unfinished);
        unfinished.toFile().deleteOnExit();
        var channel = FileChannel.open(
                unfinished,
                Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        return new AtomicNewFile(whole, unfinished, channel);
    }

    public OutputStream output() {
        return Channels.newOutputStream(channel);
    }

    /** Publishes the file under its final name and syncs it to disk. */
    public void keep() throws IOException {
        channel.force(true);
        channel.close();
        // Use a link, because a move would replace a file created in the meantime.
        Files.createLink(place, unfinished);
        Files.delete(unfinished);
        try (var directory = FileChannel.open(place.resolveSibling("."), StandardOpenOption.READ)) {
            directory.force(true);
        }
    }

    /** Deletes the temporary file if {@link #keep} was not called. */
    @Override
    public void close() throws IOException {
        channel.close();
        Files.deleteIfExists(unfinished);
    }
}
