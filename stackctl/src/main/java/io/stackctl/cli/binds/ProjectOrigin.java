package io.stackctl.cli.binds;

import io.stackctl.compose.model.ComposeFile;
import io.stackctl.compose.model.FileObject;
import io.stackctl.compose.model.FileUse;
import io.stackctl.compose.model.Service;
import io.stackctl.spec.Restart;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StackSpec;
import io.stackctl.spec.project.ProjectLabels;
import io.stackctl.spec.project.ProjectLifecycle;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Labels a project's services with where they come from, how their file sets restarts, and which of their secrets and configs are executable there. */
public final class ProjectOrigin {
    private ProjectOrigin() {}

    public static StackSpec label(StackSpec stack, ComposeFile file, Path directory) {
        String origin = WorkTree.origin(BindClassifier.realPath(directory));
        return stack.withServices(stack.services().stream()
                .map(spec -> {
                    var labels = new TreeMap<>(spec.labels());
                    labels.put(ProjectLabels.ORIGIN, origin);
                    if (spec.restart().condition() == Restart.Condition.NONE) {
                        labels.putIfAbsent(ProjectLabels.RESTART_KEY, ProjectLabels.RESTART_STATED);
                    }
                    Service service = file.services()
                            .get(spec.name().substring(stack.name().length() + 1));
                    if (service != null) {
                        markExecutables(service.secrets(), file.secrets(), labels);
                        markExecutables(service.configs(), file.configs(), labels);
                    }
                    ServiceSpec labeled = spec.withLabels(labels);
                    return service != null && statesRestartPolicy(service)
                            ? ProjectLifecycle.withExplicitRestartPolicy(labeled)
                            : labeled;
                })
                .toList());
    }

    /** An export spells out the policy of {@code restart} too, and already has the labels that tell them apart. */
    private static boolean statesRestartPolicy(Service service) {
        return service.deploy().restartPolicy().isPresent()
                && !service.deploy().labels().containsKey(ProjectLifecycle.LABEL);
    }

    private static void markExecutables(
            List<FileUse> uses, Map<String, FileObject> objects, Map<String, String> labels) {
        for (FileUse use : uses) {
            Optional.ofNullable(objects.get(use.source().value()))
                    .flatMap(FileObject::file)
                    .filter(source -> use.mode().isEmpty() && LocalAccess.isExecutable(Path.of(source.value())))
                    .ifPresent(_ -> labels.put(
                            ProjectLabels.OfTarget.EXECUTABLE.key(
                                    use.target().orElse(use.source()).value()),
                            "true"));
        }
    }
}
