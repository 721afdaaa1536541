package io.stackctl.wire;

import io.stackctl.cluster.reason.Advice;
import java.util.OptionalInt;

/** Converts advice to and from its text and, where the text alone would be split elsewhere, the length of its problem. */
enum AdviceCodec {
    NODE_CONDITION,
    VOLUME_WAIT;

    /** Empty if the text alone decodes to the advice. */
    OptionalInt problemLength(Advice advice) {
        return fromText(advice.text()).equals(advice)
                ? OptionalInt.empty()
                : OptionalInt.of(advice.problem().length());
    }

    Advice read(String text, boolean hasProblemLength, int problemLength) {
        return hasProblemLength ? Advice.split(text, problemLength) : fromText(text);
    }

    private Advice fromText(String text) {
        return this == NODE_CONDITION ? LegacyText.nodeCondition(text) : LegacyText.volumeWait(text);
    }
}
