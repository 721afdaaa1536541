package io.stackctl.node.volume.files;

import java.util.stream.LongStream;

/** A header block of a tar archive, with one byte in each character. */
record TarHeader(String block) {
    static final int BYTES = 512;
    private static final int NUMBER_BYTES = 12;
    private static final int BASE_256_MARK = 0x80;

    boolean endsArchive() {
        return block.chars().allMatch(value -> value == 0);
    }

    String name() {
        String prefix = text(257, 6).equals("ustar") ? text(345, 155) : "";
        return prefix + "/" + text(0, 100);
    }

    long size() {
        return number(124);
    }

    char type() {
        return block.charAt(156);
    }

    String linkName() {
        return text(157, 100);
    }

    /** The length of a sparse file in the GNU format, including its holes. */
    long sparseSize() {
        return number(483);
    }

    /** The offsets and lengths of a sparse file's data in the GNU format, from its header or a continuation block. */
    LongStream sparseMap(boolean continuation) {
        return LongStream.iterate(
                        continuation ? 0 : 386,
                        at -> at < sparseMapEnd(continuation) && block.charAt((int) at) != 0,
                        at -> at + NUMBER_BYTES)
                .map(at -> number((int) at));
    }

    boolean sparseMapContinues(boolean continuation) {
        return block.charAt(sparseMapEnd(continuation)) != 0;
    }

    private static int sparseMapEnd(boolean continuation) {
        return continuation ? 504 : 482;
    }

    private long number(int offset) {
        if (block.charAt(offset) == BASE_256_MARK) {
            return block.substring(offset + 1, offset + NUMBER_BYTES)
                    .chars()
                    .asLongStream()
                    .reduce(0, (high, low) -> high << 8 | low);
        }
        return Long.parseLong("0" + text(offset, NUMBER_BYTES).strip(), 8);
    }

    private String text(int offset, int length) {
        return untilNul(block.substring(offset, offset + length));
    }

    static String untilNul(String field) {
        int end = field.indexOf(0);
        return end < 0 ? field : field.substring(0, end);
    }
}
