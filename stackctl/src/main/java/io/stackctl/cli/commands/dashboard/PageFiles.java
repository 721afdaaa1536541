package io.stackctl.cli.commands.dashboard;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** The static files of the page: its own resources, and Preact from its WebJar. */
final class PageFiles {
    /** The version must match the one in the parent POM. */
    private static final String PREACT = "/META-INF/resources/webjars/preact/10.28.0/";

    private static final Map<String, String> ALIASES = Map.of(
            "", "page.html",
            "preact.js", PREACT + "dist/preact.umd.js",
            "preact-hooks.js", PREACT + "hooks/dist/hooks.umd.js");

    private static final Pattern RESOURCE_PATH = Pattern.compile("(views/|parts/)?[a-z-]+\\.(js|css|svg)");

    private static final Map<String, String> CONTENT_TYPES = Map.of(
            "html", "text/html; charset=utf-8",
            "js", "text/javascript; charset=utf-8",
            "css", "text/css; charset=utf-8",
            "svg", "image/svg+xml");

    record File(String type, String text) {}

    private PageFiles() {}

    /** Returns empty if the path, relative to the page's URL, names no file. */
    static Optional<File> find(String path) throws IOException {
        if (!ALIASES.containsKey(path) && !RESOURCE_PATH.matcher(path).matches()) {
            return Optional.empty();
        }
        var name = ALIASES.getOrDefault(path, path);
        try (var resource = PageFiles.class.getResourceAsStream(name)) {
            if (resource == null) {
                return Optional.empty();
            }
            var type = CONTENT_TYPES.getOrDefault(name.substring(name.lastIndexOf('.') + 1), "text/plain");
            return Optional.of(new File(type, new String(resource.readAllBytes(), StandardCharsets.UTF_8)));
        }
    }
}
