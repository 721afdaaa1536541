package io.stackctl.compose;

import io.stackctl.compose.model.ComposeFile;
import io.stackctl.compose.model.Dependency;
import io.stackctl.compose.model.Service;
import io.stackctl.diagnostic.Code;
import io.stackctl.diagnostic.Diagnostic;
import io.stackctl.diagnostic.Diagnostics;
import io.stackctl.spec.ServiceSpec.Dependencies.Condition;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Warns about dependencies that are ignored because they name an undefined service or form a cycle. These are not
 * errors, because Docker deploys such files. A misspelled name with a condition is an error: Docker refuses conditions,
 * and the service would start before its migration or database.
 */
final class DependencyCheck {
    private final ComposeFile file;
    private final Set<String> declaredServices;
    private final Diagnostics.Collector diagnostics;

    /** {@code declaredServices} includes those of inactive profiles. */
    DependencyCheck(ComposeFile file, Set<String> declaredServices, Diagnostics.Collector diagnostics) {
        this.declaredServices = declaredServices;
        this.file = file;
        this.diagnostics = diagnostics;
    }

    void check() {
        DependencyCycles cycles = DependencyCycles.of(file.services());
        for (Service service : file.services().values()) {
            for (Dependency dependency : service.dependsOn()) {
                String name = dependency.service().value();
                if (!file.services().containsKey(name)) {
                    reportUndefined(service, dependency);
                } else if (cycles.inSameCycle(service.name(), name)) {
                    warn(
                            dependency,
                            name.equals(service.name())
                                    ? "service `" + name + "` depends on itself"
                                    : "services `" + service.name() + "` and `" + name + "` depend on each other",
                            Optional.of("dependencies in a cycle are ignored; remove one to break the cycle"));
                }
            }
        }
    }

    private void reportUndefined(Service service, Dependency dependency) {
        String name = dependency.service().value();
        if (!dependency.required()) {
            return;
        }
        String message = "service `" + service.name() + "` depends on `" + name + "`, which the file does not define";
        var others = new TreeSet<>(file.services().keySet());
        others.remove(service.name());
        Optional<String> meant = diagnostics.didYouMean(name, others);
        if (meant.isPresent()
                && dependency.condition() != Condition.STARTED
                && !declaredServices.contains(name.replace('.', '-'))) {
            diagnostics.add(Diagnostic.at(dependency.service().span(), Code.UNDEFINED_REFERENCE, message)
                    .withLabel(meant)
                    .withHelp("if another file deploys that service, add `required: false`"));
        } else {
            warn(dependency, message, meant);
        }
    }

    private void warn(Dependency dependency, String message, Optional<String> label) {
        diagnostics.add(Diagnostic.at(dependency.service().span(), Code.IGNORED_DEPENDENCY, message)
                .withLabel(label.orElse("this dependency is ignored")));
    }
}
