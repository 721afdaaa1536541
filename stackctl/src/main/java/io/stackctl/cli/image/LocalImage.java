package io.stackctl.cli.image;

import io.stackctl.cli.framework.FileErrors;
import io.stackctl.cli.transfer.TransferLine;
import io.stackctl.spec.Platform;
import io.stackctl.wire.BlobChunks;
import io.stackctl.wire.ImageConfig;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** An image in the user's engine. It is saved to a temporary file only if its content is needed. */
final class LocalImage implements Closeable {
    /** With these storage drivers, an image's ID is its config digest. With containerd, it is that of a manifest. */
    private static final Set<String> CLASSIC_DRIVERS = Set.of("overlay2", "vfs");

    private final LocalEngine engine;
    private final String name;
    private final JsonNode inspectJson;
    private final TransferLine progress;
    /** The options of {@code docker save} that select one platform of the image. */
    private final List<String> platformFlags;

    private Optional<SavedImage> savedImage = Optional.empty();

    private LocalImage(
            LocalEngine engine, String name, TransferLine progress, JsonNode inspectJson, List<String> platformFlags) {
        this.engine = engine;
        this.name = name;
        this.progress = progress;
        this.inspectJson = inspectJson;
        this.platformFlags = platformFlags;
    }

    /**
     * Adds to {@code images} each platform of the image that the nodes need or, if there is none, the platform that the
     * engine selects by default. The containerd image store keeps several platforms under one name, and by default
     * selects the client's platform.
     */
    static void find(
            LocalEngine engine, String name, NodePlatforms nodes, TransferLine progress, List<LocalImage> images)
            throws IOException, InterruptedException {
        var inspectJson = inspect(engine, name);
        int initialCount = images.size();
        for (var platform : inspectJson.has("Descriptor") ? nodes.names() : List.<String>of()) {
            var image = new LocalImage(engine, name, progress, inspectJson, List.of("--platform=" + platform));
            try {
                image.savedImage();
                images.add(image);
            } catch (LocalEngine.Failed _) {
                // The engine lacks this platform. If the cause was something else, it either fails again when the
                // default platform is read, or is reported as a missing platform.
            }
        }
        if (images.size() == initialCount) {
            images.add(new LocalImage(engine, name, progress, inspectJson, List.of()));
        }
    }

    static JsonNode inspect(LocalEngine engine, String name) throws IOException, InterruptedException {
        var json = engine.text(List.of("image", "inspect", "--", name));
        try {
            return JsonMapper.shared().readTree(json).path(0);
        } catch (JacksonException invalid) {
            throw new IOException("docker image inspect did not return valid JSON", invalid);
        }
    }

    ImageConfig config() throws IOException, InterruptedException {
        if (inspectJson.has("Descriptor")
                || !CLASSIC_DRIVERS.contains(
                        inspectJson.path("GraphDriver").path("Name").asString(""))) {
            return savedImage().config();
        }
        var layers = new ArrayList<String>();
        inspectJson.path("RootFS").path("Layers").forEach(layer -> layers.add(digest(layer)));
        return new ImageConfig(
                digest(inspectJson.path("Id")),
                new Platform(
                        inspectJson.path("Os").asString(""),
                        inspectJson.path("Architecture").asString("")),
                layers);
    }

    private static String digest(JsonNode text) {
        return text.asString("").replace(ImageConfig.ALGORITHM, "");
    }

    SavedImage savedImage() throws IOException, InterruptedException {
        if (savedImage.isEmpty()) {
            savedImage = Optional.of(save());
        }
        return savedImage.orElseThrow();
    }

    private SavedImage save() throws IOException, InterruptedException {
        progress.step("Reading image " + name + " from the local Docker Engine");
        var file = temporaryFile();
        try {
            // Save by ID, because a concurrent build may move the tag to another image.
            var arguments = new ArrayList<>(List.of("image", "save"));
            arguments.addAll(platformFlags);
            arguments.addAll(List.of("--", inspectJson.path("Id").asString("")));
            var _ = engine.run(arguments, output -> copy(output, file));
            return new SavedImage(file.position(0));
        } catch (IOException | InterruptedException failure) {
            file.close();
            throw failure;
        }
    }

    /**
     * The file is readable only by its owner and is unlinked once it is open, so nothing is left behind if the process
     * is killed.
     */
    private FileChannel temporaryFile() throws IOException {
        try {
            return FileChannel.open(
                    Files.createTempFile(engine.temporaryDirectory(), "stackctl-image", ".tar"),
                    StandardOpenOption.READ,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.DELETE_ON_CLOSE);
        } catch (IOException failure) {
            throw unwritable(failure);
        }
    }

    private long copy(InputStream output, FileChannel file) throws IOException {
        var buffer = new byte[BlobChunks.MAX_CHUNK_BYTES];
        long size = 0;
        for (int length = output.readNBytes(buffer, 0, buffer.length);
                length > 0;
                length = output.readNBytes(buffer, 0, buffer.length)) {
            try {
                for (var bytes = ByteBuffer.wrap(buffer, 0, length); bytes.hasRemaining(); ) {
                    size += file.write(bytes);
                }
            } catch (IOException failure) {
                throw unwritable(failure);
            }
            progress.reportBytesCopied(size, inspectJson.path("Size").asLong(0));
        }
        return size;
    }

    private IOException unwritable(IOException failure) {
        return new IOException(
                "cannot write a temporary copy to " + engine.temporaryDirectory() + ": " + FileErrors.reason(failure)
                        + "; set TMPDIR to a directory with room for the image",
                failure);
    }

    @Override
    public void close() throws IOException {
        if (savedImage.isPresent()) {
            savedImage.get().close();
        }
    }
}
