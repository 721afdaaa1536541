package io.stackctl.node.dataplane.tunnel;

import io.stackctl.wire.process.Program;
import io.stackctl.wire.retry.Deadline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/*
 * A node checks its firewall and routes every few seconds, and starting the programs that list them would be most of
 * the work of an idle node. The version is read before a program starts, so a change during its run discards its result.
 */
/** Reuses the output of a listing until the kernel reports a change of what it lists. Thread-safe. */
final class ListingCache {
    /** Bounds the effect of a change that the kernel does not report, such as the expiry of a set's element. */
    private static final Duration MAX_AGE = Duration.ofMinutes(2);

    private static final int MAX_ENTRIES = 32;
    private static final int MAX_OUTPUT_BYTES = 256 << 10;

    private static final ListingCache RULES = new ListingCache(new KernelChanges.OfRules());
    private static final ListingCache ROUTING = new ListingCache(new KernelChanges.OfRouting());

    private final KernelChanges changes;
    private final Map<List<String>, Entry> entries = new HashMap<>();

    private record Entry(long version, Deadline expiry, Program.Result result) {}

    interface Listing {
        Program.Result run() throws IOException;
    }

    ListingCache(KernelChanges changes) {
        this.changes = changes;
    }

    /** Empty for a program whose listings can change unnoticed, such as iptables-legacy. */
    static Optional<ListingCache> of(String program) {
        return switch (program) {
            case "nft", "iptables-nft", "ip6tables-nft" -> Optional.of(RULES);
            case "ip" -> Optional.of(ROUTING);
            default -> Optional.empty();
        };
    }

    /** Whether the calling thread is in the network namespace that the shared caches describe. */
    static boolean appliesToThisThread() {
        try {
            return Files.isSameFile(Path.of("/proc/thread-self/ns/net"), Path.of("/proc/self/ns/net"));
        } catch (IOException unknown) {
            return false;
        }
    }

    /** Returns the result of {@code listing}, which runs {@code command}, or an earlier one that still holds. */
    Program.Result get(List<String> command, Listing listing) throws IOException {
        OptionalLong version;
        synchronized (this) {
            version = version();
            entries.values()
                    .removeIf(entry -> !version.equals(OptionalLong.of(entry.version()))
                            || entry.expiry().hasExpired());
            Entry known = entries.get(command);
            if (known != null) {
                return known.result();
            }
        }
        Program.Result result = listing.run();
        // Code 1 reports that the object does not exist. Higher codes and signals say nothing about the kernel's state.
        if (version.isPresent() && result.code() <= 1 && result.output().bytes().length <= MAX_OUTPUT_BYTES) {
            store(command, new Entry(version.getAsLong(), Deadline.after(MAX_AGE), result));
        }
        return result;
    }

    private synchronized void store(List<String> command, Entry entry) {
        if (entries.size() < MAX_ENTRIES) {
            entries.put(List.copyOf(command), entry);
        }
    }

    private OptionalLong version() {
        try {
            return OptionalLong.of(changes.version());
        } catch (IOException unknown) {
            return OptionalLong.empty();
        }
    }
}
