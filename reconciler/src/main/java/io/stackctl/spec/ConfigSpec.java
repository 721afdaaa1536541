package io.stackctl.spec;

import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * A config that a stack owns. Its content is sent separately from the spec.
 *
 * @param version the content's version; empty until the cluster has received the content
 */
public record ConfigSpec(
        String name, SortedMap<String, String> labels, Optional<ContentVersion> version, Optional<String> templating) {
    public ConfigSpec {
        labels = Immutable.sorted((Map<String, String>) labels);
    }
}
