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
    private static final Pattern IN_URL = Pattern.compile("://[^/@:\\s]*+:([^/@\\s]++)@");

    private Passwords() {}

    /** The password in a variable; empty if it holds none. */
    public static Optional<String> in(String name, String value) {
        if (isNamedLikeOne(name)) {
            return Optional.of(value).filter(text -> !text.isEmpty());
        }
        Matcher url = IN_URL.matcher(value);
        return url.find() ? Optional.of(url.group(1)) : Optional.empty();
    }

    public static boolean isNamedLikeOne(String variable) {
        return variable.toUpperCase(Locale.ROOT).contains("PASSW");
    }

    /** The variables in which {@code later} has another password than {@code earlier}, with their later values. */
    public static SortedMap<String, String> replaced(ServiceSpec earlier, ServiceSpec later) {
        SortedMap<String, String> before = of(earlier);
        SortedMap<String, String> replaced = of(later);
        replaced.entrySet()
                .removeIf(entry -> Optional.ofNullable(before.get(entry.getKey()))
                        .filter(old -> !in(entry.getKey(), old).equals(in(entry.getKey(), entry.getValue())))
                        .isEmpty());
        return replaced;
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
