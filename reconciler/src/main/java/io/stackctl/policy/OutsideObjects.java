package io.stackctl.policy;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.StoredImage;
import io.stackctl.policy.Permission.Kind;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.DataDirectory;
import io.stackctl.spec.FileReference;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.Namespace;
import io.stackctl.spec.NetworkAttachment;
import io.stackctl.spec.NetworkSpec;
import io.stackctl.spec.RunOnce;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StoredReference;
import io.stackctl.spec.project.SourceLabel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the objects that a spec uses and that belong to none of the caller's stacks, called "outside" objects. It
 * checks the resolved names, so {@code name:} and {@code external} cannot bypass the check.
 */
final class OutsideObjects {
    /**
     * Matches an image ID or ID prefix. These are refused, because they can select any image on the node, including
     * another stack's.
     */
    private static final Pattern IMAGE_ID = Pattern.compile("sha256:[0-9a-f]+|[0-9a-f]{4,64}");
    /** Labels by which tools and agents recognize the containers of tasks. */
    private static final List<String> RESERVED_LABELS = List.of("com.docker.swarm.", "io.stackctl.socket-mount");

    private static final String TASKS_DNS_PREFIX = "tasks.";
    private static final Pattern NODE_HOSTNAME = Pattern.compile("\\{\\{ *\\.Node\\.Hostname *}}");

    private final Ownership before;

    private final Ownership ownership;
    private final ClusterState state;
    private final ServiceSpec spec;
    private final List<Violation> found = new ArrayList<>();

    private OutsideObjects(Ownership before, Ownership ownership, ServiceSpec spec) {
        this.before = before;
        this.ownership = ownership;
        this.state = ownership.state();
        this.spec = spec;
    }

    static List<Violation> of(Ownership before, Ownership ownership, ServiceSpec spec) {
        var objects = new OutsideObjects(before, ownership, spec);
        spec.networks().forEach(attachment -> objects.network(attachment.network()));
        spec.networks().forEach(objects::aliases);
        AnonymousVolumes.mounts(spec).forEach(objects::volume);
        DataDirectory.of(spec).forEach(objects::directory);
        spec.container().secrets().forEach(objects::secret);
        spec.container().configs().forEach(objects::config);
        objects.image("image", spec.container().image());
        HostAccess.hooksByComposeKey(spec.container().command().hooks())
                .forEach((key, hooks) ->
                        hooks.forEach(hook -> hook.image().ifPresent(image -> objects.image(key, image))));
        objects.labels("deploy", spec.labels());
        objects.labels("labels", spec.container().labels());
        // Refuse this label on a container, where it tells the node which of the container's volumes it may delete.
        Optional.ofNullable(spec.container().labels().get(AnonymousVolumes.LABEL))
                .ifPresent(value -> objects.add(
                        "labels", AnonymousVolumes.LABEL, Kind.LABEL, AnonymousVolumes.LABEL + "=" + value));
        RunOnce.source(spec).ifPresent(objects::source);
        return objects.found;
    }

    private void network(String name) {
        if (name.equals("host")) {
            add("networks", name, Kind.NAMESPACE, "network:host");
        } else if (!name.equals("none")
                && !isIngress(name)
                && !allOwned(
                        state.networks()
                                .values()
                                .filter(network -> network.name().equals(name) && !network.removing()),
                        ownership::owns)) {
            add("networks", name, Kind.NETWORK, name);
        }
    }

    /**
     * Whether this is the shared ingress network. It is always allowed, because the planner itself attaches a service
     * to it if the service publishes ports and has no network.
     */
    private boolean isIngress(String name) {
        return name.equals(NetworkSpec.INGRESS)
                && state.networks()
                        .values()
                        .anyMatch(network ->
                                network.name().equals(name) && network.stack().isEmpty());
    }

    /**
     * Checks the service's DNS aliases and hostname. On a network shared with other stacks, a name with another stack's
     * prefix would receive requests meant for that stack.
     */
    private void aliases(NetworkAttachment attachment) {
        for (var alias : attachment.aliases()) {
            dnsName("networks", attachment.network(), alias, attachment);
        }
        spec.container().dns().hostname().ifPresent(name -> {
            if (!name.contains(HostAccess.PLACEHOLDER)) {
                dnsName("hostname", "", name, attachment);
            } else if (isShared(attachment.network())) {
                hostnameTemplate(name);
            }
        });
    }

