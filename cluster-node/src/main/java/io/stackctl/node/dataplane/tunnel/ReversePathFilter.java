package io.stackctl.node.dataplane.tunnel;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Configures reverse path filtering, the kernel's check that a packet arrived on the interface that would carry its
 * response.
 */
final class ReversePathFilter {
    private static final Path IPV4_CONF = Path.of("/proc/sys/net/ipv4/conf");

    private ReversePathFilter() {}

    /**
     * Allows packets that arrive on another interface. The kernel combines this setting with the host-wide one, which
     * an operator can change at any time, so the value is chosen on each call: off if the host's is off, and loose
     * otherwise.
     */
    static void allowAsymmetricRouting(String device) throws IOException {
        var host = Files.readString(IPV4_CONF.resolve("all/rp_filter")).strip();
        var deviceSetting = IPV4_CONF.resolve(device).resolve("rp_filter");
        var wanted = host.equals("0") ? "0" : "2";
        if (!Files.readString(deviceSetting).strip().equals(wanted)) {
            Files.writeString(deviceSetting, wanted);
        }
    }
}
