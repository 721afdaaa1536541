package io.stackctl.policy;

import io.stackctl.cluster.reason.Advice;
import java.util.regex.Pattern;

/**
 * A setting that the deploy role may not use without a {@link Permission}.
 *
 * @param section the top-level compose key of the object: {@link #SERVICES}, {@code networks}, {@code secrets} or
 *     {@code configs}
 * @param name the object's name in the cluster
 * @param key the compose key of the setting within the object; empty for the object itself
 * @param item identifies the entry if the key has several, such as a mount's target; otherwise empty
 */
public record Violation(String section, String name, String key, String item, Permission needs) {
    public static final String SERVICES = "services";
    private static final Pattern SHELL_WORD = Pattern.compile("[\\w=:/.,@+-]+");

    static Violation ofService(String service, String key, String item, Permission.Kind kind, String value) {
        return new Violation(SERVICES, service, key, item, new Permission(kind, value));
    }

    /** What is refused and how to permit it. */
    public String text() {
        return advice().text();
    }

    public Advice advice() {
        return Advice.of(section.replaceFirst("s$", "") + " " + name + " uses " + needs.description(), remedy());
    }

    private String remedy() {
        var text = needs.text();
        return "an admin can permit it with --allow "
                + (SHELL_WORD.matcher(text).matches() ? text : "'" + text.replace("'", "'\\''") + "'");
    }
}
