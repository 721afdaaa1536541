package io.stackctl.node.dataplane.ingress;

import java.util.Objects;
import java.util.stream.Collectors;

/** Explains to the user why a port could not be bound. */
final class BindFailureReason {
    private static final int MAX_ADDRESSES = 4;

    private BindFailureReason() {}

    static boolean isInUse(Throwable cause) {
        return text(cause).contains("already in use");
    }

    static String of(PublishedPort port, Throwable cause) {
        String number = port.port() + "/" + port.protocol();
        String text = text(cause);
        if (isInUse(cause)) {
            var holder = PortHolder.of(port);
            return "port " + number + " is in use" + addresses(holder)
                    + holder.process().map(" by "::concat).orElse("");
        }
        if (text.contains("assign requested address")) {
            return "port " + number + ": this node has no address " + port.host();
        }
        if (text.contains("ermission denied")) {
            return "port " + number + ": the daemon is not permitted to listen on ports below 1024 (run it as root)";
        }
        return "port " + number + " (" + port.host() + "): " + text;
    }

    /** Empty if they are unknown. A socket on all addresses is shown as {@code 0.0.0.0} in either family. */
    private static String addresses(PortHolder holder) {
        return holder.addresses().isEmpty()
                ? ""
                : holder.addresses().stream()
                        .map(address -> address.isAnyLocalAddress() ? "0.0.0.0" : address.getHostAddress())
                        .distinct()
                        .limit(MAX_ADDRESSES)
                        .collect(Collectors.joining(", ", " (", ")"));
    }

    /** Returns the kernel's error text, because the exception class differs by transport. */
    private static String text(Throwable cause) {
        return Objects.requireNonNullElse(cause.getMessage(), cause.toString());
    }
}
