package io.stackctl.plan;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.ConfigId;
import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.SecretId;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.SpecVersion;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackId;
import io.stackctl.cluster.StackRevision;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.Namespace;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StackSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A plan under construction, to which the parts of the planner add their results. An instance is used for one plan. */
final class PlanDraft {
    private final ClusterState state;
    private final StackSpec spec;
    private final DeployOptions options;
    private final Contents contents;
    private final PlanContext context;
    private final Optional<Stack> stack;
    private final StackId stackId;
    private final Optional<StackId> owner;
    private final SkippedServices skipped;
    private final TreeMap<ServiceId, SpecVersion> highestVersions = new TreeMap<>();

    // These are computed on demand, because a plan for one service may not need them.
    private @Nullable Map<String, Service> liveServices;
    private @Nullable Map<String, MountSpec.Volume> liveVolumes;

    final List<PlanStep> steps = new ArrayList<>();
    final List<Change> changes = new ArrayList<>();
    final List<Refusal> refusals = new ArrayList<>();
    final List<PlannedService> planned = new ArrayList<>();
    final TreeMap<String, SpecKey> services = new TreeMap<>();
    final List<NetworkId> networks = new ArrayList<>();
    final List<SecretId> secrets = new ArrayList<>();
    final List<ConfigId> configs = new ArrayList<>();

    PlanDraft(ClusterState state, StackSpec spec, DeployOptions options, Contents contents, PlanContext context) {
        this(state, spec, options, contents, context, Owners.stack(state, spec.name()), Optional.empty());
    }

    /** Creates a draft for a single service. The rest of its stack, if it has one, is ignored. */
    static PlanDraft ofService(
            ClusterState state, ServiceSpec spec, Optional<StackId> owner, DeployOptions options, PlanContext context) {
        var singleService =
                new StackSpec("", List.of(spec), List.of(), List.of(), List.of(), List.of(), List.of(), List.of());
        return new PlanDraft(
                state, singleService, options, Contents.NONE, context, Optional.empty(), Optional.of(owner));
    }

    /**
     * Creates a draft for specs that a stack revision already stores. With {@code prune}, the published ports of the
     * stack's services that are not in the plan count as free.
     */
    static PlanDraft ofRevision(ClusterState state, Stack stack, DeployOptions options, PlanContext context) {
        var empty = new StackSpec(
                stack.name(), List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), List.of());
        return new PlanDraft(state, empty, options, Contents.NONE, context, Optional.of(stack), Optional.empty());
    }

    private PlanDraft(
            ClusterState state,
            StackSpec spec,
            DeployOptions options,
            Contents contents,
            PlanContext context,
            Optional<Stack> stack,
            Optional<Optional<StackId>> owner) {
        this.state = state;
        this.spec = spec;
        this.options = options;
        this.contents = contents;
        this.context = context;
        this.stack = stack;
        this.stackId =
                stack.map(Stack::id).orElseGet(() -> new StackId(context.ids().next()));
        this.owner = owner.orElseGet(() -> Optional.of(stackId));
        this.skipped = new SkippedServices(this);
    }

    SkippedServices skipped() {
        return skipped;
    }

    /** The current state, without the plan's changes. */
    ClusterState state() {
        return state;
    }

    /** Like {@link Owners#service} in the current state, without a search for each name. */
    Optional<Service> liveService(String name) {
        if (liveServices == null) {
            var byName = new TreeMap<String, Service>();
            Owners.services(state).forEach(service -> byName.putIfAbsent(service.name(), service));
            liveServices = byName;
        }
        return Optional.ofNullable(liveServices.get(name));
    }

    /** How the stack's services currently declare their data volumes, by name. */
    Map<String, MountSpec.Volume> liveVolumes() {
        if (liveVolumes == null) {
            liveVolumes = VolumeDrivers.declarations(
                    state,
                    Owners.services(state).filter(service -> service.stack().isPresent() && owns(service.stack())));
        }
        return liveVolumes;
    }

    StackSpec spec() {
        return spec;
    }

    DeployOptions options() {
        return options;
    }

    Contents contents() {
        return contents;
    }

    PlanContext context() {
        return context;
    }

    /** The existing stack, unless it is being removed. */
    Optional<Stack> stack() {
        return stack;
    }

    StackId stackId() {
        return stackId;
    }

    Optional<StackRevision> revision() {
        return stack.flatMap(Stack::current);
    }

    /** The owner of the plan's objects; empty for a standalone service. */
    Optional<StackId> owner() {
        return owner;
    }

    boolean owns(Optional<StackId> other) {
        return owner.equals(other);
    }

    /**
     * Whether the plan is for a whole stack. Compose files must declare existing objects as external, whereas a single
     * service just names them.
     */
    boolean isStackPlan() {
        return !spec.name().isEmpty();
    }

    /** The name of the stack, which a service without an owner has only as a label. Empty for a standalone service. */
    String stackName() {
        return isStackPlan()
                ? spec.name()
                : Owners.name(state, owner)
                        .orElseGet(() -> spec.services().getFirst().labels().getOrDefault(Namespace.LABEL, ""));
    }

    /** Strips the stack prefix from a service name. */
    String shortName(String service) {
        return Owners.shortName(spec.name(), service);
    }

    /** Adds a service that is created or changed. */
    void put(PlannedService service) {
        var after = service.after();
        if (!state.specs().contains(after.spec())) {
            changes.add(new Change.PutSpec(after.spec(), service.spec()));
        }
        changes.add(new Change.PutService(after));
        planned.add(service);
        services.put(shortName(after.name()), after.spec());
    }

    /** Adds an unchanged service. */
    void keep(Service live, PlanStep.Keep.Reason reason) {
        var running = state.spec(live);
        planned.add(new PlannedService(Optional.of(live), Optional.of(running), live, running));
        services.put(shortName(live.name()), live.spec());
        steps.add(new PlanStep.Keep(Subject.of(live), reason));
    }

    /** Returns a version higher than any version of the service that is still referenced. */
    SpecVersion nextVersion(Service live) {
        if (highestVersions.isEmpty()) {
            state.specs().keys().forEach(key -> highestVersions.put(key.service(), key.version()));
        }
        var maxVersion = highestVersions.getOrDefault(live.id(), live.version());
        for (var task : state.tasks().of(live.id())) {
            maxVersion = task.version().compareTo(maxVersion) > 0 ? task.version() : maxVersion;
        }
        var next = (maxVersion.compareTo(live.version()) > 0 ? maxVersion : live.version()).next();
        highestVersions.put(live.id(), next);
        return next;
    }

    /** Creates the record of a new service in the draft's stack, or of a new standalone service. */
    Service newService(SpecKey key, ServiceSpec wanted, Progress rollout) {
        return new Service(
                key.service(),
                owner,
                wanted.name(),
                key.version(),
                Optional.empty(),
                rollout,
                wanted.ports(),
                context.now(),
                context.now(),
                false);
    }

    SpecKey newKey() {
        return new SpecKey(new ServiceId(context.ids().next()), SpecVersion.FIRST);
    }

    void refuseNameInUse(Subject subject, Optional<StackId> owner) {
        refusals.add(new Refusal.NameTaken(subject, Owners.name(state, owner)));
    }
}
