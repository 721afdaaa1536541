package io.stackctl.node.docker.exec;

import com.github.dockerjava.transport.DockerHttpClient.Response;
import io.stackctl.cluster.Bytes;
import io.stackctl.node.docker.ContainerCommand;
import io.stackctl.node.docker.ContainerOperations;
import io.stackctl.node.docker.EngineLimits;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.http.EngineCall;
import io.stackctl.node.docker.http.EngineHttp;
import io.stackctl.node.docker.http.EngineStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.JacksonException;

/** Copies files to and from a container as tar archives. */
record EngineFiles(EngineHttp http, String container) {
    private static final String STAT = "X-Docker-Container-Path-Stat";

    /** Bits of Go's file mode. */
    private static final long DIRECTORY = 1L << 31;

    private static final long LINK = 1L << 27;

    private EngineCall archive(EngineCall call, String path) {
        return call.with("path", path);
    }

    /** A file or directory, at a path whose last part is no link. */
    private record Found(String path, ContainerOperations.Kind kind) {}

    Optional<ContainerOperations.Kind> fileKind(String path) throws RuntimeFailure {
        return followLinks(path).map(Found::kind);
    }

    /** The lines of a small text file, among fragments of the archive's headers, which NUL bytes set apart. Empty if there is no such file. */
    List<String> lines(String path) throws RuntimeFailure {
        Optional<Found> file = followLinks(path).filter(found -> found.kind() == ContainerOperations.Kind.FILE);
        if (file.isEmpty()) {
            return List.of();
        }
        try (var response = http.open(archive(
                EngineCall.get("containers", container, "archive"), file.get().path()))) {
            byte[] bytes = response.getBody().readNBytes(EngineLimits.MAX_ACCOUNT_FILE_BYTES);
            return List.of(new String(bytes, StandardCharsets.UTF_8).split("[\\n\\x00]+", -1));
        } catch (IOException failure) {
            throw http.connectionLost(failure);
        }
    }

    private Optional<Found> followLinks(String path) throws RuntimeFailure {
        var current = path;
        for (int link = 0; link <= EngineLimits.MAX_SYMLINKS; link++) {
            try (var response = http.open(archive(EngineCall.head("containers", container, "archive"), current))) {
                var header = Optional.ofNullable(response.getHeader(STAT)).orElse("");
                var stat = EngineHttp.JSON.readTree(
                        new String(Base64.getDecoder().decode(header), StandardCharsets.UTF_8));
                long mode = stat.path("mode").asLong(0);
                if ((mode & LINK) == 0) {
                    return Optional.of(new Found(
                            current,
                            (mode & DIRECTORY) == 0
                                    ? ContainerOperations.Kind.FILE
                                    : ContainerOperations.Kind.DIRECTORY));
                }
                current = stat.path("linkTarget").asString("");
            } catch (RuntimeFailure failure) {
                if (failure.kind() == RuntimeFailure.Kind.NOT_FOUND) {
                    return Optional.empty();
                }
                throw failure;
            } catch (JacksonException | IllegalArgumentException unreadable) {
                throw new RuntimeFailure(
                        RuntimeFailure.Kind.BROKEN, "the engine returned invalid file information for " + path);
            }
        }
        throw new RuntimeFailure(RuntimeFailure.Kind.REFUSED, "too many levels of symbolic links: " + path);
    }

    ContainerCommand getArchive(String path) throws RuntimeFailure {
        return new Archive(http, http.open(archive(EngineCall.get("containers", container, "archive"), path)));
    }

    ContainerCommand putArchive(String directory) throws RuntimeFailure {
        var call = archive(EngineCall.put("containers", container, "archive"), directory)
                .with("noOverwriteDirNonDir", true);
        try {
            return new ArchiveUpload(http, EngineStream.upload(http.address(), call.target(http.apiVersionFor(call))));
        } catch (IOException failure) {
            throw http.connectionLost(failure);
        }
    }

    private record Archive(EngineHttp http, Response response) implements ContainerCommand {
        @Override
        public Optional<Output> next() throws RuntimeFailure {
            try {
                var bytes = response.getBody().readNBytes(EngineLimits.STREAM_BYTES);
                return bytes.length == 0 ? Optional.empty() : Optional.of(new Output(false, Bytes.of(bytes)));
            } catch (IOException failure) {
                throw http.connectionLost(failure);
            }
        }

        @Override
        public int exitCode() {
            return 0;
        }

        @Override
        public void close() {
            response.close();
        }
    }

    /** {@link #next} waits for the engine's response, which arrives when extraction completes or fails. */
    private record ArchiveUpload(EngineHttp http, EngineStream stream) implements ContainerCommand {
        @Override
        public void write(byte[] input) {
            try {
                stream.writeChunk(input);
            } catch (IOException refused) {
                // The response carries the reason.
            }
        }

        @Override
        public void endInput() {
            write(new byte[0]);
        }

        @Override
        public Optional<Output> next() throws RuntimeFailure {
            try {
                stream.requireSuccess();
                return Optional.empty();
            } catch (IOException failure) {
                throw http.connectionLost(failure);
            }
        }

        @Override
        public int exitCode() {
            return 0;
        }

        @Override
        public void close() {
            stream.close();
        }
    }
}
