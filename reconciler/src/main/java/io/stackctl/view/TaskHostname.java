package io.stackctl.view;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Task;
import io.stackctl.identity.ComposeIdentity;
import io.stackctl.spec.EndpointMode;
import io.stackctl.spec.Healthcheck;
import io.stackctl.spec.Restart;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.template.GoTemplate;
import io.stackctl.template.TemplateException;
import java.util.Locale;
import java.util.Optional;

/** Computes the hostname of a task's container for use as a DNS name. */
final class TaskHostname {
    /** The longest hostname that Linux accepts. */
    private static final int MAX_LENGTH = 64;

    /**
     * The limit on a template's output and steps. It is far above what a hostname needs, but bounds the cost, because
     * managers expand the template whenever a task changes.
     */
    private static final long TEMPLATE_BUDGET = 16 << 10;

    private TaskHostname() {}

    /**
     * Returns the hostname in lower case. Returns empty if the engine chooses it, or if its template fails
     * to expand, in which case the agent rejects the task.
     */
    static Optional<String> of(ClusterState state, Task task, ServiceSpec spec) {
        return spec.container()
                .dns()
                .hostname()
                .or(() -> ComposeIdentity.stableHostname(spec, task.slot()))
                .filter(_ -> !isOneOff(spec))
                .flatMap(text -> text.contains("{{")
                        ? task.node()
                                .flatMap(state.nodes()::get)
                                .flatMap(node -> expandTemplate(text, task, spec, node))
                        : Optional.of(text))
                // Skip names that contain '/', which DnsZone uses for stack-scoped names.
                .filter(name -> !name.isEmpty()
                        && name.length() <= MAX_LENGTH
                        && DnsZone.stack(name).isEmpty())
                .map(name -> name.toLowerCase(Locale.ROOT));
    }

    /** Whether templates expand the same for tasks on that node in both states. */
    static boolean expandsIdentically(ClusterState before, ClusterState after, NodeId id) {
        var previous = before.nodes().get(id).map(Node::description);
        var current = after.nodes().get(id).map(Node::description);
        return previous.map(Node.Description::hostname).equals(current.map(Node.Description::hostname))
                && previous.map(Node.Description::platform).equals(current.map(Node.Description::platform));
    }

    /**
     * Whether the spec looks like a one-off task's, as created by {@link RunOnce#like}. Such a task copies a service's
     * hostname but gets no DNS record for it, so that it does not receive that service's connections.
     */
    private static boolean isOneOff(ServiceSpec spec) {
        return spec.restart().condition() == Restart.Condition.NONE
                && spec.endpointMode() == EndpointMode.DNSRR
                && spec.container().healthcheck().equals(Optional.of(Healthcheck.OFF))
                && spec.networks().stream()
                        .allMatch(attachment -> attachment.aliases().isEmpty());
    }

    private static Optional<String> expandTemplate(String template, Task task, ServiceSpec spec, Node node) {
        var data = TaskPlaceholders.data(
                task.key(),
                task.slot(),
                spec,
                node.id(),
                node.description().hostname(),
                node.description().platform());
        try {
            return Optional.of(
                    GoTemplate.parse(template, TaskPlaceholders.FUNCTIONS).applyStrictly(data, TEMPLATE_BUDGET));
        } catch (TemplateException _) {
            return Optional.empty();
        }
    }
}
