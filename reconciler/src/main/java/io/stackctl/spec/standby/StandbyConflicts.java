package io.stackctl.spec.standby;

import io.stackctl.spec.DataDirectory;
import io.stackctl.spec.Mode;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.RunOnce;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StandbyPolicy;
import io.stackctl.spec.project.Colocation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the settings with which a standby could not take over. The CLI and the managers both refuse them. */
public final class StandbyConflicts {

    /** Only the first braces of a line are tried, because trying all of them takes quadratic time. */
    private static final String AFTER_BRACES = "(?m)^(?>.*?\\{\\{).*";

    private static final Pattern SLOT = Pattern.compile(AFTER_BRACES + "\\.Task\\.Slot");
    private static final Pattern UNSTABLE =
            Pattern.compile(AFTER_BRACES + "(\\.Node\\.|\\.Task\\.(ID|Name)|\\.Service\\.ID)");

    /** {@code key} is the path of the service's compose attribute, such as {@code deploy.replicas}. */
    public record Conflict(String service, String key, String problem, String remedy) {
        public String message() {
            return "service " + service + " cannot use x-standby: " + problem;
        }
    }

    private final ServiceSpec spec;
    private final List<Conflict> found;

    private StandbyConflicts(ServiceSpec spec, List<Conflict> found) {
        this.spec = spec;
        this.found = found;
    }

    /** {@code existing} are the cluster's services, which may share volumes with the requested ones. */
    public static List<Conflict> of(List<ServiceSpec> requested, Collection<ServiceSpec> existing) {
        var found = new ArrayList<Conflict>();
        SortedSet<String> linked = StandbyLeases.linkedTo(requested, spec -> StandbyPolicy.isDeclaredIn(spec.labels()));
        var users = new TreeMap<String, SortedSet<String>>();
        if (!linked.isEmpty()) {
            Stream.concat(requested.stream(), existing.stream()).forEach(spec -> addUses(spec, users));
        }
        for (ServiceSpec spec : requested) {
            var conflicts = new StandbyConflicts(spec, found);
            StandbyPolicy.byTarget(spec.labels()).forEach(conflicts::checkLabel);
            if (linked.contains(spec.name())) {
                conflicts.checkMember(users);
            }
        }
        return found;
    }

    private static void addUses(ServiceSpec spec, SortedMap<String, SortedSet<String>> users) {
        for (MountSpec.Volume volume : StandbyLeases.volumes(spec)) {
            if (!spec.mode().job() && RunOnce.source(spec).isEmpty()) {
                users.computeIfAbsent(volume.name().orElseThrow(), _ -> new TreeSet<>())
                        .add(spec.name());
            }
        }
    }

    private void checkLabel(String target, String value) {
        String label = "label " + StandbyPolicy.LABEL + target;
        try {
            var _ = StandbyPolicy.parse(value);
        } catch (IllegalArgumentException invalid) {
            add("deploy.labels", label + " is invalid", String.valueOf(invalid.getMessage()));
        }
        MountSpec mount = spec.container().mounts().stream()
                .filter(other -> other.target().equals(target))
                .findFirst()
                .orElse(null);
        if (!(mount instanceof MountSpec.Volume volume) || volume.name().isEmpty()) {
            add("volumes", "no named volume is mounted at " + target, "mount one, or remove the " + label);
            return;
        }
        String name = volume.name().get();
        if (!volume.onNodeDisk()) {
            add(
                    "volumes",
                    "volume " + name + " has a volume plugin or a device option",
                    "replicate it where it is stored");
        } else if (volume.disposable()) {
            add("volumes", "volume " + name + " is disposable", "remove x-standby or x-disposable");
        } else if (UNSTABLE.matcher(name).find()) {
            add(
                    "volumes",
                    "the name of volume " + name + " depends on a node or an ID",
                    "use a fixed name, or {{.Task.Slot}}");
        } else if (spec.mode().onEachNode()) {
            add("deploy.mode", "a global service has a separate volume " + name + " on each node", "use one replica");
        }
    }

    private void checkMember(SortedMap<String, SortedSet<String>> users) {
        for (DataDirectory directory : DataDirectory.of(spec)) {
            add(
                    "volumes",
                    "the host directory " + directory.path() + " keeps it on one node",
                    "move that data to a named volume");
        }
        boolean startsFirst = spec.update().order() == Rollout.Order.START_FIRST
                || spec.rollback().order() == Rollout.Order.START_FIRST;
        if (startsFirst && spec.timings().lease().isPresent()) {
            add(
                    "deploy.update_config.order",
                    "start-first runs two tasks at once, which the lease forbids",
                    "use stop-first, or set lease: false in x-standby");
        }
        if (!(spec.mode() instanceof Mode.Replicated(int replicas)) || replicas < 2 || staysOnOneNode(users)) {
            return;
        }
        for (MountSpec.Volume volume : StandbyLeases.volumes(spec)) {
            String name = volume.name().orElseThrow();
            if (!volume.readOnly() && !SLOT.matcher(name).find()) {
                add(
                        "deploy.replicas",
                        "its " + replicas + " replicas would have separate volumes named " + name,
                        "use one replica, or put {{.Task.Slot}} in the volume's name");
            }
        }
    }

    /** Replicas spread over the nodes unless they share data with each other or with another service. */
    private boolean staysOnOneNode(SortedMap<String, SortedSet<String>> users) {
        return Colocation.hasPeers(spec)
                || StandbyLeases.volumes(spec).stream()
                        .anyMatch(volume -> volume.shared()
                                || users.getOrDefault(volume.name().orElseThrow(), new TreeSet<>())
                                                .size()
                                        > 1);
    }

    private void add(String key, String problem, String remedy) {
        found.add(new Conflict(spec.name(), key, problem, remedy));
    }
}
