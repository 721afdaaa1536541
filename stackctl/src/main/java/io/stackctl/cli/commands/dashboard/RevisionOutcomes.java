package io.stackctl.cli.commands.dashboard;

import io.stackctl.cli.client.Responses;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.inspect.Fields;
import io.stackctl.release.Rollbacks;
import io.stackctl.report.FailureCause;
import io.stackctl.report.FailureCauses;
import io.stackctl.report.ReleaseFacts;
import io.stackctl.report.StackStatus;
import io.stackctl.template.Value;
import io.stackctl.view.StackPhase;
import java.time.Instant;
import java.util.Optional;
import java.util.TreeMap;

/** Says why the revisions of a stack did not converge. */
final class RevisionOutcomes {
    private RevisionOutcomes() {}

    /** Returns an object with a {@code cause} and an {@code endedBy} for each revision number. Both may be absent. */
    static Value of(Stack stack, Responses.Tasks listed, Instant now) {
        var status = new StackStatus(
                Revision.ZERO,
                stack.name(),
                StackPhase.SETTLED,
                stack.current().map(StackRevision::number).orElse(0L),
                listed.services(),
                listed.nodes(),
                now,
                Optional.empty());
        var causes = new FailureCauses(ReleaseFacts.of(status, Optional.of(stack), new TreeMap<>(listed.specs())));
        var outcomes = new Fields();
        for (StackRevision revision : stack.revisions()) {
            var outcome = new Fields();
            causes.ofRevision(stack, revision)
                    .or(() -> causes.ofAbandoned(stack, revision))
                    .map(FailureCause::summaryWithoutOutput)
                    .ifPresent(cause -> outcome.put("cause", Value.of(cause)));
            Rollbacks.endedBy(stack, revision.number())
                    .ifPresent(next -> outcome.put("endedBy", Value.of(Rollbacks.requester(next))));
            outcomes.object(Long.toString(revision.number()), outcome);
        }
        return outcomes.value();
    }
}
