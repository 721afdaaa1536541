package io.stackctl.cli.flags;

import io.stackctl.spec.Mode;
import java.util.Optional;

/** A mutable service mode and replica count that flags edit. */
final class ModeDraft {
    private static final String REPLICAS_ERROR = "replicas can only be used with replicated or replicated-job mode";

    String kind;
    Optional<Integer> replicas = Optional.empty();
    Optional<Integer> concurrent = Optional.empty();
    private final Mode original;

    ModeDraft(Mode mode) {
        original = mode;
        kind = displayName(mode);
    }

    /** Returns the mode as written in {@code --mode}. */
    static String displayName(Mode mode) {
        return switch (mode) {
            case Mode.Replicated _ -> "replicated";
            case Mode.Global _ -> "global";
            case Mode.ReplicatedJob _ -> "replicated-job";
            case Mode.GlobalJob _ -> "global-job";
        };
    }

    Mode mode() throws FlagException {
        if (concurrent.isPresent() && !kind.equals("replicated-job")) {
            throw new FlagException("max-concurrent can only be used with replicated-job mode");
        }
        return switch (kind) {
            case "replicated" -> new Mode.Replicated(replicas.orElseGet(this::defaultReplicas));
            case "replicated-job" -> {
                int completions = replicas.orElseGet(this::defaultReplicas);
                yield new Mode.ReplicatedJob(concurrent.orElseGet(() -> defaultConcurrency(completions)), completions);
            }
            case "global" -> requireNoReplicas(new Mode.Global());
            case "global-job" -> requireNoReplicas(new Mode.GlobalJob());
            default -> throw new FlagException("must be one of replicated, global, replicated-job, global-job");
        };
    }

    private Mode requireNoReplicas(Mode mode) throws FlagException {
        if (replicas.isPresent()) {
            throw new FlagException(REPLICAS_ERROR);
        }
        return mode;
    }

    private int defaultReplicas() {
        return switch (original) {
            case Mode.Replicated(int count) -> count;
            case Mode.ReplicatedJob(int _, int completions) -> completions;
            case Mode.Global _, Mode.GlobalJob _ -> 1;
        };
    }

    /**
     * The default concurrency of a job: unchanged if its number of completions is unchanged, otherwise all tasks at
     * once.
     */
    private int defaultConcurrency(int completions) {
        return original instanceof Mode.ReplicatedJob(int oldConcurrency, int oldCompletions)
                        && oldCompletions == completions
                ? oldConcurrency
                : completions;
    }
}
