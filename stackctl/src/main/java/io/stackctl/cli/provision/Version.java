package io.stackctl.cli.provision;

import java.util.Arrays;
import java.util.Comparator;
import java.util.stream.Stream;

/** A version such as {@code 1.0.0}. A build before that release has the suffix {@code ~TIME.COMMIT}, and one after it {@code +TIME.COMMIT}. */
record Version(String text) {
    static final Comparator<Version> ORDER = Comparator.comparing(Version::numbers, Arrays::compare)
            .thenComparingInt(Version::suffixOrder)
            .thenComparing(Version::text);

    String release() {
        return text.split("[~+]", -1)[0];
    }

    boolean isBefore(String other) {
        return ORDER.compare(this, new Version(other)) < 0;
    }

    private int[] numbers() {
        return Stream.of(release().split("\\.", -1))
                .takeWhile(part -> part.matches("[0-9]{1,9}"))
                .mapToInt(Integer::parseInt)
                .toArray();
    }

    private int suffixOrder() {
        return text.contains("~") ? -1 : text.contains("+") ? 1 : 0;
    }
}