    private void hostnameTemplate(String template) {
        // The client does not choose the hostnames of nodes, so a hostname is modeled like an ID: as text without an
        // underscore.
        var pattern = NamePattern.of(NODE_HOSTNAME.matcher(template).replaceAll("{{.Node.ID}}"), spec);
        var lower = pattern.lowerCase();
        ownership
                .outsideStacksLongerThan(
                        Ownership.prefixLength(withoutTasksPrefix(pattern.fixedPrefix()), ownership.isCallerStack()))
                .filter(stack -> Stream.of(stack + "_", TASKS_DNS_PREFIX + stack + "_")
                        .anyMatch(prefix ->
                                lower.overlaps(NamePattern.startingWith(prefix).lowerCase())))
                .forEach(stack -> add("hostname", "", Kind.PREFIX, stack));
    }

    private static String withoutTasksPrefix(String name) {
        return name.regionMatches(true, 0, TASKS_DNS_PREFIX, 0, TASKS_DNS_PREFIX.length())
                ? name.substring(TASKS_DNS_PREFIX.length())
                : name;
    }

    private void dnsName(String key, String item, String name, NetworkAttachment attachment) {
        var host = withoutTasksPrefix(name);
        // A service always has its short name as an alias, so that alias is refused only if it is the name of an
        // outside service.
        boolean shortName = Namespace.of(spec)
                .filter(stack -> spec.name().equals(stack + "_" + name))
                .isPresent();
        ownership
                .outsideStackOf(host)
                .filter(_ -> !shortName
                        || ownership
                                .outsideServices()
                                .anyMatch(other -> other.name().equalsIgnoreCase(host)))
                .filter(_ -> isShared(attachment.network()))
                .ifPresent(stack -> add(key, item, Kind.PREFIX, stack));
    }

    private boolean isShared(String network) {
        return !allOwned(state.networks().values().filter(found -> found.name().equals(network)), ownership::owns)
                || ownership
                        .outsideServices()
                        .flatMap(service -> state.spec(service).networks().stream())
                        .anyMatch(attachment -> attachment.network().equals(network));
    }

    private void volume(MountSpec mount) {
        if (!(mount instanceof MountSpec.Volume volume)) {
            return;
        }
        // Refuse a stack label that could name another stack: the node stores the label on the volume, and uses it to
        // decide who may mount the volume.
        Optional.ofNullable(volume.labels().get(Namespace.LABEL))
                .filter(stack -> stack.contains(HostAccess.PLACEHOLDER) || isOutside(stack))
                .ifPresent(stack -> add("volumes", volume.target(), Kind.LABEL, Namespace.LABEL + "=" + stack));
        volume.name().ifPresent(name -> {
            var pattern = NamePattern.of(name, spec);
            // Refuse a templated name for a volume that receives a project's files: the node writes them to the volume
            // with the literal, unexpanded name.
            boolean ambiguous = SourceLabel.of(volume.labels()).isPresent() && name.contains(HostAccess.PLACEHOLDER);
            if (!ambiguous && ownership.ownsVolume(pattern, before)) {
                declaredDrivers(pattern).forEach(driver -> found.addAll(HostAccess.of(spec.name(), volume, driver)));
            } else {
                add("volumes", volume.target(), Kind.VOLUME, name);
            }
        });
    }

    /**
     * Returns the drivers and options that any spec declares for a volume of this name. They must be checked too,
     * because an existing volume keeps the options of the mount that created it.
     */
    private Stream<MountSpec.Driver> declaredDrivers(NamePattern name) {
        return state.specs()
                .values()
                .flatMap(other -> Ownership.namedVolumes(other)
                        .filter(volume -> volume.driver().isPresent()
                                && ownership.conflictsWith(
                                        name, NamePattern.of(volume.name().orElseThrow(), other))))
                .map(MountSpec.Volume::effectiveDriver)
                .distinct();
    }

