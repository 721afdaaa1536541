package io.stackctl.template;

import java.util.stream.IntStream;

/** Encodes text as UTF-8, because Go strings are byte sequences. */
final class Utf8 {
    private static final int CONTINUATION = 0x80;
    private static final int SIX_BITS = 0x3F;

    private Utf8() {}

    static int length(String text) {
        return bytes(text).map(_ -> 1).sum();
    }

    /** Returns the bytes as unsigned values. */
    static IntStream bytes(String text) {
        return text.codePoints().flatMap(codePoint -> {
            if (codePoint < 0x80) {
                return IntStream.of(codePoint);
            }
            if (codePoint < 0x800) {
                return IntStream.of(0xC0 | codePoint >> 6, continuationByte(codePoint));
            }
            if (codePoint < 0x1_0000) {
                return IntStream.of(
                        0xE0 | codePoint >> 12, continuationByte(codePoint >> 6), continuationByte(codePoint));
            }
            return IntStream.of(
                    0xF0 | codePoint >> 18,
                    continuationByte(codePoint >> 12),
                    continuationByte(codePoint >> 6),
                    continuationByte(codePoint));
        });
    }

    private static int continuationByte(int bits) {
        return CONTINUATION | (bits & SIX_BITS);
    }
}
