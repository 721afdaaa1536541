package io.stackctl.plan;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.ConfigId;
import io.stackctl.cluster.Network;
import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.RevisionServices;
import io.stackctl.cluster.SecretId;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackId;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.StopCause;
import io.stackctl.cluster.reason.RevisionOrigin;
import io.stackctl.release.Release;
import io.stackctl.spec.Namespace;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A deploy that arrives as one API call per object, as {@code docker stack deploy} sends it. Each object belongs to the
 * stack that its label names, and all calls until the stack has settled form one revision.
 */
public final class StepwiseDeploy {
    /** The history message of such a revision. */
    public static final String MESSAGE = "docker stack deploy";

    /** The period within which all calls of one deploy are expected. */
    private static final Duration CALL_WINDOW = Duration.ofMinutes(1);

    private enum Call {
        CREATE_OR_UPDATE,
        REMOVE
    }

    private final ClusterState before;
    private final List<Change> changes;
    private final Stack stack;
    private final PlanContext context;
    private ClusterState after;

    private StepwiseDeploy(ClusterState before, List<Change> changes, Stack stack, PlanContext context) {
        this.before = before;
        this.changes = new ArrayList<>(changes);
        this.stack = stack;
        this.context = context;
        this.after = before.with(changes);
    }

    /** Extends the changes of a call that creates or updates an object with the resulting changes to its stack. */
    public static List<Change> joined(ClusterState before, List<Change> changes, String name, PlanContext context) {
        // A call that stores only a spec, and not its service, has only rewritten the same spec in a different form.
        if (changes.stream().allMatch(Change.PutSpec.class::isInstance)) {
            return changes;
        }
        Stack stack = Owners.stack(before, name)
                .orElseGet(() -> new Stack(new StackId(context.ids().next()), name, List.of(), false));
        var deploy = new StepwiseDeploy(before, changes, stack, context);
        deploy.changes.addAll(StoppedServices.deferStepwiseStarts(before, deploy.after, stack.id()));
        deploy.adopt();
        deploy.recordRevision(Call.CREATE_OR_UPDATE);
        return deploy.changes;
    }

    /**
     * Extends the changes of a call that removes a service. Removing the last service removes the stack, because
     * Docker's API has no call for that. A stack that was deployed with {@code stackctl deploy} keeps its revision, and
     * the removal counts as drift.
     */
    public static List<Change> removed(ClusterState before, List<Change> changes, String name, PlanContext context) {
        Optional<Stack> stack = Owners.stack(before, name);
        if (changes.isEmpty() || stack.isEmpty()) {
            return changes;
        }
        var deploy = new StepwiseDeploy(before, changes, stack.get(), context);
        if (deploy.hasNoListedService()
                && StackRemoval.plan(deploy.after, name, context.now())
                        instanceof StackRemoval.Outcome.Removing(var _, var stackRemoval)) {
            deploy.changes.addAll(stackRemoval);
        } else if (stack.get().current().filter(StepwiseDeploy::isStepwise).isPresent()) {
            deploy.recordRevision(Call.REMOVE);
        }
        return deploy.changes;
    }

    /**
     * Whether Docker's CLI would see no remaining service in the stack. It finds services by the stack label, which
     * pre-deploy jobs stored by an earlier stackctl version lack.
     */
    private boolean hasNoListedService() {
        return Owners.members(after, stack)
                .allMatch(service -> service.preDeploy()
                        && !hasStackLabel(after.spec(service).labels()));
    }

    private static boolean isStepwise(StackRevision revision) {
        return revision.origin() instanceof RevisionOrigin.DockerApi;
    }

    /** Adopts every object that has the stack's label and no owner. */
    private void adopt() {
        for (var network : after.networks()) {
            if (network.stack().isEmpty()
                    && !network.removing()
                    && hasStackLabel(network.spec().labels())) {
                changes.add(new Change.PutNetwork(network.ownedBy(stack.id())));
            }
        }
        for (var secret : after.secrets()) {
            if (secret.stack().isEmpty() && hasStackLabel(secret.labels())) {
                changes.add(new Change.PutSecret(secret.ownedBy(stack.id())));
            }
        }
        for (var config : after.configs()) {
            if (config.stack().isEmpty() && hasStackLabel(config.labels())) {
                changes.add(new Change.PutConfig(config.ownedBy(stack.id())));
            }
        }
        for (var service : after.services()) {
            if (service.stack().isEmpty()
                    && !service.removing()
                    && hasStackLabel(after.spec(service).labels())
                    && !Owners.isRunOf(after, service, stack)) {
                changes.add(new Change.PutService(service.ownedBy(stack.id())));
            }
        }
        after = before.with(changes);
    }

    private boolean hasStackLabel(SortedMap<String, String> labels) {
        return stack.name().equals(labels.get(Namespace.LABEL));
    }

