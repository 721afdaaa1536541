package io.stackctl.node.engineapi.swarm;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.SpecKey;
import io.stackctl.node.engineapi.http.ApiPath;
import io.stackctl.node.engineapi.http.ApiRequest;
import io.stackctl.node.engineapi.http.ApiResponse;
import io.stackctl.node.engineapi.swarm.SwarmEndpoints.Call;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** Handles the service and task log endpoints. */
final class LogCalls implements SwarmEndpoints.Group {
    private static final long NANOS_PER_SECOND = 1_000_000_000;

    private final Cluster cluster;
    private final Logs logs;

    /**
     * The service or task to read logs from.
     *
     * @param terminal whether it has a TTY, in which case its output is one unframed stream
     */
    private record Target(String id, boolean terminal) {}

    LogCalls(Cluster cluster, Logs logs) {
        this.cluster = cluster;
        this.logs = logs;
    }

    @Override
    public Optional<Call> find(String method, List<String> path) {
        if (!method.equals("GET") || path.size() != 3 || !path.getLast().equals("logs")) {
            return Optional.empty();
        }
        return switch (path.getFirst()) {
            case "services" ->
                Optional.of(request -> handle(requireStream(request), service(cluster.state(), path.get(1))));
            case "tasks" -> Optional.of(request -> handle(requireStream(request), task(cluster.state(), path.get(1))));
            default -> Optional.empty();
        };
    }

    private static ApiRequest requireStream(ApiRequest request) throws ApiException {
        if (!request.path().flag("stdout") && !request.path().flag("stderr")) {
            throw new ApiException(500, "Bad parameters: you must choose at least one stream");
        }
        return request;
    }

    private static Target service(ClusterState state, String nameOrId) throws ApiException {
        var service = ServiceReads.find(state, nameOrId);
        return target(state, service.id().value(), service.spec());
    }

    private static Target task(ClusterState state, String id) throws ApiException {
        var task = TaskReads.find(state, id);
        return target(state, task.id().value(), task.spec());
    }

    private static Target target(ClusterState state, String id, SpecKey spec) {
        return new Target(id, state.spec(spec).container().command().tty());
    }

    private ApiResponse handle(ApiRequest request, Target target) throws ApiException {
        var path = request.path();
        var options = new Logs.LogRequestOptions(
                target.id(),
                path.flag("follow"),
                path.flag("stdout"),
                path.flag("stderr"),
                path.flag("details"),
                since(path),
                tail(path));
        var frames = new LogFrames(path.flag("details"), path.flag("timestamps"), target.terminal());
        var type = target.terminal() ? "raw-stream" : "multiplexed-stream";
        return new ApiResponse.Streamed(
                200,
                Map.of("Content-Type", "application/vnd.docker." + type),
                client -> write(options, frames, client));
    }

    private void write(Logs.LogRequestOptions options, LogFrames frames, ApiResponse.Sink client)
            throws IOException, InterruptedException {
        try {
            var missing = logs.read(options, line -> client.write(frames.of(line)));
            if (missing.isPresent()) {
                client.write(frames.failure(missing.get()));
            }
        } catch (ApiException refused) {
            client.write(frames.failure(String.valueOf(refused.getMessage())));
        }
    }

    static OptionalLong tail(ApiPath path) throws ApiException {
        var text = path.parameter("tail").orElse("all");
        if (text.equals("all") || text.isEmpty()) {
            return OptionalLong.empty();
        }
        try {
            long lines = Long.parseLong(text);
            if (lines < 0) {
                throw new ApiException(500, "negative tail values not supported");
            }
            return OptionalLong.of(lines);
        } catch (NumberFormatException invalid) {
            throw new ApiException(500, "tail value must be a positive integer or \"all\"");
        }
    }

    /** Parses a Unix timestamp in seconds, with an optional fraction. 0 means from the beginning. */
    private static Optional<Instant> since(ApiPath path) throws ApiException {
        var text = path.parameter("since").orElse("");
        if (text.isEmpty() || text.equals("0")) {
            return Optional.empty();
        }
        return Optional.of(parseUnixTime(text));
    }

    static Instant parseUnixTime(String text) throws ApiException {
        try {
            int dot = text.indexOf('.');
            var fraction = dot < 0 ? "" : text.substring(dot + 1);
            long nanos = fraction.isEmpty()
                    ? 0
                    : Long.parseLong((fraction + "000000000").substring(0, 9)) % NANOS_PER_SECOND;
            return Instant.ofEpochSecond(Long.parseLong(dot < 0 ? text : text.substring(0, dot)), nanos);
        } catch (NumberFormatException | DateTimeException invalid) {
            throw new ApiException(500, "strconv.ParseInt: parsing \"" + text + "\": invalid syntax");
        }
    }
}
