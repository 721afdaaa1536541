package io.stackctl.release;

import io.stackctl.spec.Command;
import io.stackctl.spec.ServiceSpec;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Recognizes the variables that a rollback guards like secrets: a name with {@code PASSW}, or a URL with a password. The
 * wider rule that masks values would also match ones that change with every release, such as {@code COMMIT_HASH}.
 */
public final class Passwords {
    private static final Pattern IN_URL =
            Pattern.compile("://(?<login>[^/@:\\s]*+:(?<password>[^/@\\s]++))@(?<host>[^/?\\s]*+)");

    private Passwords() {}

    /** The password in a variable; empty if it holds none. */
    public static Optional<String> in(String name, String value) {
        if (isNamedLikeOne(name)) {
            return Optional.of(value).filter(text -> !text.isEmpty());
        }
        Matcher url = IN_URL.matcher(value);
        return url.find() ? Optional.of(url.group("password")) : Optional.empty();
    }

    /** A name that ends with {@code _FILE} holds a path, which belongs to the mounts of its version. */
    public static boolean isNamedLikeOne(String variable) {
        String name = variable.toUpperCase(Locale.ROOT);
        return name.contains("PASSW") && !name.endsWith("_FILE");
    }

    /** The variables in which {@code later} has another password than {@code earlier}, each with the earlier value that has the later password. */
    public static SortedMap<String, String> replaced(ServiceSpec earlier, ServiceSpec later) {
        SortedMap<String, String> after = of(later);
        var replaced = new TreeMap<String, String>();
        of(earlier)
                .forEach((name, old) -> Optional.ofNullable(after.get(name))
                        .filter(value -> !in(name, value).equals(in(name, old)))
                        .flatMap(value -> isNamedLikeOne(name) ? Optional.of(value) : withLoginOf(value, old))
                        .ifPresent(value -> replaced.put(name, value)));
        return replaced;
    }

    /** Empty if the URLs have different hosts, because the password of another server replaces nothing. */
    private static Optional<String> withLoginOf(String source, String url) {
        Matcher later = IN_URL.matcher(source);
        Matcher earlier = IN_URL.matcher(url);
        return later.find() && earlier.find() && later.group("host").equals(earlier.group("host"))
                ? Optional.of(url.substring(0, earlier.start("login"))
                        + later.group("login")
                        + url.substring(earlier.end("login")))
                : Optional.empty();
    }

    /** The variables that hold a password, with their whole values. */
    public static SortedMap<String, String> of(ServiceSpec spec) {
        var found = new TreeMap<String, String>();
        for (String entry : spec.container().command().environment()) {
            String[] parts = entry.split("=", 2);
            if (parts.length == 2 && in(parts[0], parts[1]).isPresent()) {
                found.put(parts[0], parts[1]);
            }
        }
        return found;
    }

    /** Returns the spec with these values for variables that it has. */
    public static ServiceSpec with(ServiceSpec spec, SortedMap<String, String> values) {
        if (values.isEmpty()) {
            return spec;
        }
        Command command = spec.container().command();
        List<String> environment = command.environment().stream()
                .map(entry -> {
                    String name = entry.split("=", 2)[0];
                    return values.containsKey(name) ? name + "=" + values.get(name) : entry;
                })
                .toList();
        return spec.withContainer(spec.container().withCommand(command.withEnvironment(environment)));
    }
}
