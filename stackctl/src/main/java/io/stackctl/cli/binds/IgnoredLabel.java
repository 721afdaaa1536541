package io.stackctl.cli.binds;

import io.stackctl.spec.ConfigSpec;
import io.stackctl.wire.ArchiveCodec;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The label of an upload that says which of its files Git ignored. The ignore rules alone cannot tell, because Git can track
 * a file that they match.
 *
 * @param any whether the upload has ignored files
 * @param tracked short digests of the paths that Git tracked beside them
 */
record IgnoredLabel(boolean any, List<String> tracked) {
    static final String KEY = "io.stackctl.ignored-files";
    static final IgnoredLabel NONE = new IgnoredLabel(false, List.of());

    private static final String ANY = "some";
    private static final int DIGEST_DIGITS = 8;
    private static final int MAX_TRACKED = 400;

    /** Beyond a limit, tracked files are not listed, so the ignore rules alone decide about them. */
    static IgnoredLabel besides(List<String> trackedPaths) {
        return new IgnoredLabel(
                true,
                trackedPaths.stream()
                        .limit(MAX_TRACKED)
                        .map(IgnoredLabel::digest)
                        .toList());
    }

    /** Empty for an upload of a client before 2.0.0. */
    static Optional<IgnoredLabel> of(ConfigSpec config) {
        return Optional.ofNullable(config.labels().get(KEY))
                .map(text -> List.of(text.split(",", -1)))
                .map(parts -> new IgnoredLabel(parts.getFirst().equals(ANY), parts.subList(1, parts.size())));
    }

    boolean wasTracked(String path) {
        return tracked.contains(digest(path));
    }

    String text() {
        return any ? Stream.concat(Stream.of(ANY), tracked.stream()).collect(Collectors.joining(",")) : "none";
    }

    private static String digest(String path) {
        return ArchiveCodec.digest(path.getBytes(StandardCharsets.UTF_8)).substring(0, DIGEST_DIGITS);
    }
}
