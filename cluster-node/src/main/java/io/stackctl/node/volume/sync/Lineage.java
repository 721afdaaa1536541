package io.stackctl.node.volume.sync;

import io.stackctl.node.volume.mirror.Mirror;
import io.stackctl.wire.proto.VolumeDigest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Where the data in a volume's directory came from. It travels with the data, so a copy that was handed over can find
 * its successor after any chain of moves. It is void once the directory is replaced.
 *
 * @param sources oldest first: the archive that was imported, and the {@link HandoverMarker#fingerprint} of each copy
 *     that has handed the data over since
 */
public record Lineage(List<String> sources) {
    public static final Lineage UNKNOWN = new Lineage(List.of());

    private static final Logger LOG = LoggerFactory.getLogger(Lineage.class);

    /** Beside {@code _data}. Its first line is the identity of that directory. */
    private static final String NAME = "stackctl-lineage";

    /** A copy that is more moves behind counts as possibly unique. */
    private static final int MAX_SOURCES = 64;

    public Lineage {
        sources = List.copyOf(sources.subList(Math.max(0, sources.size() - MAX_SOURCES), sources.size()));
    }

    public static Lineage ofArchive(VolumeDigest archive) {
        return new Lineage(List.of("archive " + archive.getBytes() + " " + archive.getCrc32C()));
    }

    public static Lineage of(Path data) {
        try {
            List<String> lines = Files.readAllLines(data.resolveSibling(NAME));
            return !lines.isEmpty() && lines.getFirst().equals(identity(data))
                    ? new Lineage(lines.subList(1, lines.size()))
                    : UNKNOWN;
        } catch (IOException _) {
            return UNKNOWN;
        }
    }

    /** The lineage of the copy that takes over from {@code data}, whose {@link HandoverMarker} was just written. */
    public static Lineage ofSuccessor(Path data) {
        return new Lineage(Stream.concat(of(data).sources().stream(), HandoverMarker.fingerprint(data).stream())
                .toList());
    }

    public boolean includes(String fingerprint) {
        return sources.contains(fingerprint);
    }

    public void recordFor(Path data) {
        try {
            Files.deleteIfExists(data.resolveSibling(NAME));
            if (!sources.isEmpty()) {
                Files.writeString(data.resolveSibling(NAME), identity(data) + "\n" + String.join("\n", sources));
            }
        } catch (IOException failure) {
            // The earlier copies then count as possibly unique.
            LOG.warn("cannot record where the data in {} came from: {}", data, failure.getMessage());
        }
    }

    private static String identity(Path data) throws IOException {
        return Long.toHexString(Mirror.lastingIdentity(data));
    }
}
