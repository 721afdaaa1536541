package io.stackctl.node.image.agent;

import io.stackctl.cluster.StoredImage;
import io.stackctl.cluster.StoredImage.Blob;
import io.stackctl.node.docker.EngineImages;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.wire.ImageConfig;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Streams an image as an archive that both of Docker's image stores can load: the classic store reads {@code
 * manifest.json}, and containerd reads the OCI layout. The manifests come last, so an archive that ends at a damaged
 * layer loads nothing.
 *
 * @param omittedLayers the number of bottom layers that the engine already has
 */
record ImageArchive(String name, StoredImage.Variant image, int omittedLayers, Source source)
        implements EngineImages.Archive {
    private static final int BLOCK = 512;
    private static final long MAX_OCTAL_SIZE = (1L << 33) - 1;
    private static final String BLOBS = "blobs/sha256/";
    private static final String MANIFEST = "application/vnd.oci.image.manifest.v1+json";
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    /** Writes verified blobs. */
    interface Source {
        void copy(Blob blob, OutputStream target) throws IOException, RuntimeFailure, InterruptedException;
    }

    @Override
    public void writeTo(OutputStream engine) throws IOException, RuntimeFailure, InterruptedException {
        var layers = image.layers().stream().skip(omittedLayers).distinct().toList();
        for (var blob :
                Stream.concat(Stream.of(image.config()), layers.stream()).toList()) {
            engine.write(header(BLOBS + blob.digest(), blob.size()));
            source.copy(blob, engine);
            pad(engine, blob.size());
        }
        var manifest = bytes(ociManifest());
        var manifestBlob = new Blob(ImageConfig.digestOf(manifest), manifest.length);
        write(engine, BLOBS + manifestBlob.digest(), manifest);
        write(engine, "oci-layout", bytes(JSON.objectNode().put("imageLayoutVersion", "1.0.0")));
        write(engine, "index.json", bytes(ociIndex(manifestBlob)));
        write(engine, "manifest.json", bytes(dockerManifest()));
        engine.write(new byte[2 * BLOCK]);
    }

    private JsonNode ociManifest() {
        var manifest = JSON.objectNode().put("schemaVersion", 2).put("mediaType", MANIFEST);
        manifest.set("config", descriptor("application/vnd.oci.image.config.v1+json", image.config()));
        var layers = manifest.putArray("layers");
        image.layers().forEach(layer -> layers.add(descriptor("application/vnd.oci.image.layer.v1.tar", layer)));
        return manifest;
    }

    private JsonNode ociIndex(Blob manifest) {
        var entry = descriptor(MANIFEST, manifest);
        entry.putObject("annotations").put("io.containerd.image.name", name);
        var index = JSON.objectNode().put("schemaVersion", 2);
        index.putArray("manifests").add(entry);
        return index;
    }

    private JsonNode dockerManifest() {
        var entry = JSON.objectNode().put("Config", BLOBS + image.config().digest());
        entry.putArray("RepoTags").add(name);
        var layers = entry.putArray("Layers");
        image.layers().forEach(layer -> layers.add(BLOBS + layer.digest()));
        return JSON.arrayNode().add(entry);
    }

    private static ObjectNode descriptor(String type, Blob blob) {
        return JSON.objectNode()
                .put("mediaType", type)
                .put("digest", ImageConfig.ALGORITHM + blob.digest())
                .put("size", blob.size());
    }

    private static byte[] bytes(JsonNode json) {
        return json.toString().getBytes(StandardCharsets.UTF_8);
    }

    private static void write(OutputStream engine, String path, byte[] content) throws IOException {
        engine.write(header(path, content.length));
        engine.write(content);
        pad(engine, content.length);
    }

    private static void pad(OutputStream engine, long size) throws IOException {
        engine.write(new byte[Math.floorMod(-size, BLOCK)]);
    }

    /** Returns the GNU tar header of a regular file with a short ASCII path. */
    static byte[] header(String path, long size) {
        var header = ByteBuffer.allocate(BLOCK);
        put(header, 0, path);
        put(header, 100, "0000644");
        put(header, 108, "0000000");
        put(header, 116, "0000000");
        if (size <= MAX_OCTAL_SIZE) {
            put(header, 124, String.format(Locale.ROOT, "%011o", size));
        } else {
            header.put(124, (byte) 0x80).putLong(128, size);
        }
        put(header, 136, "00000000000");
        // The checksum counts its own field as spaces.
        Arrays.fill(header.array(), 148, 156, (byte) ' ');
        put(header, 156, "0");
        put(header, 257, "ustar  ");
        int checksum = 0;
        for (byte value : header.array()) {
            checksum += Byte.toUnsignedInt(value);
        }
        put(header, 148, String.format(Locale.ROOT, "%06o\0", checksum));
        return header.array();
    }

    private static void put(ByteBuffer header, int offset, String text) {
        header.put(offset, text.getBytes(StandardCharsets.US_ASCII));
    }
}
