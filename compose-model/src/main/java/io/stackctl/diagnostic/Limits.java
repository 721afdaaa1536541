package io.stackctl.diagnostic;

/** Limits on the work spent on suggestions. */
public final class Limits {
    /** The maximum number of suggestions computed per run or per schema location. */
    public static final int SUGGESTIONS = 1_000;

    /** The maximum length of a word that gets a suggestion. */
    static final int MAX_SUGGESTION_LENGTH = 100;

    /**
     * The maximum number of candidates compared with an unknown word; a file may have thousands of unknown words and of
     * candidates.
     */
    static final int MAX_SUGGESTION_CANDIDATES = 250;

    private Limits() {}
}
