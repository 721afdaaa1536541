package io.stackctl.simulation.operator;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.Node;
import io.stackctl.plan.Hazard;
import io.stackctl.simulation.engine.World;
import io.stackctl.simulation.invariant.Violation;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.Mode;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.RunOnce;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.archive.ArchiveConfigs;
import io.stackctl.spec.project.Colocation;
import io.stackctl.storage.SharedStorage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Judges the gate from the specs alone, without the planner's rules: a slip that certainly harms data must be refused,
 * and an edit that cannot harm any must not be.
 *
 * @param requested the specs of the request
 * @param prunes whether the request removes the stack's other services
 */
record HazardModel(World world, ClusterState before, List<ServiceSpec> requested, boolean prunes) {
    static final Set<Hazard.Kind> KINDS =
            Set.of(Hazard.Kind.DETACH, Hazard.Kind.SPLIT, Hazard.Kind.OVERLAP, Hazard.Kind.CANARY, Hazard.Kind.RERUN);

    /** {@code refused} are the hazards that had to be accepted before the request made the {@code changes}. */
    void check(List<Hazard> refused, List<Change> changes) {
        for (Hazard hazard : refused) {
            world.coverage.count("hazard " + hazard.kind().text());
            Violation.unless(
                    requested.stream().anyMatch(spec -> mayHarm(hazard, spec)),
                    "a correct edit is refused: %s",
                    hazard);
        }

        List<String> tokens = refused.stream().map(Hazard::token).toList();
        for (Change change : changes) {
            if (change instanceof Change.PutSpec(var _, var spec)
                    && RunOnce.source(spec).isEmpty()
                    && requested.stream().anyMatch(asked -> isAsRequested(spec, asked))) {
                for (String token : certainHarms(spec)) {
                    world.coverage.count("certain " + token.substring(0, token.indexOf(':')));
                    Violation.unless(tokens.contains(token), "the slip %s of %s is not refused", token, spec.name());
                }
            }
        }
    }

    /** Scaling during a release also stores the earlier version with the new replica count, which nobody requested. */
    private static boolean isAsRequested(ServiceSpec stored, ServiceSpec asked) {
        return stored.name().equals(asked.name())
                && stored.container().mounts().equals(asked.container().mounts())
                && stored.mode().equals(asked.mode())
                && stored.placement().constraints().equals(asked.placement().constraints())
                && stored.placement().maxReplicasPerNode() == asked.placement().maxReplicasPerNode()
                && stored.ports().equals(asked.ports())
                && startsFirst(stored) == startsFirst(asked);
    }

    private boolean mayHarm(Hazard hazard, ServiceSpec spec) {
        Optional<ServiceSpec> live = live(spec);
        boolean writes = stores(spec).findAny().isPresent();
        return switch (hazard.kind()) {
            case DETACH ->
                live.map(old -> stores(old).anyMatch(mount -> !retains(old, spec, mount)) || replacesUpload(old, spec))
                        .orElseGet(() -> prunes || hasClaims(spec.name(), hazard.subject()));
            case SPLIT ->
                mayLeaveOtherUser(spec, live)
                        || (writes
                                && replicas(spec) > 1
                                && spec.placement().maxReplicasPerNode() != 1
                                && live.filter(old -> replicas(old) >= replicas(spec)
                                                && old.container()
                                                        .mounts()
                                                        .equals(spec.container().mounts())
                                                && old.placement()
                                                        .constraints()
                                                        .equals(spec.placement().constraints())
                                                && old.placement().maxReplicasPerNode() != 1
                                                && old.ports().equals(spec.ports()))
                                        .isEmpty());
            case OVERLAP ->
                hazard.subject().equals(spec.name())
                        && spec.update().order() == Rollout.Order.START_FIRST
                        && live.filter(old ->
                                        startsFirst(old) && !plainVolumes(old).isEmpty())
                                .isEmpty();
            case CANARY ->
                before.services()
                                .values()
                                .anyMatch(service -> service.name().equals(spec.name())
                                        && service.canary().isPresent())
                        && hazard.subject().equals(spec.name());
            case RERUN -> (!spec.preDeploy().isEmpty() || hazard.subject().equals(spec.name())) && hasLostRun(hazard);
            default -> false;
        };
    }

    private boolean hasLostRun(Hazard hazard) {
        return before.tasks()
                .values()
                .filter(task -> {
                    ServiceSpec spec = before.spec(task.spec());
                    return task.alive()
                            && RunOnce.source(spec).orElse(spec.name()).equals(hazard.subject());
                })
                .flatMap(task -> task.node().flatMap(before.nodes()::get).stream())
                .anyMatch(node -> node.status().state() == Node.State.DOWN);
    }

    private static boolean replacesUpload(ServiceSpec old, ServiceSpec spec) {
        return ArchiveConfigs.projectVolumes(spec.container()).stream()
                .anyMatch(volume -> ArchiveConfigs.hasWritableCopy(old.container(), volume.target()));
    }

    /** Whether the service gets new mounts or constraints, while another service with mounts has different constraints. */
    private boolean mayLeaveOtherUser(ServiceSpec spec, Optional<ServiceSpec> live) {
        var constraints = spec.placement().constraints();
        return !constraints.isEmpty()
                && !spec.container().mounts().isEmpty()
                && live.filter(old -> old.placement().constraints().equals(constraints)
                                && old.container()
                                        .mounts()
                                        .equals(spec.container().mounts())
                                && old.container()
                                        .labels()
                                        .equals(spec.container().labels())
                                && old.mode().equals(spec.mode()))
                        .isEmpty()
                && allSpecs()
                        .anyMatch(other -> !other.name().equals(spec.name())
                                && !other.container().mounts().isEmpty()
                                && !other.placement().constraints().equals(constraints));
    }

