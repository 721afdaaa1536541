package io.stackctl.node.agent.process;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Reads the boot ID and uptime from {@code /proc}. */
public final class KernelClock implements BootClock {
    private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");
    private static final Path UPTIME = Path.of("/proc/uptime");
    private static final int MAX_UPTIME_BYTES = 64;

    private static @Nullable RandomAccessFile uptimeFile;

    @Override
    public String bootId() {
        return read(BOOT_ID);
    }

    /** Rounded down to a hundredth of a second. */
    @Override
    public Duration uptime() {
        var text = readUptime();
        long hundredths = Long.parseLong(text.substring(0, text.indexOf(' ')).replace(".", ""));
        return Duration.ofMillis(10 * hundredths);
    }

    /** The file stays open, because the clock is read for every message and every step of a task. */
    private static synchronized String readUptime() {
        try {
            if (uptimeFile == null) {
                // Unlike a channel, this is not closed when a thread is interrupted.
                uptimeFile = new RandomAccessFile(UPTIME.toFile(), "r");
            }
            var text = new byte[MAX_UPTIME_BYTES];
            uptimeFile.seek(0);
            return new String(text, 0, uptimeFile.read(text), StandardCharsets.US_ASCII);
        } catch (IOException failure) {
            throw new UncheckedIOException("the daemon cannot read " + UPTIME, failure);
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file).strip();
        } catch (IOException failure) {
            throw new UncheckedIOException("the daemon cannot read " + file, failure);
        }
    }
}
