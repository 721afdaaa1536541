package io.stackctl.yaml;

import java.util.Optional;

/**
 * A problem found while parsing YAML.
 *
 * @param related a secondary position, such as the earlier definition of a key
 */
public record YamlProblem(Kind kind, String message, Span span, Optional<Span> related) {
    public enum Kind {
        ENCODING,
        SYNTAX,
        DUPLICATE_KEY,
        NON_TEXT_KEY,
        MERGE,
        ALIAS,
        EXPANSION,
        DEPTH,
        NUMBER,
        TAG,
        /** A second document is a mapping. */
        EXTRA_DOCUMENT,
        /** Anything else follows the first document, such as an empty one. */
        EXTRA_TEXT
    }
}
