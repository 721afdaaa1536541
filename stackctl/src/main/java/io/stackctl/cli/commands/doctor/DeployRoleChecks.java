package io.stackctl.cli.commands.doctor;

import io.stackctl.cli.client.state.Diagnosis;
import java.util.List;

/** Reports services that run with settings that the deploy role is currently not allowed to use. */
final class DeployRoleChecks {
    private DeployRoleChecks() {}

    static List<Finding> of(Diagnosis diagnosis) {
        return diagnosis.violations().stream()
                .map(setting -> Finding.warn(
                        "deploy role",
                        setting.problem() + ", which no deploy grant for its stack permits",
                        "if that is not intended, change or remove the service"
                                + setting.remedy().map("; otherwise "::concat).orElse("")))
                .toList();
    }
}
