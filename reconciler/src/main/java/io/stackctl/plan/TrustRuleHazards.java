package io.stackctl.plan;

import io.stackctl.cluster.TrustRule;
import java.util.List;
import java.util.Optional;

/** Finds the hazard of a trust rule that lets every branch of a repository change the cluster. */
public final class TrustRuleHazards {
    private static final String BRANCHES = "refs/heads/";

    private TrustRuleHazards() {}

    public static List<Hazard> of(TrustRule rule) {
        Optional<String> harm = switch (rule.grant().role()) {
            case VIEW -> Optional.empty();
            case DEPLOY -> harmOfDeployRole(rule);
            case ADMIN -> harmOfAdminRole(rule);
        };
        return harm.stream()
                .map(text -> new Hazard(
                        Hazard.Kind.EXPOSE,
                        "trust/" + rule.name(),
                        "trust rule " + rule.name() + " would " + text,
                        List.of("To trust one branch, pass: --ref refs/heads/main")))
                .toList();
    }

    /** An environment is no proof of safety: any branch can name it, unless the repository's settings forbid that. */
    private static Optional<String> harmOfAdminRole(TrustRule rule) {
        if (!rule.ref().map(TrustRuleHazards::coversAllBranches).orElse(true)) {
            return Optional.empty();
        }
        return Optional.of("make anyone who can push a branch an admin, which equals root on every node"
                + (rule.environment().isPresent()
                        ? ", unless the repository limits the environment to protected branches"
                        : ""));
    }

    private static Optional<String> harmOfDeployRole(TrustRule rule) {
        List<String> stacks = rule.grant().stacks();
        if (rule.ref().isPresent()
                || rule.environment().isPresent()
                || stacks.stream().allMatch(TrustRuleHazards::namesPreviews)) {
            return Optional.empty();
        }
        return Optional.of("let anyone who can push a branch deploy these stacks and read their secrets: "
                + String.join(", ", stacks));
    }

    /** Previews have a stack for each branch, such as {@code pr-*}, so every branch has to deploy. */
    private static boolean namesPreviews(String pattern) {
        return pattern.contains("*") && !pattern.replace("*", "").isEmpty();
    }

    private static boolean coversAllBranches(String pattern) {
        return pattern.endsWith("*") && BRANCHES.startsWith(pattern.substring(0, pattern.length() - 1));
    }
}
