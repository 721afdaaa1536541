package io.stackctl.plan;

import io.stackctl.cluster.TrustRule;
import java.util.List;

/** Finds the hazard of a trust rule that makes every branch of a repository an admin. */
public final class TrustRuleHazards {
    private static final String BRANCHES = "refs/heads/";

    private TrustRuleHazards() {}

    /** An environment is no proof of safety: any branch can name it, unless the repository's settings forbid that. */
    public static List<Hazard> of(TrustRule rule) {
        if (!rule.grant().isAdmin()
                || !rule.ref().map(TrustRuleHazards::coversAllBranches).orElse(true)) {
            return List.of();
        }
        return List.of(new Hazard(
                Hazard.Kind.EXPOSE,
                "trust/" + rule.name(),
                "trust rule " + rule.name()
                        + " would make anyone who can push a branch an admin, which equals root on every node"
                        + (rule.environment().isPresent()
                                ? ", unless the repository limits the environment to protected branches"
                                : ""),
                List.of("To trust one branch, pass: --ref refs/heads/main")));
    }

    private static boolean coversAllBranches(String pattern) {
        return pattern.endsWith("*") && BRANCHES.startsWith(pattern.substring(0, pattern.length() - 1));
    }
}
