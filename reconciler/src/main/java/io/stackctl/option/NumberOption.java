package io.stackctl.option;

import io.stackctl.spec.ContainerSpec;
import java.util.Optional;

/**
 * The options whose value is an integer. These definitions are used to parse and validate both compose files and Docker
 * API requests.
 */
public enum NumberOption implements ContainerOption {
    OOM_SCORE_ADJ("oom_score_adj", "OomScoreAdj", -1000, 1000, true),
    /** -1 keeps the host's setting. */
    MEM_SWAPPINESS("mem_swappiness", "MemorySwappiness", -1, 100, false);

    private final String key;
    private final String engineField;
    private final long min;
    private final long max;
    private final boolean inServiceSpec;

    NumberOption(String key, String engineField, long min, long max, boolean inServiceSpec) {
        this.key = key;
        this.engineField = engineField;
        this.min = min;
        this.max = max;
        this.inServiceSpec = inServiceSpec;
    }

    @Override
    public Optional<Long> value(ContainerSpec container) {
        return switch (this) {
            case OOM_SCORE_ADJ -> container.privileges().oomScoreAdjustment().map(Integer::longValue);
            case MEM_SWAPPINESS -> container.access().swappiness();
        };
    }

    /** Returns the container spec with this option set. Validate {@code value} with {@link #problem} first. */
    public ContainerSpec set(ContainerSpec container, long value) {
        return switch (this) {
            case OOM_SCORE_ADJ ->
                container.withPrivileges(container.privileges().withOomScoreAdjustment((int) value));
            case MEM_SWAPPINESS -> container.withAccess(container.access().withSwappiness(value));
        };
    }

    /** Returns why the value is invalid, such as {@code must be between -1 and 100}; empty if it is valid. */
    public Optional<String> problem(long value) {
        return value < min || value > max ? Optional.of("must be between " + min + " and " + max) : Optional.empty();
    }

    @Override
    public String key() {
        return key;
    }

    @Override
    public String engineField() {
        return engineField;
    }

    @Override
    public boolean inServiceSpec() {
        return inServiceSpec;
    }
}
