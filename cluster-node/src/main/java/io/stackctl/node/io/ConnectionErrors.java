package io.stackctl.node.io;

import java.net.NoRouteToHostException;
import java.util.regex.Pattern;

/** Makes Netty's connection errors readable. */
public final class ConnectionErrors {
    private static final Pattern SYSTEM_CALL_PREFIX = Pattern.compile("^.* failed with error\\(-?\\d+\\): ");

    private ConnectionErrors() {}

    public static String describe(Throwable failure) {
        String message = String.valueOf(failure.getMessage());
        if (failure instanceof NoRouteToHostException) {
            // The native transport gives this exception no message, and then appends the address to it.
            message = message.replaceFirst("^null", "No route to host");
        }
        return SYSTEM_CALL_PREFIX.matcher(message).replaceFirst("").replace(": /", ": ");
    }
}
