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
 * Fills in what a service may say of its task: {@code {{.Node.Hostname}}}, {@code {{.Task.Slot}}},
 * {@code {{index .Service.Labels "key"}}}, {@code {{join "-" .Service.Name .Task.Slot}}}. Whatever it does not know is
 * refused: a template that is left as it stands would be a wrong value without a word.
 */
public final class TaskTemplate {
    private static final Pattern ACTION = Pattern.compile("\\{\\{.*?}}", Pattern.DOTALL);

    private final TaskAssignment task;
    private final NodeId node;
    private final Host host;
    private Optional<Value> data = Optional.empty();

    /** Tells of the machine, when a template asks. */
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
            return GoTemplate.parse(text, TaskPlaceholders.FUNCTIONS).applyStrictly(data, AgentLimits.TEMPLATE_WORK);
        } catch (TemplateException mistake) {
            var actions = ACTION.matcher(text).results().map(MatchResult::group).collect(Collectors.joining(" "));
            throw new RuntimeFailure(Kind.REFUSED, "cannot fill in the template " + actions + ": " + mistake.reason());
        }
    }

    /** The text of a config or secret, with functions of its own. */
    String render(String text, Map<String, TemplateFunction> more) throws RuntimeFailure {
        var functions = new LinkedHashMap<>(TaskPlaceholders.FUNCTIONS);
        functions.putAll(more);
        return GoTemplate.parse(text, functions).applyStrictly(data(), AgentLimits.TEMPLATE_WORK);
    }

    private Value data() throws RuntimeFailure {
        if (data.isEmpty()) {
            var machine = host.describe();
            data = Optional.of(TaskPlaceholders.data(
                    task.key(), task.slot(), task.spec(), node, machine.hostname(), machine.platform()));
        }
        return data.orElseThrow();
    }
}