    private List<String> certainHarms(ServiceSpec spec) {
        var tokens = new ArrayList<String>();
        Optional<ServiceSpec> live = live(spec);
        for (MountSpec.Volume old : live.map(HazardModel::plainVolumes).orElse(List.of())) {
            boolean mounted = spec.container().mounts().stream()
                    .anyMatch(mount -> mount instanceof MountSpec.Volume volume
                            && (volume.name().equals(old.name()) || name(volume).contains("{{")));
            if (!mounted && !record(name(old)).nodes().isEmpty()) {
                tokens.add("detach:" + name(old));
            }
        }
        List<MountSpec.Volume> volumes = plainVolumes(spec);
        if (startsFirst(spec)
                && !volumes.isEmpty()
                && live.filter(HazardModel::startsFirst).isEmpty()) {
            tokens.add("overlap:" + spec.name());
        }
        if (volumes.size() == 1
                && AnonymousVolumes.mounts(spec).size() == 1
                && replicas(spec) > 1
                && live.filter(old -> replicas(old) > 1).isEmpty()
                && spreadsFreely(spec)
                && isOnlyUser(spec, volumes.getFirst())) {
            tokens.add("split:" + name(volumes.getFirst()));
        }
        return tokens;
    }

    private boolean spreadsFreely(ServiceSpec spec) {
        return before.nodes().size() > 1
                && spec.placement().constraints().isEmpty()
                && spec.placement().platforms().isEmpty()
                && spec.placement().maxReplicasPerNode() == 0
                && spec.ports().isEmpty()
                && allSpecs().noneMatch(Colocation::hasPeers);
    }

    /** Whether only the service's first replica can have used the volume, and on the disk of one node. */
    private boolean isOnlyUser(ServiceSpec spec, MountSpec.Volume volume) {
        LocalVolume known = record(name(volume));
        return !volume.shared()
                && known.nodes().size() <= 1
                && known.claims().keys().allMatch(new LocalVolume.Claim(spec.name(), 1)::equals)
                && new SharedStorage(before).nodesReporting(name(volume)).isEmpty()
                && world.agents.values().stream().allMatch(agent -> agent.volumes.foreign.isEmpty())
                && allSpecs()
                        .filter(other -> !other.name().equals(spec.name()))
                        .flatMap(other -> other.container().mounts().stream())
                        .noneMatch(mount -> mount instanceof MountSpec.Volume other
                                && other.name().equals(volume.name()));
    }

    private Stream<ServiceSpec> allSpecs() {
        return Stream.concat(requested.stream(), before.specs().values());
    }

    /** Whether the new spec has the same storage at the mount's path, and no new mount inside it. */
    private static boolean retains(ServiceSpec old, ServiceSpec spec, MountSpec mount) {
        List<String> oldPaths =
                old.container().mounts().stream().map(MountSpec::target).toList();
        return spec.container().mounts().stream()
                        .anyMatch(other -> storage(other).equals(storage(mount)))
                && spec.container().mounts().stream()
                        .map(MountSpec::target)
                        .noneMatch(path -> path.startsWith(mount.target() + "/") && !oldPaths.contains(path));
    }

    private static List<Object> storage(MountSpec mount) {
        return switch (mount) {
            case MountSpec.Volume volume -> List.of(mount.target(), volume.name(), volume.subpath());
            case MountSpec.Bind bind -> List.of(mount.target(), bind.source());
            default -> List.of(mount);
        };
    }

    /** The mounts in which the service can store data that it needs again. */
    private static Stream<MountSpec> stores(ServiceSpec spec) {
        return spec.container().mounts().stream()
                .filter(mount -> !mount.readOnly())
                .filter(mount -> mount instanceof MountSpec.Bind
                        || (mount instanceof MountSpec.Volume volume && !volume.disposable()));
    }

    /** The written local volumes whose names have no placeholder. */
    private static List<MountSpec.Volume> plainVolumes(ServiceSpec spec) {
        return stores(spec)
                .flatMap(mount -> mount instanceof MountSpec.Volume volume ? Stream.of(volume) : Stream.empty())
                .filter(volume -> volume.onNodeDisk() && !name(volume).contains("{{"))
                .toList();
    }

    private Optional<ServiceSpec> live(ServiceSpec spec) {
        return before.services()
                .values()
                .filter(service -> !service.removing()
                        && !service.preDeploy()
                        && service.name().equals(spec.name()))
                .findFirst()
                .map(before::spec);
    }

    private boolean hasClaims(String service, String volume) {
        return record(volume).claims().keys().anyMatch(claim -> claim.service().equals(service));
    }

    private LocalVolume record(String volume) {
        return before.volumes().get(volume).orElseGet(() -> LocalVolume.named(volume));
    }

    private static boolean startsFirst(ServiceSpec spec) {
        return !spec.mode().job()
                && spec.update().order() == Rollout.Order.START_FIRST
                && spec.timings().lease().isEmpty();
    }

    private static int replicas(ServiceSpec spec) {
        return spec.mode() instanceof Mode.Replicated(int replicas) ? replicas : 0;
    }

    private static String name(MountSpec.Volume volume) {
        return volume.name().orElse("");
    }
}
