package io.stackctl.cli.flags;

import io.stackctl.spec.Mode;
import java.util.Optional;

/** A mutable service mode and replica count that flags edit. */
final class ModeDraft {
    private static final String REPLICAS = "replicas can only be used with replicated or replicated-job mode";

    String kind;
    Optional<Integer> replicas = Optional.empty();
    Optional<Integer> concurrent = Optional.empty();
    private final Mode before;

    ModeDraft(Mode mode) {
        before = mode;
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
            case "replicated" -> new Mode.Replicated(replicas.orElseGet(this::count));
            case "replicated-job" -> {
                int completions = replicas.orElseGet(this::count);
                yield new Mode.ReplicatedJob(concurrent.orElseGet(() -> atOnce(completions)), completions);
            }
            case "global" -> each(new Mode.Global());
            case "global-job" -> each(new Mode.GlobalJob());
            default -> throw new FlagException("must be one of replicated, global, replicated-job, global-job");
        };
    }

    private Mode each(Mode mode) throws FlagException {
        if (replicas.isPresent()) {
            throw new FlagException(REPLICAS);
        }
        return mode;
    }

    private int count() {
        return switch (before) {
            case Mode.Replicated(int count) -> count;
            case Mode.ReplicatedJob(int _, int completions) -> completions;
            case Mode.Global _, Mode.GlobalJob _ -> 1;
        };
    }

    /**
     * The default concurrency of a job: unchanged if its number of completions is unchanged, otherwise all tasks at
     * once.
     */
    private int atOnce(int completions) {
        return before instanceof Mode.ReplicatedJob(int several, int all) && all == completions ? several : completions;
    }
}
