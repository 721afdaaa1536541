package io.stackctl.convert;

import io.stackctl.compose.model.ComposeFile;
import io.stackctl.diagnostic.Code;
import io.stackctl.diagnostic.Diagnostic;
import io.stackctl.diagnostic.Diagnostics;
import io.stackctl.spec.SpecLimits;
import io.stackctl.spec.StackSpec;
import io.stackctl.yaml.Yaml;
import io.stackctl.yaml.YamlPath;
import java.util.Optional;

/** Reports counts that exceed the manager's limits, at their position in the file. */
final class LimitCheck {
    private LimitCheck() {}

    static void check(StackSpec stack, ComposeFile file, Diagnostics.Collector diagnostics) {
        for (var spec : stack.services()) {
            for (var violation : SpecLimits.check(spec, Optional.empty())) {
                var name = spec.name().substring(stack.name().length() + 1);
                var service = YamlPath.of("services", name).find(file.tree()).orElse(file.tree());
                diagnostics.add(diagnostic(service, violation));
            }
        }
        SpecLimits.check(stack).forEach(violation -> diagnostics.add(diagnostic(file.tree(), violation)));
    }

    private static Diagnostic diagnostic(Yaml owner, SpecLimits.Violation violation) {
        var node = YamlPath.of(violation.key().split("\\.", -1)).find(owner).orElse(owner);
        return Diagnostic.at(node.span(), Code.LIMIT_EXCEEDED, violation.message())
                .withLabel("reduce the number");
    }
}
