package io.stackctl.node.engineapi.swarm;

import io.stackctl.cluster.Bytes;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;

/** Reads task logs from all nodes that the tasks run on. */
public interface Logs {
    /**
     * The options of a log request.
     *
     * @param target the ID of a service or task
     * @param tail the number of lines from the end of each task's log; empty for all
     */
    record LogRequestOptions(
            String target,
            boolean follow,
            boolean stdout,
            boolean stderr,
            boolean details,
            Optional<Instant> since,
            OptionalLong tail) {}

    /** One log line, with or without a trailing newline. {@code attributes} are the log driver's, in Docker's encoding. */
    record Line(String task, String service, String node, Instant at, boolean stderr, Bytes text, String attributes) {}

    /** Receives lines. May block to apply backpressure. */
    interface Reader {
        void line(Line line) throws IOException, InterruptedException;
    }

    /**
     * Reads until the logs end or, when following, until the thread is interrupted.
     *
     * @return why lines are missing; empty if the logs are complete
     */
    Optional<String> read(LogRequestOptions options, Reader reader)
            throws ApiException, IOException, InterruptedException;
}
