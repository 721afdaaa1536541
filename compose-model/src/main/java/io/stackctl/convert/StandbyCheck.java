package io.stackctl.convert;

import io.stackctl.compose.model.ComposeFile;
import io.stackctl.diagnostic.Code;
import io.stackctl.diagnostic.Diagnostic;
import io.stackctl.diagnostic.Diagnostics;
import io.stackctl.spec.StackSpec;
import io.stackctl.spec.standby.StandbyConflicts;
import io.stackctl.yaml.Yaml;
import io.stackctl.yaml.YamlPath;
import java.util.List;

/** Reports the settings that conflict with {@code x-standby}, at their position in the file. */
final class StandbyCheck {
    private StandbyCheck() {}

    static void check(StackSpec stack, ComposeFile file, Diagnostics.Collector diagnostics) {
        for (StandbyConflicts.Conflict conflict : StandbyConflicts.of(stack.services(), List.of())) {
            String name = conflict.service().substring(stack.name().length() + 1);
            Yaml service = YamlPath.of("services", name).find(file.tree()).orElse(file.tree());
            Yaml value =
                    YamlPath.of(conflict.key().split("\\.", -1)).find(service).orElse(service);
            diagnostics.add(Diagnostic.at(value.span(), Code.CONFLICTING_KEYS, conflict.message())
                    .withLabel(conflict.remedy()));
        }
    }
}
