package io.stackctl.cli.binds;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Names a clone's remotes alike for every spelling of their URLs, and without the parts that can hold a credential. */
final class GitRemotes {
    private static final Pattern SECTION = Pattern.compile("(?i)\\[\\s*remote\\s+\"(.*)\"\\s*].*");
    private static final Pattern URL_KEY = Pattern.compile("(?i)url\\s*=\\s*(?:\"([^\"]*)\"|([^\"]*?))(?:\\s+[#;].*)?");
    private static final Pattern SCHEME = Pattern.compile("(?i)([a-z0-9+.-]+::)?[a-z][a-z0-9+.-]*://");
    private static final String HOST = "([\\w.-]+|\\[[\\p{XDigit}:.]+])";
    private static final Pattern AFTER_SCHEME = Pattern.compile(HOST + "(?::[0-9]*)?/([^\\s:]+)");
    private static final Pattern SCP_LIKE = Pattern.compile(HOST + ":([^\\s:]+)");

    private GitRemotes() {}

    /** Reads the text of a Git configuration file. {@code origin} comes first. */
    static List<String> of(String config, Path root) {
        var names = new ArrayList<String>();
        String remote = "";
        for (String line : config.lines().map(String::strip).toList()) {
            Matcher section = SECTION.matcher(line);
            Matcher url = URL_KEY.matcher(line);
            if (line.startsWith("[")) {
                remote = section.matches() ? section.group(1) : "";
            } else if (!remote.isEmpty() && url.matches()) {
                int position = remote.equals("origin") ? 0 : names.size();
                name(url.group(url.group(1) == null ? 2 : 1), root).ifPresent(name -> names.add(position, name));
            }
        }
        return names;
    }

    /** Returns {@code HOST/PATH}, or {@code /PATH} for a local remote. Empty if a credential cannot be told from the rest. */
    static Optional<String> name(String url, Path root) {
        if (url.startsWith("file://") || (!url.contains(":") && !url.isEmpty())) {
            return localName(url.replaceFirst("^file://", ""), root);
        }
        Matcher scheme = SCHEME.matcher(url);
        boolean hasScheme = scheme.lookingAt();
        String rest = hasScheme ? url.substring(scheme.end()) : url;
        String beforeQuery = rest.replaceFirst("[?#].*", "");
        if (rest.indexOf('@', beforeQuery.length()) >= 0) {
            return Optional.empty();
        }
        Matcher parts =
                (hasScheme ? AFTER_SCHEME : SCP_LIKE).matcher(beforeQuery.substring(beforeQuery.lastIndexOf('@') + 1));
        return parts.matches()
                ? Optional.of(normalized(parts.group(1).replace(':', '-') + "/" + parts.group(2)))
                : Optional.empty();
    }

    private static Optional<String> localName(String path, Path root) {
        try {
            return Optional.of(normalized(root.resolve(path).normalize().toString()));
        } catch (InvalidPathException _) {
            return Optional.empty();
        }
    }

    /** Azure DevOps has {@code _git} only in its HTTPS URLs. */
    private static String normalized(String name) {
        return name.toLowerCase(Locale.ROOT)
                .replaceAll("/(_git|~)(?=/)", "")
                .replaceAll("/+", "/")
                .replaceFirst("/?(\\.git)?/?$", "");
    }
}
