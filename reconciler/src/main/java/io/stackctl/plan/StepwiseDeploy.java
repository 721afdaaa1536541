package io.stackctl.plan;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.ConfigId;
import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.SecretId;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackId;
import io.stackctl.cluster.StackRevision;
import io.stackctl.release.Release;
import io.stackctl.spec.Namespace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A deploy that arrives as one API call per object, as {@code docker stack deploy} sends it. Each object belongs to the
 * stack that its label names, and all calls until the stack has settled form one revision.
 */
public final class StepwiseDeploy {
    /** The history message of such a revision. Further calls join an unsettled revision with this message. */
    public static final String MESSAGE = "docker stack deploy";

    /** The period within which all calls of one deploy are expected. */
    private static final Duration CALL_WINDOW = Duration.ofMinutes(1);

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
        var stack = Owners.stack(before, name)
                .orElseGet(() -> new Stack(new StackId(context.ids().next()), name, List.of(), false));
        var deploy = new StepwiseDeploy(before, changes, stack, context);
        deploy.adopt();
        deploy.recordRevision(false);
        return deploy.changes;
    }

    /**
     * Extends the changes of a call that removes a service. Removing the last service removes the stack, because
     * Docker's API has no call for that. A stack that was deployed with {@code stackctl deploy} keeps its revision, and
     * the removal counts as drift.
     */
    public static List<Change> removed(ClusterState before, List<Change> changes, String name, PlanContext context) {
        var stack = Owners.stack(before, name);
        if (changes.isEmpty() || stack.isEmpty()) {
            return changes;
        }
        var deploy = new StepwiseDeploy(before, changes, stack.get(), context);
        if (deploy.hasNoListedService()
                && StackRemoval.plan(deploy.after, name, context.now())
                        instanceof StackRemoval.Outcome.Removing(var _, var stackRemoval)) {
            deploy.changes.addAll(stackRemoval);
        } else if (stack.get().current().filter(StepwiseDeploy::isStepwise).isPresent()) {
            deploy.recordRevision(true);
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
        return revision.message().equals(MESSAGE);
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

    /**
     * Records the stack's remaining objects and those of this call as a revision.
     *
     * @param removal whether the call removes a service; manual changes to the other services then remain drift
     */
    private void recordRevision(boolean removal) {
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
        for (var change : changes) {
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
        var owner = Optional.of(stack.id());
        var running = new TreeMap<String, SpecKey>();
        Owners.services(after, stack.id())
                .filter(service -> services.contains(service.id()) && !service.preDeploy())
                .forEach(service -> running.put(
                        shortName(service),
                        stack.current()
                                .filter(_ -> removal)
                                .flatMap(revision -> Release.key(revision, service.id()))
                                .orElse(service.spec())));
        var next = revision(
                running,
                Owners.networks(after)
                        .filter(network -> network.stack().equals(owner) && networks.contains(network.id()))
                        .map(network -> network.id())
                        .toList(),
                secrets.stream().filter(after.secrets()::contains).toList(),
                configs.stream().filter(after.configs()::contains).toList());
        // A removal starts no rollout, so a settled revision stays settled. If it were marked as rolling again, an
        // abort would undo later manual updates.
        boolean settled = removal
                && openRevision()
                        .filter(joined -> joined.result() == StackRevision.Result.SETTLED)
                        .isPresent();
        changes.add(new Change.PutStack(withRevision(settled ? next.with(StackRevision.Result.SETTLED) : next)));
    }

    private String shortName(Service service) {
        return Owners.shortName(stack.name(), service.name());
    }

    private StackRevision revision(
            SortedMap<String, SpecKey> services,
            List<NetworkId> networks,
            List<SecretId> secrets,
            List<ConfigId> configs) {
        var joined = openRevision();
        return new StackRevision(
                joined.map(StackRevision::number)
                        .orElseGet(
                                () -> stack.current().map(StackRevision::number).orElse(0L) + 1),
                joined.map(StackRevision::at).orElse(context.now()),
                context.author(),
                MESSAGE,
                Optional.empty(),
                Optional.empty(),
                services,
                networks,
                secrets,
                configs,
                StackRevision.Result.ROLLING,
                Optional.empty());
    }

    /**
     * Returns the existing revision that this call becomes part of, if any. Networks, secrets and configs arrive first,
     * so a revision without services is still open.
     */
    private Optional<StackRevision> openRevision() {
        return stack.current()
                .filter(StepwiseDeploy::isStepwise)
                .filter(revision -> revision.result() == StackRevision.Result.ROLLING
                        || revision.services().isEmpty()
                        || belongsToSameDeploy(revision));
    }

    /**
     * Whether this call belongs to the deploy that created the settled revision. A stack may settle between two calls
     * of one deploy. A call within {@link #CALL_WINDOW} for a service that the revision has not changed yet belongs to
     * the same deploy.
     */
    private boolean belongsToSameDeploy(StackRevision revision) {
        if (revision.result() != StackRevision.Result.SETTLED
                || revision.at().plus(CALL_WINDOW).isBefore(context.now())) {
            return false;
        }
        var revisions = stack.revisions();
        var earlier = revisions.size() < 2
                ? new TreeMap<String, SpecKey>()
                : revisions.get(revisions.size() - 2).services();
        var changed = new TreeSet<String>();
        revision.services().forEach((name, spec) -> {
            if (!spec.equals(earlier.get(name))) {
                changed.add(name);
            }
        });
        var inThisCall = new TreeSet<String>();
        for (var change : changes) {
            if (change instanceof Change.PutService(var service)) {
                inThisCall.add(shortName(service));
            }
        }
        return inThisCall.isEmpty() ? changed.isEmpty() : inThisCall.stream().noneMatch(changed::contains);
    }

    private Stack withRevision(StackRevision revision) {
        if (openRevision().isPresent()) {
            var revisions = new ArrayList<>(stack.revisions());
            revisions.set(revisions.size() - 1, revision);
            return stack.withRevisions(revisions);
        }
        return Restoration.revised(stack, revision);
    }
}
