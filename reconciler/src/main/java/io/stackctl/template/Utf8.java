package io.stackctl.template;

import java.util.stream.IntStream;

/** Encodes text as UTF-8, because Go strings are byte sequences. */
final class Utf8 {
    private static final int MORE = 0x80;
    private static final int SIX_BITS = 0x3F;

    private Utf8() {}

    static int length(String text) {
        return bytes(text).length;
    }

    /** Returns the bytes as unsigned values. */
    static int[] bytes(String text) {
        return text.codePoints()
                .flatMap(point -> {
                    if (point < 0x80) {
                        return IntStream.of(point);
                    }
                    if (point < 0x800) {
                        return IntStream.of(0xC0 | point >> 6, low(point));
                    }
                    if (point < 0x1_0000) {
                        return IntStream.of(0xE0 | point >> 12, low(point >> 6), low(point));
                    }
                    return IntStream.of(0xF0 | point >> 18, low(point >> 12), low(point >> 6), low(point));
                })
                .toArray();
    }

    private static int low(int bits) {
        return MORE | (bits & SIX_BITS);
    }
}
