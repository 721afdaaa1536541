package io.stackctl.spec;

import java.util.Map;
import java.util.SortedMap;

/** A container's logging driver and its options. */
public record LogDriver(String name, SortedMap<String, String> options) {
    public LogDriver {
        options = Immutable.sorted((Map<String, String>) options);
    }
}
