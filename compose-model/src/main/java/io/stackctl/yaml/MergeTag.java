package io.stackctl.yaml;

import java.util.Arrays;
import java.util.Optional;

/** Tags that control how a value is merged over the value from an earlier file. */
public enum MergeTag {
    /** Removes both the earlier value and this value. */
    RESET("!reset"),
    /** Replaces the earlier value instead of merging with it. */
    OVERRIDE("!override");

    private final String text;

    MergeTag(String text) {
        this.text = text;
    }

    static Optional<MergeTag> of(Optional<String> tag) {
        return tag.flatMap(written -> Arrays.stream(values())
                .filter(known -> known.text.equals(written))
                .findFirst());
    }
}
