package io.stackctl.cli.image;

import io.stackctl.cli.framework.FileErrors;
import io.stackctl.cli.transfer.TransferLine;
import io.stackctl.spec.Platform;
import io.stackctl.text.Sha256;
import io.stackctl.wire.ImageConfig;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** An image in the user's engine. It is exported only if its content is needed, and only the needed layers are written to disk. */
final class LocalImage implements Closeable {
    /** With these storage drivers, an image's ID is its config digest. With containerd, it is that of a manifest. */
    private static final Set<String> CLASSIC_DRIVERS = Set.of("overlay2", "vfs");

    /** Decides which layers an export has to keep. */
    interface Needs {
        Needs NOTHING = _ -> List.of();

        List<String> among(List<String> layers) throws InterruptedException;
    }

    /** What the images of one upload share. {@code name} is the name that the progress shows. */
    record Reader(LocalEngine engine, String name, TransferLine progress, Needs needs) {}

    private final Reader reader;
    private final String id;

    /** Describes the selected platform. A missing node if the engine cannot inspect single platforms. */
    private final JsonNode inspectJson;

    /** The options of {@code docker save} that select one platform of the image. */
    private final List<String> platformFlags;

    private final DigestCache cache;
    private Optional<SavedImage> savedImage = Optional.empty();

    private LocalImage(Reader reader, String id, JsonNode inspectJson, List<String> platformFlags) {
        this.reader = reader;
        this.id = id;
        this.inspectJson = inspectJson;
        this.platformFlags = platformFlags;
        this.cache = new DigestCache(reader.engine().environment());
    }

    /**
     * Adds to {@code images} each platform of the image that the nodes need or, if there is none, the platform that the
     * engine selects by default. The containerd image store keeps several platforms under one name, and by default
     * selects the client's platform.
     */
    static void find(Reader reader, String name, NodePlatforms nodes, List<LocalImage> images)
            throws IOException, InterruptedException {
        var inspectJson = reader.engine().inspect(name);
        // Continue with the ID, because a concurrent build may move the name to another image.
        var id = inspectJson.path("Id").asString("");
        int initialCount = images.size();
        for (var platform : inspectJson.has("Descriptor") ? nodes.names() : List.<String>of()) {
            var flags = List.of("--platform=" + platform);
            var image = new LocalImage(reader, id, inspectPlatform(reader.engine(), id, flags), flags);
            try {
                image.config();
                images.add(image);
            } catch (LocalEngine.Failed _) {
                // The engine lacks this platform. If the cause was something else, it either fails again when the
                // default platform is read, or is reported as a missing platform.
            }
        }
        if (images.size() == initialCount) {
            images.add(new LocalImage(reader, id, inspectJson, List.of()));
        }
    }

    private static JsonNode inspectPlatform(LocalEngine engine, String id, List<String> flags)
            throws IOException, InterruptedException {
        try {
            return engine.inspect(id, flags);
        } catch (LocalEngine.Failed _) {
            return MissingNode.getInstance();
        }
    }

    ImageConfig config() throws IOException, InterruptedException {
        if (savedImage.isPresent()) {
            return savedImage.get().config();
        }
        var known = isClassic() ? Optional.of(id.replace(ImageConfig.ALGORITHM, "")) : cache.get(cacheKey());
        return known.isPresent()
                ? new ImageConfig(known.get(), platform(), layers())
                : savedImage(reader.needs().among(layers())).config();
    }

    private boolean isClassic() {
        return platformFlags.isEmpty()
                && !inspectJson.has("Descriptor")
                && CLASSIC_DRIVERS.contains(
                        inspectJson.path("GraphDriver").path("Name").asString(""));
    }

    private Platform platform() {
        return new Platform(
                inspectJson.path("Os").asString(""),
                inspectJson.path("Architecture").asString(""));
    }

