package io.stackctl.node.agent.task;

import io.stackctl.cluster.NodeId;
import io.stackctl.node.docker.EngineDescription;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.RuntimeFailure.Kind;
import io.stackctl.node.limits.AgentLimits;
import io.stackctl.template.GoTemplate;
import io.stackctl.template.TemplateException;
import io.stackctl.template.TemplateFunction;
import io.stackctl.template.Value;
import io.stackctl.view.TaskAssignment;
import io.stackctl.view.TaskPlaceholders;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Expands task placeholders in a service spec: {@code {{.Node.Hostname}}}, {@code {{.Task.Slot}}}, {@code {{index
 * .Service.Labels "key"}}}, {@code {{join "-" .Service.Name .Task.Slot}}}. Unknown placeholders are rejected, because
 * leaving them unexpanded would silently produce a wrong value.
 */
public final class TaskTemplate {
    private static final Pattern ACTION = Pattern.compile("\\{\\{.*?}}", Pattern.DOTALL);

    private final TaskAssignment task;
    private final NodeId node;
    private final Host host;
    private Optional<Value> data = Optional.empty();

    /** Describes the host when a template needs it. */
    public interface Host {
        EngineDescription describe() throws RuntimeFailure;
    }

    public TaskTemplate(TaskAssignment task, NodeId node, Host host) {
        this.task = task;
        this.node = node;
        this.host = host;
    }

    String expand(String text) throws RuntimeFailure {
        if (!text.contains("{{")) {
            return text;
        }
        var data = data();
        try {
            return GoTemplate.parse(text, TaskPlaceholders.FUNCTIONS)
                    .applyStrictly(data, AgentLimits.MAX_TEMPLATE_WORK);
        } catch (TemplateException error) {
            // Every unclosed action would be scanned to the end of the text.
            var actions = ACTION.matcher(text)
                    .region(0, text.lastIndexOf("}}") + 2)
                    .results()
                    .map(MatchResult::group)
                    .collect(Collectors.joining(" "));
            throw new RuntimeFailure(Kind.REFUSED, "cannot expand template " + actions + ": " + error.reason());
        }
    }

    /** Renders a config or secret with additional template functions. */
    String render(String text, Map<String, TemplateFunction> extraFunctions) throws RuntimeFailure {
        var functions = new LinkedHashMap<>(TaskPlaceholders.FUNCTIONS);
        functions.putAll(extraFunctions);
        return GoTemplate.parse(text, functions).applyStrictly(data(), AgentLimits.MAX_TEMPLATE_WORK);
    }

    private Value data() throws RuntimeFailure {
        if (data.isEmpty()) {
            var description = host.describe();
            data = Optional.of(TaskPlaceholders.data(
                    task.key(), task.slot(), task.spec(), node, description.hostname(), description.platform()));
        }
        return data.orElseThrow();
    }
}
