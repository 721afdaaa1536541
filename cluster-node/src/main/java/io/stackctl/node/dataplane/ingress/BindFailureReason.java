package io.stackctl.node.dataplane.ingress;

import java.util.Objects;

/** Explains to the user why a port could not be bound. */
final class BindFailureReason {
    private BindFailureReason() {}

    static boolean isInUse(Throwable cause) {
        return text(cause).contains("already in use");
    }

    static String of(PublishedPort port, Throwable cause) {
        String number = port.port() + "/" + port.protocol();
        String text = text(cause);
        if (isInUse(cause)) {
            var holder = PortHolder.of(port).map(process -> " by " + process).orElse("");
            return "port " + number + " is in use (" + port.host() + ")" + holder;
        }
        if (text.contains("assign requested address")) {
            return "port " + number + ": this node has no address " + port.host();
        }
        if (text.contains("ermission denied")) {
            return "port " + number + ": the daemon is not permitted to listen on ports below 1024 (run it as root)";
        }
        return "port " + number + " (" + port.host() + "): " + text;
    }

    /** Returns the kernel's error text, because the exception class differs by transport. */
    private static String text(Throwable cause) {
        return Objects.requireNonNullElse(cause.getMessage(), cause.toString());
    }
}
