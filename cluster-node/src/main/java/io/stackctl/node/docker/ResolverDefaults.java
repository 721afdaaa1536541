package io.stackctl.node.docker;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The default DNS search domains and options, used if a service specifies none. */
public record ResolverDefaults(List<String> search, List<String> options) {
    public static final ResolverDefaults NONE = new ResolverDefaults(List.of(), List.of());

    public ResolverDefaults {
        search = List.copyOf(search);
        options = List.copyOf(options);
    }

    /**
     * Parses resolv.conf as the C library does: the last search or domain line wins, and all options lines accumulate.
     */
    public static ResolverDefaults read(Path file) {
        List<String> lines;
        try {
            lines = Files.readAllLines(file, StandardCharsets.ISO_8859_1);
        } catch (IOException unreadable) {
            return NONE;
        }
        var search = List.<String>of();
        var options = new ArrayList<String>();
        for (var line : lines) {
            var fields = List.of(line.replaceFirst("[#;].*", "").strip().split("\\s+", -1));
            var values = fields.subList(1, fields.size());
            if (fields.getFirst().equals("options")) {
                options.addAll(values);
            } else if (List.of("search", "domain").contains(fields.getFirst()) && !values.isEmpty()) {
                search = values;
            }
        }
        return new ResolverDefaults(search, options);
    }

    /** Replaces each empty list with the list of {@code other}. As in Docker, lists are not merged. */
    public ResolverDefaults or(ResolverDefaults other) {
        return new ResolverDefaults(
                search.isEmpty() ? other.search : search, options.isEmpty() ? other.options : options);
    }
}
