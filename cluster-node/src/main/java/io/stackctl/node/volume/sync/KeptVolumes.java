package io.stackctl.node.volume.sync;

import io.stackctl.backup.VolumeLines;
import io.stackctl.node.agent.volume.VolumeDirectory;
import io.stackctl.node.docker.EngineVolumes;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.io.DiskUsage;
import io.stackctl.node.volume.files.StagedCopy;
import io.stackctl.spec.Namespace;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The volumes in which a node keeps the data of {@code volume} that an import, a move or a promotion has replaced. */
public record KeptVolumes(EngineVolumes engine, String volume) {
    private static final Logger LOG = LoggerFactory.getLogger(KeptVolumes.class);

    /** Only a volume with this label can expire. Its value says what the data was when it was replaced. */
    private static final String LABEL = "stackctl.kept";

    private static final String CURRENT = "current";
    private static final String REDUNDANT = "redundant";

    /** More than one, so that repeating a mistaken command does not delete the original. */
    public static final int MAX_EXPIRING = 3;

    private static final Duration MIN_AGE = Duration.ofHours(1);
    private static final Duration SIZE_TIMEOUT = Duration.ofSeconds(2);
    private static final DateTimeFormatter TIMESTAMP =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss-SSS", Locale.ROOT).withZone(ZoneOffset.UTC);

    public static boolean wasRedundant(Map<String, String> labels) {
        return REDUNDANT.equals(labels.get(LABEL));
    }

    public String nameAt(Instant time) {
        return prefix() + TIMESTAMP.format(time);
    }

    private String prefix() {
        return volume + VolumeLines.REPLACED_INFIX;
    }

    /** Activates the new data, and keeps the present data as the volume {@code name}. */
    public void replace(StagedCopy staged, String name, boolean isCurrent) throws IOException, RuntimeFailure {
        EngineVolumes.Volume present =
                engine.find(volume).orElseThrow(() -> new IOException("volume " + volume + " has disappeared"));
        var target = VolumeDirectory.of(present);
        var labels = new TreeMap<>(present.labels());
        labels.keySet().retainAll(Set.of(Namespace.LABEL));
        if (isCurrent) {
            labels.put(LABEL, CURRENT);
        } else if (HandoverMarker.isConfirmed(target.path()) && HandoverMarker.hasSameFiles(target.path())) {
            labels.put(LABEL, REDUNDANT);
        }
        var kept = VolumeDirectory.of(engine.ensure(name, labels, Map.of()));
        if (!kept.isEmpty()) {
            throw new IOException("volume " + name + " already has data; export and remove it");
        }
        try {
            staged.activateKeeping(target, kept);
        } catch (IOException failure) {
            // A failed exchange takes the directory away, and the engine needs it.
            Files.createDirectories(kept.path());
            if (kept.isEmpty()) {
                engine.remove(name);
            }
            throw new IOException(
                    "cannot keep the previous data of volume " + volume + ": " + failure.getMessage()
                            + "; save it with `stackctl volume export`, delete this node's copy, and try again",
                    failure);
        }
        if (labels.containsKey(LABEL)) {
            HandoverMarker.write(kept.path());
        }
    }

    /**
     * Deletes the oldest expiring volumes while there are too many, or the next replacement would not fit, and returns
     * their names. This must follow the replacement, whose data may come from one of them.
     */
    public List<String> expireAllBut(String newest) throws InterruptedException {
        return expire(name -> !name.equals(newest), MAX_EXPIRING - 1);
    }

    /**
     * Deletes expiring volumes until a replacement fits, so that a nightly import needs room for only two copies. It
     * spares recent ones, in case a mistaken command is being repeated, and those that may be the replacement's source.
     */
    public List<String> makeRoom(Instant now, Predicate<String> isBeingRead) throws InterruptedException {
        String recent = nameAt(now.minus(MIN_AGE));
        return expire(name -> name.compareTo(recent) < 0 && !isBeingRead.test(name), Integer.MAX_VALUE);
    }

    private List<String> expire(Predicate<String> eligible, int maxRemaining) throws InterruptedException {
        var deleted = new ArrayList<String>();
        try {
            List<EngineVolumes.Volume> earlier = engine.list().stream()
                    .filter(other -> isExpiring(other) && eligible.test(other.name()))
                    .sorted(Comparator.comparing(EngineVolumes.Volume::name))
                    .toList();
            for (int i = 0; i < earlier.size() && (earlier.size() - i > maxRemaining || !hasRoomForAnother()); i++) {
                EngineVolumes.Volume oldest = earlier.get(i);
                if (engine.mountingContainers(oldest.name()).isEmpty()
                        && HandoverMarker.hasSameFiles(
                                VolumeDirectory.of(oldest).path())) {
                    engine.remove(oldest.name());
                    LOG.info("deleted volume {}, which an earlier replacement had kept", oldest.name());
                    deleted.add(oldest.name());
                }
            }
        } catch (IOException | RuntimeFailure failure) {
            // The replacement does not depend on this.
            LOG.warn("cannot delete the expired copies of volume {}: {}", volume, failure.getMessage());
        }
        return deleted;
    }

    private boolean isExpiring(EngineVolumes.Volume other) {
        return other.labels().containsKey(LABEL)
                && other.name().startsWith(prefix())
                && other.name().lastIndexOf(VolumeLines.REPLACED_INFIX) == volume.length();
    }

    private boolean hasRoomForAnother() throws IOException, RuntimeFailure, InterruptedException {
        var directory =
                VolumeDirectory.of(engine.find(volume).orElseThrow(() -> new IOException("it has disappeared")));
        long bytes = directory.usage(SIZE_TIMEOUT).map(usage -> usage.bytes()).orElse(0L);
        return DiskUsage.of(directory.path()).keepsReserveAfter(bytes);
    }
}
