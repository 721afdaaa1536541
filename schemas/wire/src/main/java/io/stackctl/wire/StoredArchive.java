package io.stackctl.wire;

import io.stackctl.spec.ContentVersion;
import io.stackctl.spec.Platform;
import io.stackctl.spec.archive.ArchiveConfigs;
import io.stackctl.spec.archive.ArchiveEntry;
import io.stackctl.spec.archive.InvalidArchive;
import io.stackctl.spec.archive.Manifest;
import io.stackctl.text.Sha256;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.security.DigestOutputStream;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import javax.crypto.Cipher;
import javax.crypto.spec.ChaCha20ParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * An archive whose file contents are kept as image layers in the managers' image store. The config object that
 * represents the archive in the cluster holds only the archive's manifest, followed by the image's JSON config.
 *
 * <p>The image store does not encrypt, so each layer is encrypted with ChaCha20. The key is derived from the digests of
 * the layer's files, which are recorded only in the manifest. Layers are not compressed, so that every client produces
 * the same bytes: an upload can then resume, skip unchanged layers, and repair a restored cluster, and a key never
 * encrypts two different plaintexts. The manifest's digests authenticate the files.
 */
public final class StoredArchive {
    /**
     * A file of at least this size gets its own layer, so that it is not uploaded again when another file changes. The
     * threshold also bounds the number of layers.
     */
    private static final int SEPARATE_LAYER_MIN_BYTES = 4 << 20;

    private static final Platform PLATFORM = new Platform("any", "any");
    private static final int NONCE_BYTES = 12;

    private final Manifest manifest;
    private final List<List<ArchiveEntry.Regular>> filesByLayer;
    private final List<String> layers;

    /** Opens encrypted layers. */
    public interface Layers {
        Layers NONE = digest -> {
            throw new IOException("layer " + digest + " is not on this node");
        };

        InputStream open(String digest) throws IOException;
    }

    /** Opens the files of a manifest on the client. */
    public interface Sources {
        InputStream open(ArchiveEntry.Regular file) throws IOException;
    }

    private StoredArchive(Manifest manifest, List<String> layers) {
        this.manifest = manifest;
        this.filesByLayer = filesByLayer(manifest);
        this.layers = List.copyOf(layers);
    }

    /** Reads every file once, and fails if one no longer matches the manifest. */
    public static StoredArchive of(Manifest manifest, Sources sources) throws IOException {
        var layers = new ArrayList<String>();
        for (var files : filesByLayer(manifest)) {
            var hash = Sha256.newDigest();
            try (var layer = encrypted(files, sources);
                    var sink = new DigestOutputStream(OutputStream.nullOutputStream(), hash)) {
                layer.transferTo(sink);
            }
            layers.add(HexFormat.of().formatHex(hash.digest()));
        }
        return new StoredArchive(manifest, layers);
    }

    /**
     * Returns empty if the file contents are inline, not in a stored image. Inline contents are a zlib stream, which
     * cannot start with a brace as the image's JSON config does.
     */
    public static Optional<StoredArchive> read(Manifest manifest, byte[] archive) throws InvalidArchive {
        int start = manifest.text().length();
        if (start == archive.length || archive[start] != '{') {
            return Optional.empty();
        }
        var json = Arrays.copyOfRange(archive, start, archive.length);
        try {
            var stored = new StoredArchive(manifest, ImageConfig.parse(json).layers());
            if (stored.layers.size() == stored.filesByLayer.size() && Arrays.equals(stored.json(), json)) {
                return Optional.of(stored);
            }
        } catch (DecodeException _) {
            // Reported below.
        }
        throw new InvalidArchive("its list of layers is damaged");
    }

    private static List<List<ArchiveEntry.Regular>> filesByLayer(Manifest manifest) {
        var filesByLayer = new ArrayList<List<ArchiveEntry.Regular>>();
        boolean lastGroupHasRoom = false;
        for (var file : manifest.files()) {
            if (file.size() > 0) {
                if (!lastGroupHasRoom || file.size() >= SEPARATE_LAYER_MIN_BYTES) {
                    filesByLayer.add(new ArrayList<>());
                }
                filesByLayer.getLast().add(file);
                lastGroupHasRoom = file.size() < SEPARATE_LAYER_MIN_BYTES;
            }
        }
        return filesByLayer;
    }