    /** Records the call in the stack's current revision if it is part of the same deploy, and otherwise in a new one. */
    private void recordRevision(Call call) {
        Optional<StackRevision> current = stack.current();
        if (current.isEmpty() || !joins(current.get())) {
            long number = current.map(StackRevision::number).orElse(0L) + 1;
            changes.add(new Change.PutStack(
                    Revisions.withRestoring(before, stack, rollingRevision(call, number, context.now()))));
            return;
        }
        StackRevision joined =
                rollingRevision(call, current.get().number(), current.get().at());
        // A removal starts no rollout, so a settled revision stays settled. If it were marked as rolling again, an
        // abort would undo later manual updates.
        if (call == Call.REMOVE && current.get().result() == StackRevision.Result.SETTLED) {
            joined = joined.with(StackRevision.Result.SETTLED);
        }
        changes.add(new Change.PutStack(Revisions.replaceCurrent(stack, joined)));
    }

    /** Whether this call is part of the deploy that created the current revision. */
    private boolean joins(StackRevision current) {
        if (!isStepwise(current)) {
            return false;
        }
        // Networks, secrets and configs arrive first, so a revision without services is incomplete.
        if (current.result() == StackRevision.Result.ROLLING
                || current.services().isEmpty()) {
            return true;
        }
        // A stack may also settle between two calls of one deploy.
        boolean recent = !context.now().isAfter(current.at().plus(CALL_WINDOW));
        if (current.result() != StackRevision.Result.SETTLED || !recent) {
            return false;
        }
        Set<String> alreadyChanged = servicesChangedBy(current);
        Set<String> changedNow = servicesChangedByCall();
        if (changedNow.isEmpty()) {
            // A network, secret or config that follows a changed service begins the next deploy.
            return alreadyChanged.isEmpty();
        }
        // One deploy changes each service only once.
        return Collections.disjoint(alreadyChanged, changedNow);
    }

    private Set<String> servicesChangedBy(StackRevision current) {
        List<StackRevision> revisions = stack.revisions();
        if (revisions.size() < 2) {
            return current.services().keySet();
        }
        StackRevision previous = revisions.get(revisions.size() - 2);
        var changed = new TreeSet<String>();
        current.services().forEach((name, spec) -> {
            if (!spec.equals(previous.services().get(name))) {
                changed.add(name);
            }
        });
        return changed;
    }

    /** Includes a service that the call removes. */
    private Set<String> servicesChangedByCall() {
        var changed = new TreeSet<String>();
        for (Change change : changes) {
            if (change instanceof Change.PutService(Service service)
                    && !(service.stopCause() instanceof StopCause.AwaitsDeploy)) {
                changed.add(shortName(service));
            }
        }
        return changed;
    }

    /** A revision with the objects of the current revision and of this call, as far as they still exist. */
    private StackRevision rollingRevision(Call call, long number, Instant at) {
        var services = new TreeSet<ServiceId>();
        var networks = new TreeSet<NetworkId>();
        var secrets = new TreeSet<SecretId>();
        var configs = new TreeSet<ConfigId>();
        stack.current().ifPresent(revision -> {
            revision.services().values().forEach(key -> services.add(key.service()));
            networks.addAll(revision.networks());
            secrets.addAll(revision.secrets());
            configs.addAll(revision.configs());
        });
        for (Change change : changes) {
            if (change instanceof Change.PutService(var service)) {
                services.add(service.id());
            } else if (change instanceof Change.PutNetwork(var network)) {
                networks.add(network.id());
            } else if (change instanceof Change.PutSecret(var secret)) {
                secrets.add(secret.id());
            } else if (change instanceof Change.PutConfig(var config)) {
                configs.add(config.id());
            }
        }
        return new StackRevision(
                number,
                at,
                context.author(),
                MESSAGE,
                Optional.empty(),
                Optional.empty(),
                RevisionServices.of(specsToRecord(call, services)),
                ownedNetworks().filter(networks::contains).toList(),
                secrets.stream().filter(after.secrets()::contains).toList(),
                configs.stream().filter(after.configs()::contains).toList(),
                StackRevision.Result.ROLLING,
                Optional.empty(),
                Optional.empty(),
                "",
                Optional.empty(),
                new RevisionOrigin.DockerApi(),
                stack.current().map(StackRevision::inputs).orElseGet(TreeMap::new),
                List.of());
    }

    private SortedMap<String, SpecKey> specsToRecord(Call call, Set<ServiceId> services) {
        var specs = new TreeMap<String, SpecKey>();
        for (Service service : Owners.services(after, stack.id()).toList()) {
            if (!services.contains(service.id()) || service.preDeploy()) {
                continue;
            }
            // A removal keeps the recorded specs, so that manual changes to the other services remain drift.
            SpecKey spec = call == Call.REMOVE ? recordedSpec(service) : service.spec();
            specs.put(shortName(service), spec);
        }
        return specs;
    }

    private SpecKey recordedSpec(Service service) {
        return Release.key(stack.current().orElseThrow(), service.id()).orElse(service.spec());
    }

    private Stream<NetworkId> ownedNetworks() {
        return Owners.networks(after)
                .filter(network -> network.stack().equals(Optional.of(stack.id())))
                .map(Network::id);
    }

    private String shortName(Service service) {
        return Owners.shortName(stack.name(), service.name());
    }
}
