package io.stackctl.spec.project;

import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.DockerSocket;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.Namespace;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.SystemPaths;
import java.util.Collection;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The peers of a service: the other services of its stack that must run on the same node. A service label lists them,
 * so a change replaces no task.
 */
public final class Colocation {
    /** The service label. Its value is a comma-separated list of names within the stack. */
    public static final String LABEL = "io.stackctl.colocate";

    /** The parsed {@link #LABEL}. Names are split on demand, because scheduling mostly needs only the kind. */
    private record Setting(Kind kind, String text) {
        private static final Setting ABSENT = new Setting(Kind.AUTOMATIC, "");

        enum Kind {
            AUTOMATIC,
            OPTED_OUT,
            LISTED
        }

        static Setting of(ServiceSpec spec) {
            String text = spec.labels().get(LABEL);
            if (text == null) {
                return ABSENT;
            }
            return new Setting(text.isEmpty() ? Kind.OPTED_OUT : Kind.LISTED, text);
        }

        Stream<String> names() {
            return Stream.of(text.split(",", -1)).map(String::strip).filter(name -> !name.isEmpty());
        }
    }

    private Colocation() {}

    /** Whether a deploy may choose the service's peers. An empty label opts out. */
    public static boolean isAutomatic(ServiceSpec spec) {
        return Setting.of(spec).kind() == Setting.Kind.AUTOMATIC;
    }

    /** Whether the service has peers. Cheaper than {@link #peers}. */
    public static boolean hasPeers(ServiceSpec spec) {
        return Setting.of(spec).kind() == Setting.Kind.LISTED
                || !SharedNamespaces.of(spec).isEmpty();
    }

    /** The full names of the services that the label lists, and of those whose Linux namespaces this service joins. */
    public static SortedSet<String> peers(ServiceSpec spec) {
        var peers = SharedNamespaces.owners(spec);
        Namespace.of(spec).ifPresent(stack -> Setting.of(spec).names().forEach(name -> peers.add(stack + "_" + name)));
        peers.remove(spec.name());
        return peers;
    }

    /** Returns the spec with exactly these peers, given by their names within the stack. */
    public static ServiceSpec withPeers(ServiceSpec spec, Collection<String> peers) {
        var labels = new TreeMap<>(spec.labels());
        labels.put(LABEL, String.join(",", new TreeSet<>(peers)));
        return spec.withLabels(labels);
    }

    /**
     * The host path of a bind mount, or of a volume whose driver options bind-mount a path; empty if the path's
     * contents need not move with a service.
     */
    public static Optional<String> hostPath(MountSpec mount) {
        var path = switch (mount) {
            case MountSpec.Bind bind -> bind.source();
            case MountSpec.Volume volume -> bindMountSource(volume.effectiveDriver());
            case MountSpec.Tmpfs _, MountSpec.NamedPipe _ -> "";
        };
        return Optional.of(path)
                .filter(source -> source.startsWith("/") && !DockerSocket.isEnginePath(source))
                .map(AnonymousVolumes::normalizePath)
                .filter(clean -> !(clean.equals("/") && mount.readOnly()))
                .filter(clean -> SystemPaths.kind(clean) != SystemPaths.Kind.SYSTEM);
    }

    private static String bindMountSource(MountSpec.Driver driver) {
        return driver.name().equals(MountSpec.LOCAL)
                        && driver.options().getOrDefault("o", "").contains("bind")
                ? driver.options().getOrDefault("device", "")
                : "";
    }
}
