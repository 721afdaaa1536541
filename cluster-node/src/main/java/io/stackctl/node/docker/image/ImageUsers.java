package io.stackctl.node.docker.image;

import io.stackctl.node.docker.RegistryLimits;
import io.stackctl.spec.StoredReference;
import io.stackctl.text.ImageName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers which stacks have had access to which image repositories on this node. Their tasks can then restart while the registry is
 * down or after their credentials have expired. A lost entry costs one query to the registry.
 */
public final class ImageUsers {
    private static final Logger LOG = LoggerFactory.getLogger(ImageUsers.class);

    /** Stored in place of a stack name to mark a repository that was used with credentials. No stack has this name. */
    private static final String WITH_CREDENTIALS = "*";

    /** {@code REPOSITORY STACK}, least recently used first. */
    private final SequencedSet<String> entries = new LinkedHashSet<>();

    private Optional<Path> file = Optional.empty();

    /** Reads the entries of an earlier run of the daemon, and saves new ones to the same file. */
    public synchronized void persistTo(Path path) {
        file = Optional.of(path);
        try {
            if (Files.exists(path)) {
                entries.addAll(Files.readAllLines(path));
            }
        } catch (IOException failure) {
            LOG.warn("cannot read {}: {}", path, failure.toString());
        }
    }

    public synchronized void add(String image, String stack, boolean withCredentials) {
        boolean changed = add(image, stack);
        changed |= withCredentials && add(image, WITH_CREDENTIALS);
        while (entries.size() > RegistryLimits.MAX_IMAGE_PERMISSIONS) {
            entries.removeFirst();
        }
        if (changed) {
            file.ifPresent(this::save);
        }
    }

    private boolean add(String image, String stack) {
        var entry = key(image) + stack;
        boolean known = entries.contains(entry);
        // The stack name comes from a label and can contain a line break, which would become another entry in the file.
        if (entry.lines().count() > 1) {
            return false;
        }
        entries.addLast(entry);
        return !known;
    }

    public synchronized boolean usedBy(String image, Predicate<String> stacks) {
        var key = key(image);
        return entries.stream()
                .filter(entry -> entry.startsWith(key))
                .map(entry -> entry.substring(key.length()))
                .anyMatch(stack -> !stack.equals(WITH_CREDENTIALS) && stacks.test(stack));
    }

    public synchronized boolean usedWithCredentials(String image) {
        return entries.contains(key(image) + WITH_CREDENTIALS);
    }

    /** Returns the normalized repository name, which is the same for every tag, digest and spelling of the image. */
    public static String repository(String image) {
        return ImageName.parse(StoredReference.normalize(ImageName.parse(image).repository()))
                .repository();
    }

    private static String key(String image) {
        return repository(image) + " ";
    }

    private void save(Path path) {
        try {
            var next = path.resolveSibling(path.getFileName() + ".new");
            Files.write(next, entries);
            Files.move(next, path, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException failure) {
            LOG.warn("cannot save {}: {}", path, failure.toString());
        }
    }
}
