package io.stackctl.node.agent.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** Reads the boot ID and uptime from {@code /proc}. */
public final class KernelClock implements BootClock {
    private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");
    private static final Path UPTIME = Path.of("/proc/uptime");

    @Override
    public String bootId() {
        return read(BOOT_ID);
    }

    /** Rounded down to a hundredth of a second. */
    @Override
    public Duration uptime() {
        var text = read(UPTIME);
        long hundredths = Long.parseLong(text.substring(0, text.indexOf(' ')).replace(".", ""));
        return Duration.ofMillis(10 * hundredths);
    }

    private static String read(Path file) {
        try {
            return Files.readString(file).strip();
        } catch (IOException failure) {
            throw new UncheckedIOException("the daemon cannot read " + file, failure);
        }
    }
}
