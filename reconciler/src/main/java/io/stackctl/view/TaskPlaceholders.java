package io.stackctl.view;

import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.TaskId;
import io.stackctl.cluster.TaskKey;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Platform;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.template.TemplateException;
import io.stackctl.template.TemplateFunction;
import io.stackctl.template.Value;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SortedMap;

/**
 * What templates in a service spec can refer to. Agents expand the templates to create the container, and managers
 * expand the hostname template to get the task's DNS name.
 */
public final class TaskPlaceholders {
    /** The functions that such templates have besides Go's own. */
    public static final SortedMap<String, TemplateFunction> FUNCTIONS =
            Immutable.sorted(Collections.<String, TemplateFunction>singletonMap("join", TaskPlaceholders::join));

    private static final int MAX_JOINED_LENGTH = 16 << 20;

    private TaskPlaceholders() {}

    /** {@code <service>.<slot>.<task>}, with the node ID as the slot of a global service, as in swarm mode. */
    public static String containerName(String service, Slot slot, TaskId task) {
        return service + "." + slot.suffix() + "." + task.value();
    }

    /** The value of {@code .} for one task; {@code hostname} and {@code platform} are those of its node. */
    public static Value data(
            TaskKey task, Slot slot, ServiceSpec spec, NodeId node, String hostname, Platform platform) {
        var data = new LinkedHashMap<String, Value>();
        var nodeFields = new LinkedHashMap<String, Value>();
        var platformFields = new LinkedHashMap<String, Value>();
        platformFields.put("Architecture", Value.of(platform.architecture()));
        platformFields.put("OS", Value.of(platform.os()));
        nodeFields.put("Hostname", Value.of(hostname));
        nodeFields.put("ID", Value.of(node.value()));
        nodeFields.put("Platform", new Value.Struct(platformFields));
        data.put("Node", new Value.Struct(nodeFields));

        var serviceFields = new LinkedHashMap<String, Value>();
        serviceFields.put("ID", Value.of(task.service().value()));
        serviceFields.put("Labels", Value.of(spec.labels()));
        serviceFields.put("Name", Value.of(spec.name()));
        data.put("Service", new Value.Struct(serviceFields));

        var taskFields = new LinkedHashMap<String, Value>();
        taskFields.put("ID", Value.of(task.task().value()));
        taskFields.put("Name", Value.of(containerName(spec.name(), slot, task.task())));
        taskFields.put("Slot", Value.of(slot.suffix()));
        data.put("Task", new Value.Struct(taskFields));
        return new Value.Struct(data);
    }

    /** Unlike the {@code join} of {@code --format}, this takes the separator first, followed by strings. */
    private static Value join(List<Value> arguments) {
        if (arguments.isEmpty()) {
            throw TemplateException.executing("join needs a separator");
        }
        var texts = arguments.stream().map(Value::text).toList();
        // Check the size in advance, because the template's execution budget is charged only after the result has been
        // built.
        if ((long) texts.getFirst().length() * (texts.size() - 2) > MAX_JOINED_LENGTH) {
            throw TemplateException.executing("the result of join is too long");
        }
        return Value.of(String.join(texts.getFirst(), texts.subList(1, texts.size())));
    }
}
