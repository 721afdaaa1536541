package io.stackctl.identity;

import io.stackctl.cluster.Slot;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.DockerSocket;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.Namespace;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.project.ProjectLabels;
import io.stackctl.spec.project.ProjectLifecycle;
import io.stackctl.spec.project.SharedNamespaces;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The names and labels by which programs know a project's container. They are the same for every task of a slot. */
public final class ComposeIdentity {
    private static final int MAX_HOSTNAME_LENGTH = 63;
    private static final Pattern REPLICA_SUFFIX = Pattern.compile("-([1-9][0-9]{0,8})$");

    private ComposeIdentity() {}

    /** Never includes {@code config-hash}, with which Compose would recreate and remove the container. */
    public static SortedMap<String, String> labels(ServiceSpec spec, Slot slot) {
        var labels = new TreeMap<String, String>();
        project(spec).ifPresent(project -> {
            labels.put("com.docker.compose.project", project);
            labels.put("com.docker.compose.service", service(spec, project));
            labels.put("com.docker.compose.container-number", slot instanceof Slot.Replica ? slot.suffix() : "1");
        });
        return labels;
    }

    /** The host name of a container whose spec sets none. Empty if the engine must choose it. */
    public static Optional<String> defaultHostname(ServiceSpec spec, Slot slot) {
        // Programs take the host name for their container's ID, but stored data may depend on the stable name.
        return usesDockerApi(spec) && !mayKeepData(spec) ? Optional.empty() : stableHostname(spec, slot);
    }

    /** The name that DNS has for a container whose spec sets no host name, even if its host name is its ID. */
    public static Optional<String> stableHostname(ServiceSpec spec, Slot slot) {
        boolean inherited = spec.container().access().namespaces().uts().isPresent()
                || SharedNamespaces.of(spec).containsKey(SharedNamespaces.Kind.NETWORK)
                || spec.networks().stream()
                        .anyMatch(attachment -> attachment.network().equals("host"));
        // A program finds its own container by its host name, and the engine's socket knows only the ID.
        if (inherited || DockerSocket.of(spec.container()) != DockerSocket.CLUSTER) {
            return Optional.empty();
        }
        return generatedName(spec, slot).map(ComposeIdentity::asHostname);
    }

    /** Whether Compose would accept the name for the slot's container. */
    public static boolean isNamed(ServiceSpec spec, Slot slot, String name) {
        Optional<String> generated = generatedName(spec, slot);
        return generated.isPresent()
                && (name.equals(generated.get())
                        || name.equals(asHostname(generated.get()))
                        || chosenNames(spec).anyMatch(name::equals));
    }

    /** Whether the name is the slot's {@code PROJECT-SERVICE-1}, rather than one that the file chose. */
    public static boolean hasGeneratedName(ServiceSpec spec, Slot slot, String name) {
        return generatedName(spec, slot)
                .filter(generated -> name.equals(generated) || name.equals(asHostname(generated)))
                .isPresent();
    }

    /** Whether the name means a container of the service in any replica, including one that does not exist yet. */
    public static boolean hasContainerNamed(ServiceSpec spec, String name) {
        Matcher numbered = REPLICA_SUFFIX.matcher(name);
        return isNamed(spec, new Slot.Replica(numbered.find() ? Integer.parseInt(numbered.group(1)) : 1), name);
    }

    /** The {@code container_name} of a project's service. */
    public static Optional<String> containerName(ServiceSpec spec) {
        return project(spec).map(_ -> spec.labels().get(ProjectLabels.CONTAINER_NAME));
    }

    /** The names of the first replica's container. Empty outside a project. */
    public static List<String> names(ServiceSpec spec) {
        return generatedName(spec, new Slot.Replica(1)).stream()
                .flatMap(name -> Stream.concat(Stream.of(name, asHostname(name)), chosenNames(spec)))
                .distinct()
                .toList();
    }

    static Stream<String> chosenNames(ServiceSpec spec) {
        if (spec.labels().containsKey(ProjectLabels.ORIGIN)) {
            return containerName(spec).stream();
        }
        // Earlier clients kept the name only as an alias.
        return spec.networks().stream()
                .flatMap(attachment -> attachment.aliases().stream())
                .filter(alias -> !spec.name().endsWith("_" + alias));
    }

    private static boolean usesDockerApi(ServiceSpec spec) {
        return spec.container().mounts().stream().anyMatch(ComposeIdentity::isDockerSocket)
                || spec.container().command().environment().stream()
                        .anyMatch(variable -> variable.startsWith("DOCKER_HOST="));
    }

    private static boolean mayKeepData(ServiceSpec spec) {
        return AnonymousVolumes.mounts(spec).stream()
                .filter(mount -> !mount.readOnly() && !isDockerSocket(mount))
                .anyMatch(mount -> mount instanceof MountSpec.Bind
                        || (mount instanceof MountSpec.Volume volume && !volume.spreads()));
    }

    private static boolean isDockerSocket(MountSpec mount) {
        return mount instanceof MountSpec.Bind bind && bind.source().endsWith("/docker.sock");
    }

    private static String asHostname(String name) {
        String valid = name.replace('_', '-').replace('.', '-').toLowerCase(Locale.ROOT);
        String hash = "-" + Integer.toHexString(name.hashCode());
        return valid.length() <= MAX_HOSTNAME_LENGTH
                ? valid
                : valid.substring(0, MAX_HOSTNAME_LENGTH - hash.length()) + hash;
    }

    private static Optional<String> generatedName(ServiceSpec spec, Slot slot) {
        return project(spec).map(project -> project + "-" + service(spec, project) + "-" + slot.suffix());
    }

    private static Optional<String> project(ServiceSpec spec) {
        return Namespace.of(spec)
                .filter(stack -> ProjectLifecycle.applies(spec) && spec.name().startsWith(stack + "_"));
    }

    private static String service(ServiceSpec spec, String project) {
        return spec.name().substring(project.length() + 1);
    }
}
