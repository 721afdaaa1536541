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
    private static final int EXTRA_CHUNKS = 64;

    /** How many times to locate the range if the container keeps writing. The last attempt is used as is. */
    private static final int MAX_ATTEMPTS = 3;

    private final EngineHttp http;
    private final ContainerState container;

    public ContainerLogs(EngineHttp http, ContainerState container) {
        this.http = http;
        this.container = container;
    }

    /** The end of a log: the number of chunks, the time of the first chunk, and the number of leading lines to skip. */
    private record TailRange(long chunks, OptionalLong firstTimestamp, long linesToSkip) {}

    public LogStream open(LogQuery query) throws RuntimeFailure {
        if (query.tail() <= 0) {
            return open(query, query.follow(), query.tail());
        }
        for (int attempt = 1; ; attempt++) {
            var range = findTail(query);
            var logs = open(query, query.follow(), range.chunks());
            if (range.firstTimestamp().isEmpty() || attempt == MAX_ATTEMPTS || startsAt(logs, range)) {
                logs.skip(range.linesToSkip());
                return logs;
            }
            logs.close();
        }
    }

    private static boolean startsAt(EngineLogs logs, TailRange range) throws RuntimeFailure {
        try {
            return logs.firstTimestamp().equals(range.firstTimestamp());
        } catch (RuntimeFailure failure) {
            logs.close();
            throw failure;
        }
    }

    private TailRange findTail(LogQuery query) throws RuntimeFailure {
        for (long chunks = query.tail() + EXTRA_CHUNKS; ; chunks *= 4) {
            try (var history = open(query, false, chunks)) {
                long lines = 0;
                long completeLines = 0;
                while (skipLine(history)) {
                    lines++;
                    completeLines += history.chunksRead() > EXTRA_CHUNKS ? 1 : 0;
                }
                if (history.chunksRead() < chunks || completeLines >= query.tail()) {
                    return new TailRange(chunks, history.firstTimestamp(), Math.max(0, lines - query.tail()));
                }
            }
        }
    }

    /**
     * Ignores a read error, because the caller hits the same error when it reads the reopened log, after the readable
     * lines.
     */
    private static boolean skipLine(EngineLogs logs) {
        try {
            return logs.next().isPresent();
        } catch (RuntimeFailure _) {
            return false;
        }
    }

    private EngineLogs open(LogQuery query, boolean follow, long chunks) throws RuntimeFailure {
        var call = EngineCall.get("containers", container.container(), "logs")
                .with("timestamps", true)
                .with("follow", follow)
                .with("stdout", query.stdout())
                .with("stderr", query.stderr())
                .with("tail", chunks < 0 ? "all" : Long.toString(chunks));
        if (query.details()) {
            call = call.with("details", true);
        }
        if (query.since() > 0) {
            call = call.with("since", time(query.since()));
        }
        if (query.until() > 0) {
            call = call.with("until", time(query.until()));
        }
        return new EngineLogs(http, http.open(call), container.terminal(), query);
    }

    private static String time(long nanos) {
        return "%d.%09d".formatted(nanos / 1_000_000_000L, nanos % 1_000_000_000L);
    }
}
