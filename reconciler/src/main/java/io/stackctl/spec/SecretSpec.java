package io.stackctl.spec;

import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * A secret that a stack owns. Its content is sent separately and is never part of the spec.
 *
 * @param version the content's version; empty until the cluster has received the content
 */
public record SecretSpec(
        String name, SortedMap<String, String> labels, Optional<ContentVersion> version, Optional<String> templating) {
    public SecretSpec {
        labels = Immutable.sorted((Map<String, String>) labels);
    }
}
