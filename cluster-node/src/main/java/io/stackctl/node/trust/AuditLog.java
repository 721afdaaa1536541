package io.stackctl.node.trust;

import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs what callers did and what they were refused. */
public final class AuditLog {
    private static final Logger LOG = LoggerFactory.getLogger(AuditLog.class);
    private static final Pattern CONTROL = Pattern.compile("\\p{Cc}");
    private static final int MAX_LENGTH = 1000;

    private AuditLog() {}

    public static void called(String caller, String action) {
        LOG.info("{} called {}", sanitize(caller), sanitize(action));
    }

    public static void changed(String caller, String action, long revision) {
        LOG.info("{} changed the cluster at revision {}: {}", sanitize(caller), revision, sanitize(action));
    }

    public static void refused(String caller, String action, String reason) {
        LOG.info("{} was refused: {}: {}", sanitize(caller), sanitize(action), sanitize(reason));
    }

    /**
     * Truncates the text and replaces control characters, so that a name that a client chose cannot forge a log entry.
     */
    private static String sanitize(String text) {
        return CONTROL.matcher(text.length() > MAX_LENGTH ? text.substring(0, MAX_LENGTH) + "..." : text)
                .replaceAll(" ");
    }
}
