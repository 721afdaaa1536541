package io.stackctl.cli.flags;

import static io.stackctl.cli.flags.Flag.single;

import io.stackctl.spec.Rollout;
import java.util.List;
import java.util.function.Function;

/** The {@code --update-*} and {@code --rollback-*} flags. */
final class RolloutFlags {
    private RolloutFlags() {}

    /**
     * {@code prefix} is {@code update} or {@code rollback}. {@code operation} is the phrase for the help text, such as
     * "an update".
     */
    static List<Flag> of(String prefix, String operation, Function<ServiceDraft, RolloutDraft> rollout) {
        String flagPrefix = "--" + prefix + "-";
        return List.of(
                single(
                        flagPrefix + "parallelism",
                        "N",
                        "Maximum number of tasks replaced at once during " + operation + ", or 0 for all (default: 1)",
                        (draft, value) -> rollout.apply(draft).parallelism = Values.count(value)),
                single(
                        flagPrefix + "delay",
                        "DURATION",
                        "Delay between task replacements during " + operation + " (ns|us|ms|s|m|h) (default: 0s)",
                        (draft, value) -> rollout.apply(draft).delay = Values.duration(value)),
                single(
                        flagPrefix + "monitor",
                        "DURATION",
                        "Time to monitor each new task for failure during " + operation
                                + " (ns|us|ms|s|m|h) (default: 5s)",
                        (draft, value) -> rollout.apply(draft).monitor = Values.duration(value)),
                single(
                        flagPrefix + "failure-action",
                        "ACTION",
                        "Action if " + operation + " fails: "
                                + (prefix.equals("rollback") ? "pause or continue" : "pause, continue or rollback")
                                + " (default: pause)",
                        (draft, value) -> rollout.apply(draft).setOnFailure(action(prefix, value))),
                single(
                        flagPrefix + "max-failure-ratio",
                        "RATIO",
                        "Fraction of tasks that may fail during " + operation + ", from 0 to 1 (default: 0)",
                        (draft, value) -> rollout.apply(draft).maxFailureRatio = Values.ratio(value)),
                single(
                        flagPrefix + "order",
                        "ORDER",
                        "Order of task replacement during " + operation
                                + ": start-first or stop-first (default: stop-first)",
                        (draft, value) ->
                                rollout.apply(draft).setOrder(Values.keyword(value, List.of(Rollout.Order.values())))));
    }

    private static Rollout.OnFailure action(String prefix, String value) throws FlagException {
        var actions = List.of(Rollout.OnFailure.values());
        return Values.keyword(value, prefix.equals("rollback") ? actions.subList(0, 2) : actions);
    }
}
