package io.stackctl.cli.flags;

import io.stackctl.plan.rules.SpecRules;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.SpecLimits;
import java.util.Optional;

/** Rejects combinations of values that no single flag can check. The messages follow Docker's. */
final class SpecCheck {
    private SpecCheck() {}

    static void check(ServiceSpec edited, ServiceSpec before) throws FlagException {
        var violations = SpecLimits.check(edited, Optional.of(before));
        if (!violations.isEmpty()) {
            throw new FlagException(violations.getFirst().message());
        }
        var problems = SpecRules.check(edited, Optional.of(before));
        if (!problems.isEmpty()) {
            throw new FlagException(problems.getFirst().text());
        }
    }
}
