package io.stackctl.node.docker.image;

import io.stackctl.node.docker.LocalImage;
import io.stackctl.node.docker.RegistryLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The images that this node pulled for its tasks, which are the only ones that it may remove. Thread-safe. */
public final class PulledImages {
    private static final Logger LOG = LoggerFactory.getLogger(PulledImages.class);

    /** Oldest first. */
    private final SequencedSet<Entry> entries = new LinkedHashSet<>();

    private Optional<Path> file = Optional.empty();

    /** An image's ID, and a reference by which it was pulled. */
    public record Entry(String id, String reference) {}

    /** Reads the entries of an earlier run of the daemon, and saves new ones to the same file. */
    public synchronized void persistTo(Path path) {
        file = Optional.of(path);
        try {
            if (Files.exists(path)) {
                Files.readAllLines(path).stream()
                        .map(line -> line.split(" ", -1))
                        .filter(fields -> fields.length == 2)
                        .forEach(fields -> entries.add(new Entry(fields[0], fields[1])));
            }
        } catch (IOException failure) {
            LOG.warn("cannot read {}: {}", path, failure.toString());
        }
    }

    /**
     * Records a pull. A name that an operator or another program put on the node is never recorded, even when the pull
     * updates it. An image that an operator or another program put there is not recorded either when the pull only adds
     * a name to it.
     *
     * @param existed whether the node had the image before the pull, under any name
     */
    public synchronized void add(String reference, Optional<LocalImage> before, LocalImage after, boolean existed) {
        if (existed && entries.stream().noneMatch(entry -> entry.id().equals(after.id()))) {
            return;
        }
        if (before.isPresent() && !entries.contains(new Entry(before.get().id(), reference))) {
            return;
        }
        entries.addLast(new Entry(after.id(), reference));
        if (entries.size() > RegistryLimits.MAX_PULLED_IMAGES) {
            entries.removeFirst();
        }
        file.ifPresent(this::save);
    }

    public synchronized List<Entry> all() {
        return List.copyOf(entries);
    }

    public synchronized void forget(String id) {
        if (entries.removeIf(entry -> entry.id().equals(id))) {
            file.ifPresent(this::save);
        }
    }

    private void save(Path path) {
        try {
            var next = path.resolveSibling(path.getFileName() + ".new");
            Files.write(
                    next,
                    entries.stream()
                            .map(entry -> entry.id() + " " + entry.reference())
                            .toList());
            Files.move(next, path, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException failure) {
            LOG.warn("cannot save {}: {}", path, failure.toString());
        }
    }
}
