package io.stackctl.convert;

import io.stackctl.compose.model.ComposeFile;
import io.stackctl.diagnostic.Code;
import io.stackctl.diagnostic.Diagnostic;
import io.stackctl.diagnostic.Diagnostics;
import io.stackctl.plan.rules.SpecProblem;
import io.stackctl.plan.rules.SpecRules;
import io.stackctl.plan.rules.TemplateRules;
import io.stackctl.spec.StackSpec;
import io.stackctl.yaml.Yaml;
import io.stackctl.yaml.YamlPath;
import java.util.List;

/** Reports the templates that no node can expand, at their position in the file. */
final class TemplateCheck {
    private TemplateCheck() {}

    static void check(StackSpec stack, ComposeFile file, Diagnostics.Collector diagnostics) {
        for (var spec : stack.services()) {
            Code code = SpecRules.startsTasks(spec) ? Code.INVALID_VALUE : Code.IGNORED_KEY;
            for (SpecProblem problem : TemplateRules.check(spec)) {
                String name = spec.name().substring(stack.name().length() + 1);
                Yaml service = YamlPath.of("services", name).find(file.tree()).orElse(file.tree());
                diagnostics.add(Diagnostic.at(closest(service, problem.path()).span(), code, problem.message())
                        .withLabel(problem.remedy()));
            }
        }
    }

    private static Yaml closest(Yaml service, List<String> path) {
        Yaml node = service;
        for (String key : path) {
            if (node instanceof Yaml.Mapping mapping) {
                node = mapping.get(key).orElse(node);
            }
        }
        return node;
    }
}