    private List<String> layers() {
        return inspectJson
                .path("RootFS")
                .path("Layers")
                .valueStream()
                .map(LocalImage::digest)
                .toList();
    }

    /** The ID alone may be that of an index, from which the engine selects one of several images. */
    private String cacheKey() {
        var parts = List.of(
                id,
                String.join(",", platformFlags),
                platform().os(),
                platform().architecture(),
                inspectJson.path("Variant").asString(""),
                String.join(",", layers()));
        return Sha256.hex(String.join(" ", parts).getBytes(StandardCharsets.UTF_8));
    }

    private static String digest(JsonNode text) {
        return text.asString("").replace(ImageConfig.ALGORITHM, "");
    }

    /** Returns an export that has the content of these blobs. */
    SavedImage savedImage(List<String> needed) throws IOException, InterruptedException {
        if (savedImage.isEmpty()) {
            var unneeded = new HashSet<>(layers());
            needed.forEach(unneeded::remove);
            savedImage = Optional.of(save(unneeded));
        }
        for (var digest : needed) {
            // The cluster may have lost a layer since the export.
            if (savedImage.get().omits(digest)) {
                close();
                savedImage = Optional.of(save(Set.of()));
            }
        }
        return savedImage.get();
    }

    /** No engine can export a part of an image, so the unneeded layers are read too. */
    private SavedImage save(Set<String> unneeded) throws IOException, InterruptedException {
        reader.progress().step("Reading image " + reader.name() + " from the local Docker Engine");
        Predicate<String> unwanted = path -> SavedImage.digestInPath(path)
                .map(stored -> cache.get(stored).orElse(stored))
                .filter(unneeded::contains)
                .isPresent();
        var file = temporaryFile();
        try {
            var arguments = new ArrayList<>(List.of("image", "save"));
            arguments.addAll(platformFlags);
            arguments.addAll(List.of("--", id));
            var omitted =
                    reader.engine().run(arguments, output -> new SparseCopy(output, target(file)).omitting(unwanted));
            var saved = new SavedImage(file, omitted);
            remember(saved);
            return saved;
        } catch (IOException | InterruptedException failure) {
            file.close();
            throw failure;
        }
    }

    private void remember(SavedImage saved) {
        var learned = new HashMap<>(saved.uncompressedDigests());
        var config = saved.config();
        if (!isClassic() && config.equals(new ImageConfig(config.digest(), platform(), layers()))) {
            learned.put(cacheKey(), config.digest());
        }
        cache.putAll(learned);
    }

    /**
     * The file is readable only by its owner and is unlinked once it is open, so nothing is left behind if the process
     * is killed.
     */
    private FileChannel temporaryFile() throws IOException {
        try {
            return FileChannel.open(
                    Files.createTempFile(reader.engine().temporaryDirectory(), "stackctl-image", ".tar"),
                    StandardOpenOption.READ,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.DELETE_ON_CLOSE);
        } catch (IOException failure) {
            throw unwritable(failure);
        }
    }

    private SparseCopy.Target target(FileChannel file) {
        return new SparseCopy.Target() {
            @Override
            public void write(ByteBuffer bytes, long offset) throws IOException {
                try {
                    for (long position = offset; bytes.hasRemaining(); ) {
                        position += file.write(bytes, position);
                    }
                } catch (IOException failure) {
                    throw unwritable(failure);
                }
            }

            @Override
            public void onProgress(long bytesRead) {
                reader.progress()
                        .reportBytesCopied(bytesRead, inspectJson.path("Size").asLong(0));
            }
        };
    }

    private IOException unwritable(IOException failure) {
        return new IOException(
                "cannot write a temporary copy to " + reader.engine().temporaryDirectory() + ": "
                        + FileErrors.reason(failure) + "; set TMPDIR to a directory with room for the image",
                failure);
    }

    @Override
    public void close() throws IOException {
        if (savedImage.isPresent()) {
            savedImage.get().close();
        }
    }
}
