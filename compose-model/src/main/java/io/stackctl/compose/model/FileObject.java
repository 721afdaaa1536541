package io.stackctl.compose.model;

import io.stackctl.yaml.Span;
import java.util.Optional;
import java.util.SortedMap;

/**
 * A top-level secret or config.
 *
 * @param file the absolute path of the content; absent if the object is external or uses a driver
 * @param content inline content, or the value of {@code variable}, used instead of a file
 * @param variable the environment variable that provides the content
 */
public record FileObject(
        String key,
        Span span,
        boolean external,
        Optional<Located<String>> name,
        Optional<Located<String>> file,
        Optional<Located<String>> content,
        Optional<Located<String>> variable,
        Optional<Located<String>> driver,
        SortedMap<String, String> driverOptions,
        SortedMap<String, String> labels,
        Optional<String> templateDriver) {
    /** Omits the content, which may be secret. */
    @Override
    public String toString() {
        return key + " at " + span;
    }
}
