package io.stackctl.node.control.oidc;

import com.nimbusds.jwt.JWTClaimsSet;
import io.stackctl.cluster.Grant;
import io.stackctl.cluster.TrustRule;
import java.net.URI;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The claims of a verified token, and which rule they satisfy.
 *
 * @param usableUntil from this time, the token is rejected as expired
 */
record JobToken(JWTClaimsSet claims, Instant usableUntil) {
    /** The names of a provider's claims. */
    private record ClaimNames(String repository, String ref, String event, String workflow, String run) {}

    private static final ClaimNames GITHUB =
            new ClaimNames("repository_id", "ref", "event_name", "workflow_ref", "run_id");
    private static final ClaimNames GITLAB =
            new ClaimNames("project_id", "ref_path", "pipeline_source", "ci_config_ref_uri", "job_id");

    /** For these events, the ref claim names a branch although the job may run unmerged code, possibly from a fork. */
    private static final List<String> UNMERGED_EVENTS =
            List.of("pull_request_target", "merge_request_event", "external_pull_request_event");

    /** Returns an ID of the token that is unique among all issuers. */
    String id() {
        return claims.getIssuer() + " " + claims.getJWTID();
    }

    /** Returns the named rule if it matches, or without a name the matching rule with the highest role. */
    TrustRule rule(List<TrustRule> rules, String name) throws TokenException {
        var matching = rules.stream()
                .filter(rule -> (name.isEmpty() || rule.name().equals(name)) && satisfies(rule))
                .sorted(Comparator.comparing((TrustRule rule) -> rule.grant().role())
                        .reversed())
                .toList();
        if (matching.isEmpty()) {
            throw new TokenException(
                    (name.isEmpty() ? "no rule accepts" : "the requested rule does not exist or does not accept")
                            + " this job (" + description()
                            + "); an admin can compare it with: stackctl swarm trust ls");
        }
        if (matching.size() > 1
                && matching.get(0).grant().role() == matching.get(1).grant().role()) {
            throw new TokenException("the rules " + matching.get(0).name() + " and "
                    + matching.get(1).name() + " both accept this job; choose one with --rule");
        }
        return matching.getFirst();
    }

    /**
     * Returns the rule's name plus the job's run ID, so that an entry in the history or events can be traced to the CI
     * job.
     */
    String certificateName(TrustRule rule) {
        return rule.name()
                + claim(claimNames(rule).run)
                        .filter(run -> run.matches("\\d{1,20}"))
                        .map(run -> "+" + run)
                        .orElse("");
    }

    private boolean satisfies(TrustRule rule) {
        var names = claimNames(rule);
        var id = Long.toString(rule.repositoryId());

        return rule.issuer().equals(claims.getIssuer())
                && claim(names.repository).equals(Optional.of(id))
                // In a GitLab merge request, project_id is the source project, and job_project_id is the project that
                // runs the job.
                && claim("job_project_id").map(id::equals).orElse(true)
                && rule.acceptsRef(claim(names.ref).orElse(""))
                && acceptsEvent(rule, claim(names.event).orElse(""))
                && rule.workflow().map(path -> runsWorkflow(rule, path)).orElse(true)
                && (rule.environment().isEmpty() || rule.environment().equals(claim("environment")));
    }

    private static boolean acceptsEvent(TrustRule rule, String event) {
        if (!rule.events().isEmpty()) {
            return rule.events().contains(event);
        }
        return !(UNMERGED_EVENTS.contains(event)
                && rule.ref().isPresent()
                && rule.grant().role() != Grant.Role.VIEW);
    }

    /**
     * Whether the job runs the workflow file at {@code path}. The workflow claim is {@code OWNER/NAME/PATH@REF} on
     * GitHub and {@code HOST/PROJECT//PATH@REF} on GitLab. A file of another repository never matches.
     */
    private boolean runsWorkflow(TrustRule rule, String path) {
        var actual = claim(claimNames(rule).workflow).orElse("");
        var file = path + "@refs/";
        return switch (rule.provider()) {
            case GITHUB ->
                claim("repository")
                        .filter(name -> actual.startsWith(name + "/" + file))
                        .isPresent();
            case GITLAB -> {
                // The issuer includes the relative URL root of a self-managed instance. The claim may lack the port, so
                // only the paths are compared.
                var location = actual.substring(Math.max(0, actual.indexOf('/')));
                var root = URI.create(rule.issuer()).getPath();
                yield claim("project_path")
                        .map(project -> "/" + project + "//" + file)
                        .filter(expected -> location.startsWith(expected) || location.startsWith(root + expected))
                        .isPresent();
            }
        };
    }

    private static ClaimNames claimNames(TrustRule rule) {
        return switch (rule.provider()) {
            case GITHUB -> GITHUB;
            case GITLAB -> GITLAB;
        };
    }

    private String description() {
        var names = claim(GITHUB.repository).isPresent() ? GITHUB : GITLAB;
        return "repository ID %s, ref %s, environment %s, event %s, workflow %s"
                .formatted(
                        printableClaim(names.repository),
                        printableClaim(names.ref),
                        printableClaim("environment"),
                        printableClaim(names.event),
                        printableClaim(names.workflow));
    }

    /**
     * Replaces control characters, because a repository's owner chooses claim values and they reach the manager's log.
     */
    private String printableClaim(String name) {
        return claim(name).map(value -> value.replaceAll("\\p{Cntrl}", "?")).orElse("none");
    }

    private Optional<String> claim(String name) {
        return Optional.ofNullable(claims.getClaim(name)).map(String::valueOf);
    }
}
