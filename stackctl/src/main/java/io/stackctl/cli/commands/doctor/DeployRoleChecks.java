package io.stackctl.cli.commands.doctor;

import io.stackctl.cli.client.state.Diagnosis;
import java.util.List;

/** Reports services that run with settings that the deploy role is currently not allowed to use. */
final class DeployRoleChecks {
    private DeployRoleChecks() {}

    /** Each violation ends with its remedy, after a semicolon. */
    static List<Finding> of(Diagnosis diagnosis) {
        return diagnosis.violations().stream()
                .map(violation -> {
                    var parts = violation.split("; (?=an admin can)", 2);
                    return Finding.warn(
                            "deploy role",
                            parts[0] + ", which no deploy grant for its stack permits",
                            "if that is not intended, change or remove the service"
                                    + (parts.length > 1 ? "; otherwise " + parts[1] : ""));
                })
                .toList();
    }
}
