package io.stackctl.schedule;

import io.stackctl.cluster.Node;
import io.stackctl.spec.Placement;
import io.stackctl.spec.Platform;
import io.stackctl.spec.Resources;
import io.stackctl.text.ByteSizes;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;

/** The filter pipeline, and the comparisons that individual filters use. */
final class Filters {
    private static final List<Filter> ALL = List.of(Filter.values());
    private static final List<Filter> LOAD_FILTERS =
            List.of(Filter.RESOURCES, Filter.ENCRYPTION, Filter.HOST_PORTS, Filter.MAX_REPLICAS);

    private Filters() {}

    /** The first filter that rejects the node. */
    static Optional<Filter> firstRejecting(Demand demand, NodeCandidate candidate) {
        for (var filter : ALL) {
            if (!filter.passes(demand, candidate)) {
                return Optional.of(filter);
            }
        }
        return Optional.empty();
    }

    static boolean pass(Demand demand, NodeCandidate candidate) {
        return firstRejecting(demand, candidate).isEmpty();
    }

    /**
     * Whether the node's current load leaves room for the task. Only these filters change their result as tasks are
     * placed.
     */
    static boolean hasRoom(Demand demand, NodeCandidate candidate) {
        for (var filter : LOAD_FILTERS) {
            if (!filter.passes(demand, candidate)) {
                return false;
            }
        }
        return true;
    }

    /** Whether an empty node could run the task. Prepares the load-independent filters once, for use on many nodes. */
    static Predicate<NodeCandidate> staticFilters(Demand demand) {
        var constraints = Constraints.all(demand.placement().constraints());
        return candidate -> Filter.DISK.passes(demand, candidate)
                && Filter.READY.passes(demand, candidate)
                && Filter.ENGINE.passes(demand, candidate)
                && Filter.PLUGINS.passes(demand, candidate)
                && constraints.test(candidate.node())
                && Filter.PLATFORM.passes(demand, candidate);
    }

    static boolean supportsPlatform(Placement placement, Node node) {
        var offered = node.description().platform();
        return isCompatible(placement.platforms(), offered) && isCompatible(placement.imagePlatforms(), offered);
    }

    /** Whether the list is empty or includes the node's platform. An empty field matches anything. */
    static boolean isCompatible(List<Platform> wanted, Platform offered) {
        return wanted.isEmpty() || wanted.stream().anyMatch(platform -> isCompatible(platform, offered));
    }

    private static boolean isCompatible(Platform wanted, Platform offered) {
        return (wanted.os().isEmpty() || wanted.os().equals(offered.os()))
                && (wanted.architecture().isEmpty()
                        || isCompatible(
                                normalizeArchitecture(wanted.architecture()),
                                normalizeArchitecture(offered.architecture())));
    }

    /** A 64-bit CPU also runs the 32-bit code of its family, and Docker Engine accepts such images. */
    private static boolean isCompatible(String wanted, String offered) {
        return wanted.equals(offered)
                || (wanted.equals("386") && offered.equals("amd64"))
                || (wanted.equals("arm") && offered.equals("arm64"));
    }

    /** Kernels and registries name the same architecture differently. */
    private static String normalizeArchitecture(String architecture) {
        return switch (architecture) {
            case "x86_64" -> "amd64";
            case "aarch64" -> "arm64";
            case "i386", "i686" -> "386";
            default -> architecture.startsWith("armv") ? "arm" : architecture;
        };
    }

    /** Returns a required plugin that the engine lacks. Log plugins are not checked if the engine lists none. */
    static Optional<String> missingPlugin(Demand demand, Node node) {
        var engine = node.description().engine();
        if (demand.plugins().isEmpty() || engine.isEmpty()) {
            return Optional.empty();
        }
        var present = engine.get().plugins();
        boolean listsLogPlugins = present.stream().anyMatch(plugin -> plugin.startsWith("Log/"));
        return demand.plugins().stream()
                .filter(wanted -> !present.contains(wanted) && !present.contains(wanted + ":latest"))
                .filter(wanted -> listsLogPlugins || !wanted.startsWith("Log/"))
                .findFirst();
    }

    /** Describes the missing resource, such as {@code insufficient memory (2.0 GiB requested, 512 MiB available)}. */
    static String shortage(Resources.Reservation wanted, NodeLoad load) {
        if (wanted.nanoCpus() > Math.max(0, load.nanoCpus())) {
            return "insufficient CPU (" + cpus(wanted.nanoCpus()) + " requested, " + cpus(load.nanoCpus())
                    + " available)";
        }
        if (wanted.memoryBytes() > Math.max(0, load.memoryBytes())) {
            return "insufficient memory (" + ByteSizes.memory(wanted.memoryBytes()) + " requested, "
                    + ByteSizes.memory(load.memoryBytes()) + " available)";
        }
        return wanted.generic().entrySet().stream()
                .filter(entry -> entry.getValue() > load.generic(entry.getKey()))
                .map(entry -> "insufficient " + entry.getKey() + " (" + entry.getValue() + " requested, "
                        + Math.max(0, load.generic(entry.getKey())) + " available)")
                .findFirst()
                .orElse("insufficient resources");
    }

    private static String cpus(long nano) {
        return String.format(Locale.ROOT, "%.2f", Math.max(0, nano) / 1e9);
    }
}
