package io.stackctl.cli.build;

import io.stackctl.cli.client.Requests;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.framework.AcceptOption;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.plan.StackPlan;
import java.util.function.Predicate;

/**
 * What a command must supply so that its deploy meets the managers' refusal before its images are built or uploaded.
 *
 * @param isSubmitted whether the command would submit a deploy that has this plan; only then is it refused
 */
public record EarlyGate(Preparation preparation, Prompt prompt, Predicate<StackPlan> isSubmitted) {
    /** Makes the client's own checks, and returns the request as it will be submitted, except for its images. */
    public interface Preparation {
        Requests.Deploy complete() throws CommandException, ClusterException, InterruptedException;
    }

    /** Repeats the attempt with the tokens that a person accepts, as {@link AcceptOption} does. */
    public interface Prompt {
        Requests.Deploy submit(AcceptOption.Attempt<Requests.Deploy, RuntimeException> attempt)
                throws CommandException, ClusterException, InterruptedException;
    }

    /** Returns the request once it accepts every hazard of the plan, so that nobody is asked about those again. */
    Requests.Deploy pass(Requests.Deploy request, StackPlan plan)
            throws CommandException, ClusterException, InterruptedException {
        return prompt.submit(tokens -> {
            var accepting = request.withSettings(request.settings().accepting(tokens));
            accepting.requireAccepted(plan);
            return accepting;
        });
    }
}
