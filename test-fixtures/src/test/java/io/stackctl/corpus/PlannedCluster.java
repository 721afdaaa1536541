package io.stackctl.corpus;

import io.stackctl.cluster.Bytes;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.ConfigId;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.SecretId;
import io.stackctl.cluster.StoredConfig;
import io.stackctl.cluster.StoredSecret;
import io.stackctl.fixtures.NodeBuilder;
import io.stackctl.node.store.LogFormat;
import io.stackctl.plan.Contents;
import io.stackctl.plan.DeployOptions;
import io.stackctl.plan.NetworkPlans;
import io.stackctl.plan.ObjectKind;
import io.stackctl.plan.PlanContext;
import io.stackctl.plan.Planned;
import io.stackctl.plan.StackPlan;
import io.stackctl.plan.StackPlanner;
import io.stackctl.rehearsal.Rehearsal;
import io.stackctl.spec.ConfigSpec;
import io.stackctl.spec.Constraint;
import io.stackctl.spec.ContentVersion;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.NetworkSpec;
import io.stackctl.spec.SecretSpec;
import io.stackctl.spec.StackSpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A manager and two workers, prepared for one stack: its external objects exist, and the first worker has the labels
 * that its constraints ask for. Every task starts and works.
 */
final class PlannedCluster {
    private static final String NODE_LABEL = "node.labels.";
    private static final long MEMORY = 64L << 30;
    private static final ContentVersion VERSION = new ContentVersion("1");
    private static final Bytes CONTENT = Bytes.of(new byte[] {1});

    private ClusterState state = ClusterState.EMPTY.with(
            new Change.PutSettings(ClusterState.EMPTY.settings().withFormat(LogFormat.HIGHEST)));
    private int lastId;

    PlannedCluster(StackSpec stack) {
        addNode("manager", Node.Role.MANAGER, Map.of());
        addNode("worker1", Node.Role.WORKER, requiredLabels(stack));
        addNode("worker2", Node.Role.WORKER, Map.of());
        stack.externalNetworks().forEach(this::addNetwork);
        for (String name : stack.externalSecrets()) {
            state = state.with(new Change.PutSecret(new StoredSecret(
                    new SecretId(nextId()),
                    Optional.empty(),
                    name,
                    VERSION,
                    Immutable.emptyMap(),
                    CONTENT,
                    state.at())));
        }
        for (String name : stack.externalConfigs()) {
            state = state.with(new Change.PutConfig(new StoredConfig(
                    new ConfigId(nextId()),
                    Optional.empty(),
                    name,
                    VERSION,
                    Immutable.emptyMap(),
                    CONTENT,
                    state.at())));
        }
    }

    /** Plans a deploy. Like the manager, it first gives each secret and config a version; their content never changes. */
    Planned plan(StackSpec stack, DeployOptions options) {
        var contents = new TreeMap<Contents.Key, Bytes>();
        var secrets = new ArrayList<SecretSpec>();
        for (var secret : stack.secrets()) {
            var version = secret.version().orElse(VERSION);
            secrets.add(new SecretSpec(secret.name(), secret.labels(), Optional.of(version), secret.templating()));
            contents.put(new Contents.Key(ObjectKind.SECRET, secret.name(), version), CONTENT);
        }
        var configs = new ArrayList<ConfigSpec>();
        for (var config : stack.configs()) {
            var version = config.version().orElse(VERSION);
            configs.add(new ConfigSpec(config.name(), config.labels(), Optional.of(version), config.templating()));
            contents.put(new Contents.Key(ObjectKind.CONFIG, config.name(), version), CONTENT);
        }
        var versioned = new StackSpec(
                stack.name(),
                stack.services(),
                stack.networks(),
                secrets,
                configs,
                stack.externalNetworks(),
                stack.externalSecrets(),
                stack.externalConfigs());
        return StackPlanner.deploy(state, versioned, options, new Contents(contents), context());
    }

    /** Applies the plan, and runs the reconciler until the stack is at rest. */
    void apply(StackPlan plan) {
        state = Rehearsal.run(state, plan, Rehearsal.WORK_LIMIT, _ -> {}).state();
    }

    boolean hasLocatedVolumes() {
        return state.volumes().values().anyMatch(volume -> !volume.nodes().isEmpty());
    }

    private static Map<String, String> requiredLabels(StackSpec stack) {
        var labels = new TreeMap<String, String>();
        stack.services().stream()
                .flatMap(service -> service.placement().constraints().stream())
                .filter(rule -> rule.operator() == Constraint.Operator.EQUAL
                        && rule.key().startsWith(NODE_LABEL))
                .forEach(rule -> labels.put(rule.key().substring(NODE_LABEL.length()), rule.value()));
        return labels;
    }

    private void addNode(String name, Node.Role role, Map<String, String> labels) {
        var node = NodeBuilder.withLogFormat(NodeBuilder.node(name, MEMORY, Instant.EPOCH), LogFormat.HIGHEST);
        state = state.with(new Change.PutNode(node.with(role, Instant.EPOCH).with(labels, Instant.EPOCH)));
    }

    /** A predefined network, such as {@code host}, is refused, and is not needed. */
    private void addNetwork(String name) {
        var spec = new NetworkSpec(name, "overlay", Immutable.emptyMap(), false, true, Immutable.emptyMap(), List.of());
        if (NetworkPlans.create(state, spec, context()) instanceof NetworkPlans.Outcome.Accepted accepted) {
            state = state.with(accepted.changes());
        }
    }

    private PlanContext context() {
        return new PlanContext(state.at(), this::nextId, "", "", Optional.empty());
    }

    private String nextId() {
        lastId++;
        return "id" + lastId;
    }
}
