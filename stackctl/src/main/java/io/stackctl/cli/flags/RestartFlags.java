package io.stackctl.cli.flags;

import static io.stackctl.cli.flags.Flag.single;

import io.stackctl.spec.Restart;
import java.util.List;

/** The restart policy flags. */
final class RestartFlags {
    private RestartFlags() {}

    static List<Flag> common() {
        return List.of(
                single(
                        "--restart-condition",
                        "CONDITION",
                        "When to restart a task that exits: none, on-failure or any (default: any)",
                        (draft, value) ->
                                draft.restartCondition = Values.keyword(value, List.of(Restart.Condition.values()))),
                single(
                        "--restart-delay",
                        "DURATION",
                        "Delay between restart attempts (ns|us|ms|s|m|h) (default: 5s)",
                        (draft, value) -> draft.restartDelay = Values.duration(value)),
                single(
                        "--restart-max-attempts",
                        "N",
                        "Maximum number of restarts before giving up",
                        (draft, value) -> draft.restartAttempts = Values.count(value)),
                single(
                        "--restart-window",
                        "DURATION",
                        "Window used to evaluate the restart policy (ns|us|ms|s|m|h)",
                        (draft, value) -> draft.restartWindow = Values.duration(value)));
    }
}
