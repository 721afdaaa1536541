package io.stackctl.cli.commands.doctor;

import io.stackctl.cluster.Grant;
import io.stackctl.cluster.TrustRule;
import java.util.ArrayList;
import java.util.List;

/** Finds trust rules that give the deploy or admin role to more jobs than their author is likely to expect. */
public final class TrustRuleChecks {
    /** Events that a user without write access to the repository can cause. */
    private static final List<String> UNTRUSTED_EVENTS = List.of(
            "pull_request_target",
            "pull_request_review",
            "pull_request_review_comment",
            "workflow_run",
            "issue_comment",
            "issues",
            "discussion",
            "discussion_comment",
            "fork",
            "watch",
            "external_pull_request_event");

    private TrustRuleChecks() {}

    static List<Finding> of(List<TrustRule> rules) {
        return rules.stream()
                .filter(rule -> !risks(rule).isEmpty())
                .map(rule -> Finding.warn(
                        "trust rule " + rule.name(),
                        String.join("; ", risks(rule)),
                        "run stackctl swarm trust rm " + rule.name()
                                + ", and add the rule again with conditions such as --ref refs/heads/main --event push --workflow "
                                + rule.provider().exampleWorkflow()))
                .toList();
    }

    /** Returns one clause for each way in which an unintended job could get the rule's role. */
    public static List<String> risks(TrustRule rule) {
        if (rule.grant().role() == Grant.Role.VIEW) {
            return List.of();
        }
        var getsRole = " gets the role " + rule.grant().role().text();
        var risks = new ArrayList<String>();
        if (rule.ref().isEmpty() && rule.environment().isEmpty()) {
            risks.add("without --ref or --environment, anyone who can push a branch to the repository" + getsRole);
        }
        if (rule.events().isEmpty()) {
            risks.add("without --event, a job that "
                    + switch (rule.provider()) {
                        case GITHUB -> "an outsider triggers, such as by issue_comment or workflow_run,";
                        case GITLAB -> "a trigger token or another project's pipeline starts";
                    }
                    + getsRole);
        }
        rule.events().stream()
                .filter(UNTRUSTED_EVENTS::contains)
                .forEach(event -> risks.add("outsiders can trigger " + event + ", and such a job" + getsRole));
        if (rule.workflow().isEmpty()) {
            risks.add("without --workflow, a job of any workflow file" + getsRole);
        }
        return List.copyOf(risks);
    }
}
