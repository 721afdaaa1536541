package io.stackctl.node.docker.image;

import io.stackctl.node.docker.EngineImages;
import io.stackctl.node.docker.EngineLimits;
import io.stackctl.node.docker.ImageDirectory;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.RuntimeFailure.Kind;
import io.stackctl.node.docker.http.EngineCall;
import io.stackctl.node.docker.http.EngineHttp;
import io.stackctl.node.docker.http.EngineStream;
import io.stackctl.text.ImageName;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import tools.jackson.core.JacksonException;

/** {@link EngineImages} over the Docker Engine API. */
public final class DockerImages implements EngineImages {
    private static final String ALGORITHM = "sha256:";

    /** How long an engine may take to unpack an archive that it has received. */
    private static final Duration UNPACK_TIMEOUT = Duration.ofHours(1);

    private final EngineHttp http;

    public DockerImages(EngineHttp http) {
        this.http = http;
    }

    @Override
    public List<String> names() throws RuntimeFailure {
        var names = new ArrayList<String>();
        for (var image : http.call(EngineCall.get("images", "json"))) {
            image.path("RepoTags").forEach(name -> names.add(name.asString("")));
        }
        return names;
    }

    @Override
    public List<String> tags(String image) throws RuntimeFailure {
        return http.find(EngineCall.get("images", image, "json")).stream()
                .flatMap(found -> found.path("RepoTags").valueStream())
                .map(tag -> tag.asString(""))
                // The containerd image store also lists the names of images that were pulled by digest.
                .filter(tag -> !tag.contains("@"))
                .toList();
    }

    @Override
    public List<String> ids() throws RuntimeFailure {
        return http.call(EngineCall.get("images", "json"))
                .valueStream()
                .map(image -> image.path("Id").asString(""))
                .toList();
    }

    @Override
    public List<String> layers(String name) throws RuntimeFailure {
        var layers = new ArrayList<String>();
        http.find(EngineCall.get("images", name, "json"))
                .ifPresent(image -> image.path("RootFS")
                        .path("Layers")
                        .forEach(layer -> layers.add(layer.asString("").replace(ALGORITHM, ""))));
        return layers;
    }

    @Override
    public boolean tag(String config, String name) throws RuntimeFailure {
        var parts = ImageName.parse(name);
        return http.find(EngineCall.post("images", ALGORITHM + config, "tag")
                        .with("repo", parts.repository())
                        .with("tag", parts.version()))
                .isPresent();
    }

    @Override
    public void remove(String name) throws RuntimeFailure {
        // Keep untagged parent images, which belong to the user who built them on this node.
        var _ = http.find(EngineCall.delete("images", name).with("noprune", true));
    }

    @Override
    public boolean leasesLayers() throws RuntimeFailure {
        return ImageDirectory.usesContainerdStore(http.call(EngineCall.get("info")));
    }

    @Override
    public void releaseLeases() throws RuntimeFailure {
        // Every prune releases the leases, whatever its filters. No image has this label.
        var filters = EngineHttp.JSON.createObjectNode();
        filters.putArray("dangling").add("true");
        filters.putArray("label").add(UUID.randomUUID().toString());
        var _ = http.call(EngineCall.post("images", "prune").with("filters", filters.toString()));
    }

    @Override
    public void load(Archive archive) throws RuntimeFailure, InterruptedException {
        var call = EngineCall.post("images", "load").with("quiet", true);
        try (var stream = EngineStream.post(http.address(), call.target(http.apiVersionFor(call)))) {
            var writeFailure = Optional.<IOException>empty();
            try {
                archive.writeTo(chunked(stream));
                stream.writeChunk(new byte[0]);
            } catch (IOException failure) {
                // An engine with a full disk responds and closes the connection without reading the rest.
                writeFailure = Optional.of(failure);
            }
            var error = http.callWithTimeout(UNPACK_TIMEOUT, call.toString(), () -> error(stream));
            if (error.isPresent()) {
                throw new RuntimeFailure(Kind.BROKEN, error.get());
            }
            if (writeFailure.isPresent()) {
                throw writeFailure.get();
            }
        } catch (IOException failure) {
            throw http.connectionLost(failure);
        }
    }

    /** Reads the response, in which the engine reports most errors after a status of 200. */
    private Optional<String> error(EngineStream stream) throws RuntimeFailure {
        var body = new ByteArrayOutputStream();
        try {
            stream.requireSuccess();
            for (byte[] bytes = stream.read(EngineLimits.MAX_ERROR_BYTES - body.size());
                    bytes.length > 0;
                    bytes = stream.read(EngineLimits.MAX_ERROR_BYTES - body.size())) {
                body.writeBytes(bytes);
            }
        } catch (IOException failure) {
            if (body.size() == 0) {
                throw http.connectionLost(failure);
            }
        }
        return body.toString(StandardCharsets.UTF_8)
                .lines()
                .filter(line -> line.startsWith("{"))
                .flatMap(line -> error(line).stream())
                .findFirst();
    }

    private static Optional<String> error(String line) {
        try {
            var message = EngineHttp.JSON.readTree(line);
            var text = message.path("stream").asString("").strip();
            // The containerd image store reports a failure to unpack as ordinary output.
            var error = text.startsWith("Error unpacking")
                    ? text
                    : message.path("errorDetail").path("message").asString("");
            return Optional.of(error).filter(found -> !found.isEmpty());
        } catch (JacksonException _) {
            return Optional.of(line);
        }
    }

    private static OutputStream chunked(EngineStream stream) {
        return new OutputStream() {
            @Override
            public void write(int value) throws IOException {
                stream.writeChunk(new byte[] {(byte) value});
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                if (length > 0) {
                    stream.writeChunk(
                            length == bytes.length ? bytes : Arrays.copyOfRange(bytes, offset, offset + length));
                }
            }
        };
    }
}
