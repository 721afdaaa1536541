package io.stackctl.node.control.loop;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Grant;
import io.stackctl.node.io.Strings;
import io.stackctl.node.trust.Principal;
import io.stackctl.policy.Permission;
import io.stackctl.policy.SpecPolicy;
import io.stackctl.policy.Violation;
import io.stackctl.spec.ServiceSpec;
import java.util.List;
import java.util.Optional;

/**
 * Applies the {@link SpecPolicy} to callers with the deploy role. Admins are exempt, and callers with the view role
 * cannot change anything.
 */
public final class PolicyRefusals {
    /** With {@link #MAX_TEXT_LENGTH}, keeps a refusal within the size of gRPC metadata. */
    private static final int MAX_VIOLATIONS = 20;

    private static final int MAX_TEXT_LENGTH = 512;

    private PolicyRefusals() {}

    /** Checks the changes of a request against the caller's stacks, and then against the policy. */
    public static Optional<RequestError> ofRequest(Principal principal, ClusterState before, List<Change> changes) {
        return ChangeScope.refusal(principal, before, changes).or(() -> ofChanges(principal.grant(), before, changes));
    }

    public static Optional<RequestError> ofChanges(Grant grant, ClusterState before, List<Change> changes) {
        return grant.role() == Grant.Role.DEPLOY
                ? refusal(
                        "the deploy role does not permit these settings; nothing was changed",
                        new SpecPolicy(grant).check(before, changes))
                : Optional.empty();
    }

    /** Returns a refusal if the caller may not run a command or copy files in a container with this spec. */
    public static Optional<RequestError> ofAccess(Grant grant, ClusterState state, ServiceSpec spec) {
        return grant.role() == Grant.Role.DEPLOY
                ? refusal(
                        "the deploy role cannot access a container with settings that it may not deploy",
                        new SpecPolicy(grant).check(state, spec))
                : Optional.empty();
    }

    private static Optional<RequestError> refusal(String reason, List<Violation> violations) {
        if (violations.isEmpty()) {
            return Optional.empty();
        }
        var reported = violations.stream()
                .limit(MAX_VIOLATIONS)
                .map(PolicyRefusals::truncate)
                .toList();
        var count = violations.size() > MAX_VIOLATIONS
                ? " (showing " + MAX_VIOLATIONS + " of " + violations.size() + ")"
                : "";
        return Optional.of(new RequestError(
                RequestError.Kind.DENIED,
                "Permission denied: " + reason + count,
                reported.stream().map(Violation::text).toList(),
                reported));
    }

    private static Violation truncate(Violation violation) {
        var permission = violation.needs();
        return new Violation(
                violation.section(),
                violation.name(),
                violation.key(),
                Strings.truncate(violation.item(), MAX_TEXT_LENGTH),
                new Permission(permission.kind(), Strings.truncate(permission.value(), MAX_TEXT_LENGTH)));
    }
}