    /**
     * Checks the two things that a {@link DataDirectory} label names: the volume name under which the directory's
     * location is recorded, and the host directory, which may contain more than the service bind-mounts.
     */
    private void directory(DataDirectory directory) {
        if (!ownership.ownsVolume(NamePattern.literal(directory.volume()), before)) {
            add("volumes", "", Kind.VOLUME, directory.volume());
        }
        if (spec.container().mounts().stream()
                .noneMatch(mount ->
                        mount instanceof MountSpec.Bind bind && bind.source().equals(directory.path()))) {
            add("volumes", "", Kind.BIND, directory.path() + Permission.READ_ONLY);
        }
    }

    /**
     * Whether the value of a stack label names a stack that is not the caller's. DNS groups names by this label
     * case-insensitively, so a name that differs only in case from another stack's name counts too.
     */
    private boolean isOutside(String stack) {
        return !ownership.isCallerStack().test(stack)
                || (ownership.outsideStacksLongerThan(0).anyMatch(stack::equalsIgnoreCase)
                        && before.state()
                                .stacks()
                                .values()
                                .noneMatch(existing -> existing.name().equals(stack)));
    }

    private void secret(FileReference file) {
        if (!allOwned(state.secrets().values().filter(secret -> secret.name().equals(file.name())), ownership::owns)) {
            add("secrets", file.name(), Kind.SECRET, file.name());
        }
    }

    private void config(FileReference file) {
        if (!allOwned(state.configs().values().filter(config -> config.name().equals(file.name())), ownership::owns)) {
            add("configs", file.name(), Kind.CONFIG, file.name());
        }
    }

    private void image(String key, String image) {
        if (IMAGE_ID.matcher(image).matches() || (image.startsWith(StoredReference.PREFIX) && !mayUseUploaded(image))) {
            add(key, "", Kind.IMAGE, image);
        }
    }

    /**
     * Whether the caller may use the stored image. An unknown image is allowed, because a plan may name one that is not
     * uploaded yet. A reference without an ID is refused, because it could match any stack's image on the node.
     */
    private boolean mayUseUploaded(String reference) {
        var owners = state.images()
                .values()
                .filter(image ->
                        StoredReference.inEngine(image.reference()).equals(StoredReference.inEngine(reference)))
                .map(StoredImage::stack)
                .toList();
        return StoredReference.parse(reference).isPresent()
                && (owners.isEmpty()
                        || owners.contains(StoredImage.SHARED)
                        || owners.stream().anyMatch(ownership.isCallerStack()));
    }

    private void labels(String key, Map<String, String> labels) {
        labels.forEach((label, value) -> {
            if (label.equals(Namespace.LABEL)
                    ? isOutside(value)
                    : RESERVED_LABELS.stream().anyMatch(label::startsWith)) {
                add(key, label, Kind.LABEL, label + "=" + value);
            }
        });
    }

    /**
     * Refuses a one-off service that names another stack's service as its source, because it would receive that
     * service's registry credentials.
     */
    private void source(String name) {
        boolean inWaitingRevision = state.stacks()
                .values()
                .filter(stack -> !ownership.isCallerStack().test(stack.name()))
                .flatMap(stack -> stack.current().filter(StackRevision::awaitsPreDeploy).stream())
                .flatMap(revision -> revision.services().values().stream())
                .anyMatch(key -> state.spec(key).name().equals(name));
        if (inWaitingRevision
                || state.services()
                        .values()
                        .anyMatch(service -> service.name().equals(name) && !ownership.owns(service))) {
            add("deploy", RunOnce.SOURCE_LABEL, Kind.SERVICE, name);
        }
    }

    /**
     * Whether the caller owns all of the objects. Returns false if there are none, because the name could then refer to
     * an object that exists only in a node's engine.
     */
    private static <T> boolean allOwned(Stream<T> named, Predicate<T> owned) {
        var all = named.toList();
        return !all.isEmpty() && all.stream().allMatch(owned);
    }

    private void add(String key, String item, Kind kind, String value) {
        found.add(Violation.ofService(spec.name(), key, item, kind, value));
    }
}
