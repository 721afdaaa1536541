package io.stackctl.node.trust;

import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs what callers did and what they were refused. */
public final class AuditLog {
    private static final Logger LOG = LoggerFactory.getLogger(AuditLog.class);
    private static final Pattern CONTROL = Pattern.compile("\\p{Cc}");
    private static final int LENGTH = 1000;

    private AuditLog() {}

    public static void called(String caller, String what) {
        LOG.info("{} called {}", line(caller), line(what));
    }

    public static void changed(String caller, String what, long revision) {
        LOG.info("{} changed the cluster at revision {}: {}", line(caller), revision, line(what));
    }

    public static void refused(String caller, String what, String why) {
        LOG.info("{} was refused: {}: {}", line(caller), line(what), line(why));
    }

    /** The text contains names that a client chose, which must not be able to forge an entry. */
    private static String line(String text) {
        return CONTROL.matcher(text.length() > LENGTH ? text.substring(0, LENGTH) + "..." : text)
                .replaceAll(" ");
    }
}
