package io.stackctl.node.io;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads properties of the host. */
public final class Host {
    private static final Path HOSTNAME = Path.of("/proc/sys/kernel/hostname");

    private Host() {}

    /** Returns the kernel's hostname without a DNS lookup, which could hang. */
    public static String name() {
        try {
            return Files.readString(HOSTNAME).strip();
        } catch (IOException e) {
            return "localhost";
        }
    }
}
