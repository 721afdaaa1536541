package io.stackctl.yaml;

/** Resource limits for parsing one YAML file. */
final class Limits {
    /** The maximum nesting depth, the same as go-yaml's. */
    static final int MAX_DEPTH = 10_000;

    /** The maximum number of code points per file. It is generous because Docker accepts 8 MB scalars. */
    static final int MAX_CODE_POINTS = 64 << 20;

    /** The parser's buffer size in characters. It is large because each refill copies the buffer's unread part. */
    static final int BUFFER_SIZE = 4 << 20;

    /** The maximum number of keys and values per file, counting aliased nodes once. Such a tree fits in 512 MB. */
    static final int MAX_NODES = 1_000_000;

    /** The number of aliased nodes that is always allowed. */
    static final long ALWAYS_ALLOWED_ALIASED_NODES = 100;

    /** Documents with at most this many nodes are exempt from the limit on aliased nodes. */
    static final long MAX_NODES_WITHOUT_ALIAS_LIMIT = 1_000;

    private static final long SMALL_DOCUMENT = 400_000;
    private static final long LARGE_DOCUMENT = 4_000_000;
    private static final double SMALL_ALIAS_RATIO = 0.99;
    private static final double LARGE_ALIAS_RATIO = 0.10;

    private Limits() {}

    /**
     * Returns whether a document of this size may have this many aliased nodes. The allowed share shrinks as the
     * document grows. This is go-yaml's rule, so the same files are rejected.
     */
    static boolean allowsAliases(long aliased, long nodes) {
        return aliased <= ALWAYS_ALLOWED_ALIASED_NODES
                || nodes <= MAX_NODES_WITHOUT_ALIAS_LIMIT
                || (double) aliased / nodes <= maxAliasRatio(nodes);
    }

    private static double maxAliasRatio(long nodes) {
        if (nodes <= SMALL_DOCUMENT) {
            return SMALL_ALIAS_RATIO;
        }
        if (nodes >= LARGE_DOCUMENT) {
            return LARGE_ALIAS_RATIO;
        }
        double progress = (double) (nodes - SMALL_DOCUMENT) / (LARGE_DOCUMENT - SMALL_DOCUMENT);
        return SMALL_ALIAS_RATIO - (SMALL_ALIAS_RATIO - LARGE_ALIAS_RATIO) * progress;
    }
}
