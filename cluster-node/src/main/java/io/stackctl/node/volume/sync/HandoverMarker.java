package io.stackctl.node.volume.sync;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * Records the state of a volume's files when it goes out of use, to tell later whether the copy has data of its own.
 * The order of change times is not enough for that, because a clock can be set back.
 */
public final class HandoverMarker {
    /** Beside {@code _data}, so that the engine deletes it with the volume. */
    private static final String NAME = "stackctl-handed-over";

    private static final String CONFIRMATION = "stackctl-handover-confirmed";

    private HandoverMarker() {}

    public static void write(Path data) {
        try {
            Files.deleteIfExists(data.resolveSibling(NAME));
            Files.deleteIfExists(data.resolveSibling(CONFIRMATION));
            Files.writeString(
                    data.resolveSibling(NAME), measure(data, Optional.empty()).orElseThrow());
        } catch (IOException | UncheckedIOException _) {
            // A full disk must not prevent a move. Without the marker, the old copy is kept.
        }
    }

    /** The marker alone does not show that the data has arrived, because its move may have failed. */
    public static void confirm(Path data) throws IOException {
        Files.writeString(data.resolveSibling(CONFIRMATION), "");
    }

    public static boolean isConfirmed(Path data) {
        return Files.exists(data.resolveSibling(CONFIRMATION));
    }

    /** Identifies the state of the files at the handover, in the {@link Lineage} of the copy that took them over. */
    public static Optional<String> fingerprint(Path data) {
        try {
            return Optional.of(Files.readString(data.resolveSibling(NAME))).filter(text -> !text.isEmpty());
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /** The {@link #fingerprint}, if its move was committed and no file has changed since. */
    public static Optional<String> completedHandover(Path data) {
        return isConfirmed(data) && hasSameFiles(data) ? fingerprint(data) : Optional.empty();
    }

    /** Also false if a file changed in the marker's clock tick, in which a second change would leave no trace. */
    static boolean isUnchangedSinceHandover(Path data) {
        return matches(data, true);
    }

    public static boolean hasSameFiles(Path data) {
        return matches(data, false);
    }

    private static boolean matches(Path data, boolean requireOlder) {
        Path marker = data.resolveSibling(NAME);
        try {
            String recorded = Files.readString(marker);
            Optional<FileTime> limit =
                    requireOlder ? Optional.of((FileTime) Files.getAttribute(marker, "unix:ctime")) : Optional.empty();
            return measure(data, limit).filter(recorded::equals).isPresent();
        } catch (IOException | UncheckedIOException _) {
            return false;
        }
    }

    /** Independent of the order of the entries. Empty if one of them has changed at or after {@code limit}. */
    private static Optional<String> measure(Path data, Optional<FileTime> limit) throws IOException {
        long count = 0;
        long sum = 0;
        try (Stream<Path> entries = Files.walk(data)) {
            for (Iterator<Path> paths = entries.iterator(); paths.hasNext(); count++) {
                Map<String, Object> status =
                        Files.readAttributes(paths.next(), "unix:ino,ctime,size", LinkOption.NOFOLLOW_LINKS);
                var changed = (FileTime) Objects.requireNonNull(status.get("ctime"));
                if (limit.filter(time -> changed.compareTo(time) >= 0).isPresent()) {
                    return Optional.empty();
                }
                var checksum = new CRC32C();
                checksum.update((status.get("ino") + " " + changed + " " + status.get("size"))
                        .getBytes(StandardCharsets.UTF_8));
                sum += checksum.getValue();
            }
        }
        return Optional.of(count + " " + sum);
    }
}
