package io.stackctl.compose;

import io.stackctl.compose.model.ComposeFile;
import io.stackctl.compose.model.Dependency;
import io.stackctl.compose.model.Service;
import io.stackctl.diagnostic.Code;
import io.stackctl.diagnostic.Diagnostic;
import io.stackctl.diagnostic.Diagnostics;
import java.util.Optional;

/**
 * Warns about dependencies that are ignored because they name an undefined service or form a cycle. These are not
 * errors, because Docker deploys such files.
 */
final class DependencyCheck {
    private final ComposeFile file;
    private final Diagnostics.Collector diagnostics;

    DependencyCheck(ComposeFile file, Diagnostics.Collector diagnostics) {
        this.file = file;
        this.diagnostics = diagnostics;
    }

    void check() {
        DependencyCycles cycles = DependencyCycles.of(file.services());
        for (Service service : file.services().values()) {
            for (Dependency dependency : service.dependsOn()) {
                String name = dependency.service().value();
                if (!file.services().containsKey(name)) {
                    warnUndefined(service, dependency);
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

    private void warnUndefined(Service service, Dependency dependency) {
        String name = dependency.service().value();
        if (dependency.required()) {
            warn(
                    dependency,
                    "service `" + service.name() + "` depends on `" + name + "`, which the file does not define",
                    diagnostics.didYouMean(name, file.services().keySet()));
        }
    }

    private void warn(Dependency dependency, String message, Optional<String> label) {
        diagnostics.add(Diagnostic.at(dependency.service().span(), Code.IGNORED_DEPENDENCY, message)
                .withLabel(label.orElse("this dependency is ignored")));
    }
}
