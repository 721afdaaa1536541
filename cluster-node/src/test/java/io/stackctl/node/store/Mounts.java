package io.stackctl.node.store;

import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.Privileges;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Assumptions;

/** Mounts temporary file systems for a test. Requires root, and loop devices for images. */
public final class Mounts implements AutoCloseable {
    private final Path directory;
    private final Deque<Path> mounted = new ArrayDeque<>();

    public Mounts(Path directory) {
        Assumptions.assumeTrue(
                Privileges.canMount() && Files.exists(Path.of("/dev/loop-control")),
                "requires root and loop devices to create file systems");
        this.directory = directory;
    }

    /** Mounts a tmpfs of the given size. */
    public Path memory(String name, int mebibytes) throws IOException {
        return mount(name, "mount", "-t", "tmpfs", "-o", "size=" + mebibytes + "m", "stackctl-test");
    }

    /** Creates an image with an empty ext4 file system. */
    Path image(String name, int mebibytes) throws IOException {
        var image = directory.resolve(name);
        run("truncate", "-s", mebibytes + "M", image.toString());
        run(Commands.path("mkfs.ext4", "e2fsprogs"), "-q", "-F", image.toString());
        return image;
    }

    /** Mounts an image so that data reaches it only on a sync, not on a timer. */
    Path image(Path image, String name) throws IOException {
        return mount(name, "mount", "-o", "loop,commit=600", image.toString());
    }

    /** Stops the file system at once, without flushing its data or its journal. */
    void cutPower(Path point) throws IOException {
        // The request is EXT4_IOC_SHUTDOWN, and 2 is EXT4_GOING_FLAGS_NOLOGFLUSH.
        run(
                "perl",
                "-e",
                "open(my $d, '<', shift) or die $!; ioctl($d, 0x8004587d, my $f = pack('L', 2)) or die $!",
                point.toString());
    }

    /** Copies the image as it would be after a power failure at this moment. */
    Path copyOf(Path image, String name) throws IOException {
        var copy = directory.resolve(name);
        run("cp", "--sparse=always", image.toString(), copy.toString());
        return copy;
    }

    private Path mount(String name, String... command) throws IOException {
        var point = Files.createDirectories(directory.resolve(name));
        var whole = new ArrayList<>(List.of(command));
        whole.add(point.toString());
        run(whole.toArray(String[]::new));
        mounted.push(point);
        return point;
    }

    void unmount(Path point) throws IOException {
        run("umount", point.toString());
        mounted.remove(point);
    }

    private static void run(String... command) throws IOException {
        var process = new ProcessBuilder(command).redirectErrorStream(true).start();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.onExit().join().exitValue() != 0) {
            throw new IOException(String.join(" ", command) + ": " + output);
        }
    }

    @Override
    public void close() throws IOException {
        while (!mounted.isEmpty()) {
            unmount(mounted.peek());
        }
    }
}
