package io.stackctl.plan.rules;

import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.TaskId;
import io.stackctl.cluster.TaskKey;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.NewService;
import io.stackctl.spec.Platform;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.template.GoTemplate;
import io.stackctl.template.TemplateException;
import io.stackctl.template.Value;
import io.stackctl.view.TaskPlaceholders;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the templates that no node can expand: those that do not parse, or always read an unknown placeholder. */
public final class TemplateRules {
    private static final String REMEDY = "fix the template, or write {{\"{{\"}} for literal braces";

    private static final String UNQUOTED_REASON = "invalid template syntax or unknown placeholder";

    private record Field(List<String> path, String name, String text) {}

    private TemplateRules() {}

    /** Checks every field that nodes expand. */
    public static List<SpecProblem> check(ServiceSpec spec) {
        var templates = fields(spec).stream()
                .filter(field -> field.text().contains("{{"))
                .toList();
        if (templates.isEmpty()) {
            return List.of();
        }
        var data = placeholders(spec);
        var problems = new ArrayList<SpecProblem>();
        for (var field : templates) {
            try {
                GoTemplate.parse(field.text(), TaskPlaceholders.FUNCTIONS).requireFields(data);
            } catch (TemplateException _) {
                // The value may be a password that happens to contain braces.
                var message = "the template in " + field.name() + " cannot be expanded: " + UNQUOTED_REASON;
                problems.add(new SpecProblem(field.path(), message, REMEDY));
            }
        }
        return List.copyOf(problems);
    }

    /** Returns why a templated secret or config is invalid, to follow its name. Nothing of a secret is quoted. */
    public static Optional<String> checkContent(String text, boolean secret) {
        return GoTemplate.mistakeInFile(text, placeholders(NewService.of("service", "image")))
                .map(error -> "is not a valid template: line " + error.line() + ": "
                        + (secret ? UNQUOTED_REASON : error.reason()));
    }

    private static Value placeholders(ServiceSpec spec) {
        var task = new TaskKey(new ServiceId("service"), new TaskId("task"));
        return TaskPlaceholders.data(
                task, new Slot.Replica(1), spec, new NodeId("node"), "node", new Platform("os", "arch"));
    }

    private static List<Field> fields(ServiceSpec spec) {
        var fields = new ArrayList<Field>();
        var container = spec.container();
        container.dns().hostname().ifPresent(text -> fields.add(new Field(List.of("hostname"), "the hostname", text)));
        for (var variable : container.command().environment()) {
            int separator = variable.indexOf('=');
            var name = separator < 0 ? variable : variable.substring(0, separator);
            fields.add(new Field(
                    List.of("environment", name), "environment variable " + name, variable.substring(separator + 1)));
        }
        for (var mount : container.mounts()) {
            var name = "the mount at " + mount.target();
            Stream.concat(Stream.of(mount.target()), sourceTexts(mount))
                    .forEach(text -> fields.add(new Field(List.of("volumes"), name, text)));
        }
        return fields;
    }

    private static Stream<String> sourceTexts(MountSpec mount) {
        return switch (mount) {
            case MountSpec.Bind bind -> Stream.of(bind.source());
            case MountSpec.NamedPipe pipe -> Stream.of(pipe.source());
            case MountSpec.Tmpfs _ -> Stream.empty();
            case MountSpec.Volume volume ->
                Stream.concat(
                        Stream.concat(volume.name().stream(), volume.labels().values().stream()),
                        volume.driver().stream().flatMap(driver -> driver.options().values().stream()));
        };
    }
}
