package io.stackctl.node.agent;

import io.stackctl.node.agent.task.ContainerRuns;
import io.stackctl.node.docker.ContainerRuntime;
import io.stackctl.node.docker.ContainerRuntime.LogQuery;
import io.stackctl.node.docker.ContainerRuntime.LogStream;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.wire.LogMarks;
import java.util.stream.LongStream;

/** Reads one task's part of the log of a container in which several tasks have run. */
final class RunLogs {
    private RunLogs() {}

    /** {@code name} is the name of the task's container until the next task takes it over. */
    static LogStream open(ContainerRuntime runtime, String name, ContainerRuns.Run run, LogQuery query)
            throws RuntimeFailure {
        if (run.until() == 0) {
            return runtime.logs(name, within(run, query, query.follow(), query.tail()));
        }
        String container = run.container().orElse(name);
        // The engine counts a tail from the end of the whole log, which belongs to later tasks.
        LogQuery all = within(run, query, false, LogMarks.ALL);
        long skipped = 0;
        if (query.tail() >= 0) {
            try (LogStream lines = runtime.logs(container, all)) {
                skipped = skip(lines, Long.MAX_VALUE) - query.tail();
            }
        }
        LogStream lines = runtime.logs(container, all);
        try {
            var _ = skip(lines, skipped);
            return lines;
        } catch (RuntimeFailure failure) {
            lines.close();
            throw failure;
        }
    }

    private static long skip(LogStream lines, long limit) throws RuntimeFailure {
        long count = 0;
        while (count < limit && lines.next().isPresent()) {
            count++;
        }
        return count;
    }

    private static LogQuery within(ContainerRuns.Run run, LogQuery query, boolean follow, long tail) {
        long until = LongStream.of(run.until(), query.until())
                .filter(bound -> bound > 0)
                .min()
                .orElse(0);
        return new LogQuery(
                follow,
                Math.max(run.since(), query.since()),
                until,
                tail,
                query.stdout(),
                query.stderr(),
                query.maxLineBytes(),
                query.details());
    }
}
