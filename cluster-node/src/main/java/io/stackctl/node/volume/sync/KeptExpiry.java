package io.stackctl.node.volume.sync;

import io.stackctl.node.agent.volume.VolumeDirectory;
import io.stackctl.node.docker.EngineVolumes;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.io.DiskUsage;
import io.stackctl.node.volume.files.StagedCopy;
import io.stackctl.node.volume.sync.KeptCopy.Kind;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which kept copies of a volume are deleted, before and after one attempt to replace its data.
 *
 * <p>Attempts that follow each other closely form a burst, whether they succeed or not. A burst may be an operator who
 * repeats a mistake, so the data from before it may be the last good copy.
 */
public final class KeptExpiry implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(KeptExpiry.class);

    private static final int MAX_EXPIRING = 3;

    /** Less than an hour, so that an hourly import is no burst even if it starts a little late. */
    private static final Duration BURST_AFTER_START = Duration.ofMinutes(50);

    /** Makes the repetition of an import that takes hours a burst too. */
    private static final Duration BURST_AFTER_END = Duration.ofMinutes(15);

    /** For a copy that has no record of its burst. */
    private static final Duration BURST_AFTER_CREATION = Duration.ofHours(1);

    private static final Duration SIZE_TIMEOUT = Duration.ofSeconds(2);

    private final KeptVolumes kept;
    private final EngineVolumes engine;
    private final InstantSource clock;
    private final Instant start;
    private final Set<String> burst = new HashSet<>();

    private KeptExpiry(KeptVolumes kept, InstantSource clock) {
        this.kept = kept;
        this.engine = kept.engine();
        this.clock = clock;
        this.start = clock.instant();
    }

    /** Begins an attempt, which lasts until {@link #close}. The caller holds the volume's lock. */
    public static KeptExpiry begin(KeptVolumes kept, InstantSource clock) throws RuntimeFailure {
        var expiry = new KeptExpiry(kept, clock);
        kept.expiring().stream().filter(expiry::continuesBurst).forEach(copy -> expiry.burst.add(copy.name()));
        expiry.prolongBurst();
        return expiry;
    }

    private boolean continuesBurst(KeptCopy copy) {
        return copy.kind() != Kind.REDUNDANT
                && copy.burstEnd()
                        .map(start::isBefore)
                        .orElseGet(() -> copy.name().compareTo(kept.nameAt(start.minus(BURST_AFTER_CREATION))) >= 0);
    }

    /** Activates data of the given lineage, keeps the present data, and returns the name of the volume that keeps it. */
    public String replace(StagedCopy staged, boolean isCurrent, Lineage incoming) throws IOException, RuntimeFailure {
        String name = kept.nameAt(clock.instant());
        if (!isCurrent) {
            kept.replaceOldCopy(staged, name);
            return name;
        }
        kept.replace(staged, name, kindOfCurrentCopy(incoming).label());
        burst.add(name);
        return name;
    }

    private Kind kindOfCurrentCopy(Lineage incoming) throws IOException, RuntimeFailure {
        if (burst.isEmpty()) {
            return Kind.CURRENT;
        }
        boolean repeats = !incoming.equals(Lineage.UNKNOWN)
                && incoming.equals(Lineage.of(kept.directory().path()));
        return repeats ? Kind.REPEATED : Kind.INTERIM;
    }

    /**
     * Deletes copies while there are too many, or another replacement would not fit, and returns their names.
     *
     * @param isNeeded names the copies that are being read, and the one that this attempt has kept
     */
    public List<String> expire(Predicate<String> isNeeded) throws InterruptedException {
        var deleted = new ArrayList<String>();
        try {
            List<KeptCopy> copies = kept.expiring();
            // An empty volume may have lost its data, so that the kept copies are all that is left.
            if (copies.isEmpty() || kept.directory().isEmpty() || (copies.size() <= MAX_EXPIRING && hasRoom())) {
                return deleted;
            }
            var remaining = new ArrayList<KeptCopy>();
            for (KeptCopy copy : copies) {
                if (!isExempt(copy)) {
                    remaining.add(copy);
                }
            }
            for (KeptCopy copy : inOrderOfExpiry(remaining)) {
                boolean isDue = remaining.size() > MAX_EXPIRING || (mayYieldSpace(copy) && !hasRoom());
                if (isDue && !isNeeded.test(copy.name()) && !lacksSuccessor(copy)) {
                    engine.remove(copy.name());
                    deleted.add(copy.name());
                    remaining.remove(copy);
                    LOG.info("deleted volume {}, which an earlier replacement had kept", copy.name());
                }
            }
        } catch (IOException | RuntimeFailure failure) {
            // The replacement does not depend on this.
            LOG.warn("cannot delete the expired copies of volume {}: {}", kept.volume(), failure.getMessage());
        }
        return deleted;
    }

    /** Omits the copy from before the burst, and the one from before the burst's latest command was first given. */
    private List<KeptCopy> inOrderOfExpiry(List<KeptCopy> oldestFirst) {
        List<KeptCopy> newestFirst = oldestFirst.reversed();
        return Stream.of(
                        oldestFirst.stream().filter(copy -> copy.kind() == Kind.REDUNDANT),
                        newestFirst.stream().filter(copy -> copy.kind() == Kind.REPEATED),
                        newestFirst.stream().filter(copy -> copy.kind() == Kind.INTERIM && !isInBurst(copy)),
                        oldestFirst.stream().filter(copy -> copy.kind() == Kind.CURRENT && !isInBurst(copy)),
                        newestFirst.stream()
                                .filter(copy -> copy.kind() == Kind.INTERIM && isInBurst(copy))
                                .skip(1))
                .flatMap(copies -> copies)
                .toList();
    }

    private boolean isInBurst(KeptCopy copy) {
        return burst.contains(copy.name());
    }

    private boolean mayYieldSpace(KeptCopy copy) {
        return !isInBurst(copy) || copy.kind() == Kind.REPEATED;
    }

    private boolean isExempt(KeptCopy copy) throws IOException, RuntimeFailure {
        return !engine.mountingContainers(copy.name()).isEmpty()
                || lacksSuccessor(copy)
                || !HandoverMarker.hasSameFiles(copy.data());
    }

    /** Only a successor on this node counts, because nothing here shows that one on another node still exists. */
    private boolean lacksSuccessor(KeptCopy copy) throws IOException, RuntimeFailure {
        if (copy.kind() != Kind.REDUNDANT) {
            return false;
        }
        Optional<String> handover = KeptVolumes.handover(copy.volume().labels());
        if (handover.isEmpty()) {
            return true;
        }
        var candidates = new ArrayList<>(List.of(kept.directory()));
        kept.expiring().forEach(other -> candidates.add(new VolumeDirectory(other.data())));
        for (VolumeDirectory candidate : candidates) {
            if (Lineage.of(candidate.path()).includes(handover.get()) && !candidate.isEmpty()) {
                return false;
            }
        }
        return true;
    }

    private boolean hasRoom() throws IOException, RuntimeFailure, InterruptedException {
        VolumeDirectory directory = kept.directory();
        return DiskUsage.of(directory.path())
                .keepsReserveAfter(directory.size(SIZE_TIMEOUT).orElse(0));
    }

    private void prolongBurst() {
        if (burst.isEmpty()) {
            return;
        }
        Instant end = Collections.max(
                List.of(start.plus(BURST_AFTER_START), clock.instant().plus(BURST_AFTER_END)));
        try {
            for (KeptCopy copy : kept.expiring()) {
                if (isInBurst(copy)) {
                    copy.recordBurstEnd(end);
                }
            }
        } catch (IOException | RuntimeFailure failure) {
            LOG.warn(
                    "cannot protect the recent copies of volume {} for longer: {}",
                    kept.volume(),
                    failure.getMessage());
        }
    }

    @Override
    public void close() {
        prolongBurst();
    }
}
