package io.stackctl.node.supervision;

import java.io.PrintStream;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Limits the lines that jraft logs for every attempt to reach a manager that is down. Log levels cannot do that, because
 * the same loggers also report faults of the Raft log.
 */
public final class RaftLogFilter extends PrintStream {
    static final Duration REPEAT_INTERVAL = Duration.ofMinutes(10);
    private static final int MAX_REMEMBERED = 200;

    /** Captures the kind of failure and the address of the manager, which together identify a repetition. */
    private static final Pattern FAILED_ATTEMPT = Pattern.compile(
            " (?:Replicator|AbstractClientService|NodeImpl) - (?:Node \\S+ )?((?:Fail to issue RPC to |Heartbeat to peer "
                    + "|Fail to connect |Fail to init sending channel to |Fail to check install snapshot connection to "
                    + "|channel init failed, |PreVote to |RequestVote to )[^\\s,]+)");

    private final LongSupplier nanoTime;
    private final Map<String, Long> printedAt = new HashMap<>();

    RaftLogFilter(PrintStream target, LongSupplier nanoTime) {
        super(target, true, target.charset());
        this.nanoTime = nanoTime;
    }

    public static void install() {
        System.setErr(new RaftLogFilter(System.err, System::nanoTime));
    }

    @Override
    public void println(@Nullable String line) {
        if (line == null || !isRepetition(line)) {
            super.println(line);
        }
    }

    private synchronized boolean isRepetition(String line) {
        var attempt = FAILED_ATTEMPT.matcher(line);
        if (!attempt.find()) {
            return false;
        }
        long now = nanoTime.getAsLong();
        printedAt.values().removeIf(at -> now - at >= REPEAT_INTERVAL.toNanos());
        if (printedAt.size() >= MAX_REMEMBERED) {
            printedAt.clear();
        }
        return printedAt.putIfAbsent(attempt.group(1), now) != null;
    }
}