    /** Returns the content of the config object that represents this archive in the cluster. */
    public byte[] content() {
        return (manifest.text() + new String(json(), StandardCharsets.US_ASCII)).getBytes(StandardCharsets.US_ASCII);
    }

    public Manifest manifest() {
        return manifest;
    }

    public ContentVersion version() {
        return ArchiveConfigs.storedVersion(image().digest());
    }

    public ImageConfig image() {
        return new ImageConfig(ImageConfig.digestOf(json()), PLATFORM, layers);
    }

    /**
     * The image's config. It includes the manifest's digest, so that the image's ID also covers file names and modes.
     */
    public byte[] json() {
        return "{\"os\":\"%s\",\"architecture\":\"%s\",\"manifest\":\"%s\",\"rootfs\":{\"diff_ids\":[%s]}}"
                .formatted(
                        PLATFORM.os(),
                        PLATFORM.architecture(),
                        ImageConfig.digestOf(manifest.text().getBytes(StandardCharsets.US_ASCII)),
                        layers.stream()
                                .map(layer -> '"' + ImageConfig.ALGORITHM + layer + '"')
                                .collect(Collectors.joining(",")))
                .getBytes(StandardCharsets.US_ASCII);
    }

    /** The size of the layer at this position. */
    public long size(int layer) {
        return filesByLayer.get(layer).stream()
                .mapToLong(ArchiveEntry.Regular::size)
                .sum();
    }

    /** Produces the layer at this position from the client's files. */
    public InputStream layer(int layer, Sources sources) {
        return encrypted(filesByLayer.get(layer), sources);
    }

    /** Returns the contents of all files, in the order of the manifest. */
    InputStream open(Layers stored) {
        return new ConcatenatedInputStream(
                layers.size(), index -> applyCipher(filesByLayer.get(index), stored.open(layers.get(index))));
    }

    private static InputStream encrypted(List<ArchiveEntry.Regular> files, Sources sources) {
        return applyCipher(
                files,
                new ConcatenatedInputStream(
                        files.size(), index -> new VerifiedContent(sources.open(files.get(index)), files.get(index))));
    }

    /** Encryption and decryption are the same operation. */
    private static InputStream applyCipher(List<ArchiveEntry.Regular> files, InputStream source) {
        var cipher = cipher(files);
        return new FilterInputStream(source) {
            @Override
            public int read() throws IOException {
                var buffer = new byte[1];
                return readNBytes(buffer, 0, 1) == 0 ? -1 : Byte.toUnsignedInt(buffer[0]);
            }

            @Override
            @SuppressWarnings("ThreadPriorityCheck")
            public int read(byte[] bytes, int offset, int length) throws IOException {
                // Virtual threads are not preempted, and reading a file does not yield, so let other threads run here.
                Thread.yield();
                int count = source.read(bytes, offset, length);
                try {
                    return count > 0 ? cipher.update(bytes, offset, count, bytes, offset) : count;
                } catch (GeneralSecurityException impossible) {
                    throw new IllegalStateException("a stream cipher's output fits in its input", impossible);
                }
            }
        };
    }

    private static Cipher cipher(List<ArchiveEntry.Regular> files) {
        var key = Sha256.newDigest();
        key.update("stackctl layer key\n".getBytes(StandardCharsets.US_ASCII));
        files.forEach(file -> key.update(file.digest().getBytes(StandardCharsets.US_ASCII)));
        try {
            var cipher = Cipher.getInstance("ChaCha20");
            cipher.init(
                    Cipher.ENCRYPT_MODE,
                    new SecretKeySpec(key.digest(), "ChaCha20"),
                    new ChaCha20ParameterSpec(new byte[NONCE_BYTES], 0));
            return cipher;
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("every Java runtime has ChaCha20", impossible);
        }
    }
}
