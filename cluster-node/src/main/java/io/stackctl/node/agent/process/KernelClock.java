package io.stackctl.node.agent.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** Reads the boot ID and uptime from {@code /proc}. */
public final class KernelClock implements BootClock {
    private static final Path BOOT = Path.of("/proc/sys/kernel/random/boot_id");
    private static final Path UPTIME = Path.of("/proc/uptime");

    @Override
    public String boot() {
        return read(BOOT);
    }

    /** Rounded down to a hundredth of a second. */
    @Override
    public Duration uptime() {
        var message = read(UPTIME);
        long hundredths =
                Long.parseLong(message.substring(0, message.indexOf(' ')).replace(".", ""));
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
