package io.stackctl.node.docker.logs;

import io.stackctl.node.docker.ContainerRuntime.LogQuery;
import io.stackctl.node.docker.ContainerRuntime.LogStream;
import io.stackctl.node.docker.ContainerState;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.http.EngineCall;
import io.stackctl.node.docker.http.EngineHttp;
import java.util.OptionalLong;

/*
 * The engine's {@code tail} parameter counts chunks, and a long line has many chunks. So the end of the log is read
 * first to find how many chunks hold the requested lines. That range is then reopened for the reader, and the extra
 * leading lines are skipped.
 */
/** Opens a container's log at the position that a query specifies. */
public final class ContainerLogs {
    /** Extra chunks to read, because the first requested line may begin in them. Enough for the longest line. */
    private static final int BEFORE = 64;

    /** How many times to locate the range if the container keeps writing. The last attempt is used as is. */
    private static final int TRIES = 3;

    private final EngineHttp http;
    private final ContainerState container;

    public ContainerLogs(EngineHttp http, ContainerState container) {
        this.http = http;
        this.container = container;
    }

    /** The end of a log: the number of chunks, the time of the first chunk, and the number of leading lines to skip. */
    private record Part(long pieces, OptionalLong begin, long before) {}

    public LogStream open(LogQuery query) throws RuntimeFailure {
        if (query.tail() <= 0) {
            return open(query, query.follow(), query.tail());
        }
        for (int tries = 1; ; tries++) {
            var part = part(query);
            var logs = open(query, query.follow(), part.pieces());
            if (part.begin().isEmpty() || tries == TRIES || begins(logs, part)) {
                logs.skip(part.before());
                return logs;
            }
            logs.close();
        }
    }

    private static boolean begins(EngineLogs logs, Part part) throws RuntimeFailure {
        try {
            return logs.begin().equals(part.begin());
        } catch (RuntimeFailure failure) {
            logs.close();
            throw failure;
        }
    }

    private Part part(LogQuery query) throws RuntimeFailure {
        for (long pieces = query.tail() + BEFORE; ; pieces *= 4) {
            try (var past = open(query, false, pieces)) {
                long lines = 0;
                long whole = 0;
                while (isLine(past)) {
                    lines++;
                    whole += past.count() > BEFORE ? 1 : 0;
                }
                if (past.count() < pieces || whole >= query.tail()) {
                    return new Part(pieces, past.begin(), Math.max(0, lines - query.tail()));
                }
            }
        }
    }

    /** Ignores a read error, which the reader gets again after the readable lines. */
    private static boolean isLine(EngineLogs logs) {
        try {
            return logs.next().isPresent();
        } catch (RuntimeFailure _) {
            return false;
        }
    }

    private EngineLogs open(LogQuery query, boolean follow, long pieces) throws RuntimeFailure {
        var call = EngineCall.get("containers", container.container(), "logs")
                .with("timestamps", true)
                .with("follow", follow)
                .with("stdout", query.stdout())
                .with("stderr", query.stderr())
                .with("tail", pieces < 0 ? "all" : Long.toString(pieces));
        if (query.since() > 0) {
            call = call.with("since", time(query.since()));
        }
        if (query.until() > 0) {
            call = call.with("until", time(query.until()));
        }
        return new EngineLogs(http, http.open(call), container.terminal(), query.longest());
    }

    private static String time(long nanos) {
        return "%d.%09d".formatted(nanos / 1_000_000_000L, nanos % 1_000_000_000L);
    }
}
