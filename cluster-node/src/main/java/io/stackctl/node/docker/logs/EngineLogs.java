package io.stackctl.node.docker.logs;

import com.github.dockerjava.transport.DockerHttpClient.Response;
import io.stackctl.node.docker.ContainerRuntime.LogFrame;
import io.stackctl.node.docker.ContainerRuntime.LogQuery;
import io.stackctl.node.docker.ContainerRuntime.LogStream;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.http.EngineHttp;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;

/** Reads a container's logs line by line, for lines of any length. */
final class EngineLogs implements LogStream {
    private final EngineHttp http;
    private final Response response;
    private final EngineLogChunkReader chunks;
    private final LogLines lines;
    private OptionalLong firstTimestamp = OptionalLong.empty();
    private long chunksRead;
    private long linesToSkip;
    private boolean ended;
    private volatile boolean closed;

    EngineLogs(EngineHttp http, Response response, boolean terminal, LogQuery query) {
        this.http = http;
        this.response = response;
        this.chunks = new EngineLogChunkReader(response.getBody(), terminal, query.details());
        this.lines = new LogLines(query.maxLineBytes());
    }

    @Override
    public Optional<LogFrame> next() throws RuntimeFailure {
        while (true) {
            var line = lines.next();
            if (line.isEmpty() && ended) {
                return line;
            }
            if (line.isEmpty()) {
                read();
            } else if (linesToSkip == 0) {
                return line;
            } else {
                linesToSkip--;
            }
        }
    }

    private void read() throws RuntimeFailure {
        Optional<EngineLogChunk> chunk = Optional.empty();
        try {
            chunk = chunks.next();
        } catch (IOException failure) {
            if (!closed) {
                throw http.connectionLost(failure);
            }
        }
        if (chunk.isEmpty()) {
            lines.end();
            ended = true;
            return;
        }
        firstTimestamp = chunksRead == 0 ? chunk.get().nanos() : firstTimestamp;
        chunksRead++;
        lines.add(chunk.get());
    }

    /** Waits for the first chunk and returns its timestamp. */
    OptionalLong firstTimestamp() throws RuntimeFailure {
        if (chunksRead == 0 && !ended) {
            read();
        }
        return firstTimestamp;
    }

    /** The number of chunks read. */
    long chunksRead() {
        return chunksRead;
    }

    /** Skips the next {@code number} lines. */
    void skip(long number) {
        linesToSkip = number;
    }

    @Override
    public void close() {
        closed = true;
        response.close();
    }
}
