package io.stackctl.node.volume.sync;

import io.stackctl.node.docker.EngineVolumes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** A volume that keeps replaced data and may expire. Those that must never expire have no {@link Kind}. */
record KeptCopy(EngineVolumes.Volume volume, Kind kind, Path data) {
    private static final String LABEL = "stackctl.kept";

    /** The fingerprint with which a redundant copy was handed over. Setting it aside changes its own. */
    static final String HANDOVER_LABEL = "stackctl.kept.handover";

    /** Beside {@code _data}. The time is the file's modification time, which can be changed on a full disk. */
    private static final String BURST_END = "stackctl-burst-end";

    /** What the data was when it was replaced. */
    enum Kind {
        /** The current copy, before any burst or at the start of one. */
        CURRENT,
        /** The current copy, during a burst. */
        INTERIM,
        /** The current copy during a burst, which came from the same archive that replaced it. */
        REPEATED,
        /** An old copy that a move had handed over. */
        REDUNDANT;

        Map<String, String> label() {
            return Map.of(LABEL, name().toLowerCase(Locale.ROOT));
        }

        static Optional<Kind> of(Map<String, String> labels) {
            return Arrays.stream(values())
                    .filter(kind -> labels.entrySet().containsAll(kind.label().entrySet()))
                    .findFirst();
        }
    }

    String name() {
        return volume.name();
    }

    Optional<Instant> burstEnd() {
        try {
            return Optional.of(
                    Files.getLastModifiedTime(data.resolveSibling(BURST_END)).toInstant());
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    void recordBurstEnd(Instant end) throws IOException {
        Path file = data.resolveSibling(BURST_END);
        if (Files.notExists(file)) {
            Files.createFile(file);
        }
        Files.setLastModifiedTime(file, FileTime.from(end));
    }
}
