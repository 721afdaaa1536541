package io.stackctl.node.agent.task;

import io.stackctl.cluster.Bytes;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.RuntimeFailure.Kind;
import io.stackctl.node.docker.mount.SecretFiles;
import io.stackctl.node.limits.AgentLimits;
import io.stackctl.spec.ContentVersion;
import io.stackctl.spec.archive.ArchiveConfigs;
import io.stackctl.template.TemplateException;
import io.stackctl.template.TemplateFunction;
import io.stackctl.template.Value;
import io.stackctl.view.AssignedFile;
import io.stackctl.view.AssignedFile.ContentKey;
import io.stackctl.view.TaskAssignment;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Produces the contents of a task's secret and config files, and renders those that are templates. A template can read
 * the task's environment, and the task's other secrets and configs by their target paths. The result is stored only in
 * the task's in-memory file.
 */
final class TaskFiles {
    private final TaskAssignment task;
    private final TaskTemplate template;
    private final Function<ContentKey, Optional<Bytes>> contents;

    TaskFiles(TaskAssignment task, TaskTemplate template, Function<ContentKey, Optional<Bytes>> contents) {
        this.task = task;
        this.template = template;
        this.contents = contents;
    }

    /** Returns the file's data, or empty until all secrets and configs that it needs have arrived. */
    Optional<Bytes> content(AssignedFile file) throws RuntimeFailure {
        var driver = file.reference().version().flatMap(ContentVersion::templating);
        var stored = contents.apply(file.content());
        if (driver.isEmpty() || stored.isEmpty() || ArchiveConfigs.isArchive(file.reference())) {
            return stored;
        }
        if (!driver.get().equals(ContentVersion.GOLANG)) {
            throw refused(file, "unrecognized template type " + driver.get());
        }
        if (task.files().stream()
                .anyMatch(other -> contents.apply(other.content()).isEmpty())) {
            return Optional.empty();
        }
        return Optional.of(render(file, stored.get()));
    }

    private Bytes render(AssignedFile file, Bytes stored) throws RuntimeFailure {
        var environment = environment();
        Map<String, TemplateFunction> functions = Map.of(
                "secret", arguments -> include(AssignedFile.Kind.SECRET, arguments),
                "config", arguments -> include(AssignedFile.Kind.CONFIG, arguments),
                "env", arguments -> Value.of(environment.getOrDefault(name(arguments), "")));
        try {
            var bytes = template.render(text(stored), functions).getBytes(StandardCharsets.UTF_8);
            if (bytes.length > AgentLimits.MAX_RENDERED_BYTES) {
                throw refused(file, "the result is larger than " + AgentLimits.MAX_RENDERED_BYTES + " bytes");
            }
            return Bytes.of(bytes);
        } catch (TemplateException error) {
            boolean secret = file.content().kind() == AssignedFile.Kind.SECRET;
            var reason = secret ? error.reasonOfSecret() : error.reason();
            throw refused(file, "line " + error.line() + ": " + reason);
        }
    }

    private Value include(AssignedFile.Kind kind, List<Value> arguments) {
        var target = name(arguments);
        var kindName = kind == AssignedFile.Kind.SECRET ? "secret" : "config";
        var found = task.files().stream()
                .filter(file -> file.content().kind() == kind)
                .filter(file -> file.reference().target().equals(target)
                        || SecretFiles.target(file).equals(target))
                .findFirst()
                .orElseThrow(() -> TemplateException.executing(
                        "the service has no " + kindName + " with the target \"" + target + "\""));
        return Value.of(text(contents.apply(found.content()).orElseThrow()));
    }

    /** Returns the service's environment variables with placeholders expanded. */
    private Map<String, String> environment() throws RuntimeFailure {
        var environment = new TreeMap<String, String>();
        for (var variable : task.spec().container().command().environment()) {
            int separator = variable.indexOf('=');
            if (separator > 0) {
                environment.putIfAbsent(
                        variable.substring(0, separator), template.expand(variable.substring(separator + 1)));
            }
        }
        return environment;
    }

    private static String name(List<Value> arguments) {
        if (arguments.size() == 1 && arguments.getFirst() instanceof Value.Text(var name)) {
            return name;
        }
        throw TemplateException.executing("secret, config and env each take exactly one string argument");
    }

    private static String text(Bytes content) {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(content.toArray()))
                    .toString();
        } catch (CharacterCodingException _) {
            throw TemplateException.executing(
                    "templates and the secrets and configs that they include must be UTF-8 text");
        }
    }

    private static RuntimeFailure refused(AssignedFile file, String reason) {
        var kind = file.content().kind() == AssignedFile.Kind.SECRET ? "secret " : "config ";
        return new RuntimeFailure(
                Kind.REFUSED, "cannot render " + kind + file.reference().name() + ": " + reason);
    }
}
