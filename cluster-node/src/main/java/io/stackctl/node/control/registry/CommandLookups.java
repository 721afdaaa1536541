package io.stackctl.node.control.registry;

import io.stackctl.node.control.registry.ImageDigests.Registry;
import io.stackctl.node.docker.RegistryImage;
import io.stackctl.node.docker.RegistryLimits;
import io.stackctl.node.docker.RegistryLogin;
import io.stackctl.wire.retry.Deadline;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/** Shares successful lookups among the requests of one CLI command, and never with another command. Thread-safe. */
final class CommandLookups {
    /**
     * The requests that share lookups.
     *
     * @param deployedImages the images that the command's services run. Another deploy can change them while the command
     *     builds or waits for the lock, and an earlier result could then undo that deploy.
     */
    record Scope(String commandId, List<String> deployedImages) {}

    private record Key(Scope scope, String image, Optional<RegistryLogin> login) {}

    private record CachedLookup(RegistryImage image, Deadline expiry) {}

    private final SequencedMap<Key, CachedLookup> lookups = new LinkedHashMap<>();

    /** Returns a view of the registry that repeats the results that the scope has already received. */
    Registry within(Scope scope, Registry registry) {
        return (image, login) -> {
            var key = new Key(scope, image, login);
            var earlier = find(key);
            if (earlier.isPresent()) {
                return earlier;
            }
            var found = registry.lookUp(image, login);
            found.ifPresent(result -> remember(key, result));
            return found;
        };
    }

    private synchronized Optional<RegistryImage> find(Key key) {
        lookups.values().removeIf(lookup -> lookup.expiry().hasExpired());
        return Optional.ofNullable(lookups.get(key)).map(CachedLookup::image);
    }

    private synchronized void remember(Key key, RegistryImage image) {
        lookups.putLast(key, new CachedLookup(image, Deadline.after(RegistryLimits.COMMAND_LOOKUP_LIFETIME)));
        if (lookups.size() > RegistryLimits.MAX_CACHED_LOOKUPS) {
            lookups.pollFirstEntry();
        }
    }
}
