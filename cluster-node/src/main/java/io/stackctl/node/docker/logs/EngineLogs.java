package io.stackctl.node.docker.logs;

import com.github.dockerjava.transport.DockerHttpClient.Response;
import io.stackctl.node.docker.ContainerRuntime.LogFrame;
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
    private final EngineLogChunkReader pieces;
    private final LogLines lines;
    private OptionalLong begin = OptionalLong.empty();
    private long count;
    private long unwanted;
    private boolean over;
    private volatile boolean closed;

    EngineLogs(EngineHttp http, Response response, boolean terminal, int longest) {
        this.http = http;
        this.response = response;
        this.pieces = new EngineLogChunkReader(response.getBody(), terminal);
        this.lines = new LogLines(longest);
    }

    @Override
    public Optional<LogFrame> next() throws RuntimeFailure {
        while (true) {
            var line = lines.next();
            if (line.isEmpty() && over) {
                return line;
            }
            if (line.isEmpty()) {
                read();
            } else if (unwanted == 0) {
                return line;
            } else {
                unwanted--;
            }
        }
    }

    private void read() throws RuntimeFailure {
        Optional<EngineLogChunk> piece = Optional.empty();
        try {
            piece = pieces.next();
        } catch (IOException failure) {
            if (!closed) {
                throw http.lost(failure);
            }
        }
        if (piece.isEmpty()) {
            lines.end();
            over = true;
            return;
        }
        begin = count == 0 ? piece.get().nanos() : begin;
        count++;
        lines.add(piece.get());
    }

    /** Waits for the first chunk and returns its timestamp. */
    OptionalLong begin() throws RuntimeFailure {
        if (count == 0 && !over) {
            read();
        }
        return begin;
    }

    /** The number of chunks read. */
    long count() {
        return count;
    }

    /** Skips the next {@code number} lines. */
    void skip(long number) {
        unwanted = number;
    }

    @Override
    public void close() {
        closed = true;
        response.close();
    }
}
