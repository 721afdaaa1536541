package io.stackctl.policy;

import java.util.Arrays;
import java.util.Collection;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * One thing that the {@code deploy} role may use only if an admin allows it. Its text is the argument of {@code --allow}.
 *
 * @param value compared exactly, unless its kind says otherwise; empty only for {@link Kind#PRIVILEGED}
 */
public record Permission(Kind kind, String value) {
    /** The suffix of the value for a read-only bind mount. */
    static final String READ_ONLY = ":ro";

    /** What a permission covers. "Outside" means that the object belongs to none of the caller's stacks. */
    public enum Kind {
        PRIVILEGED("privileged mode"),
        CAPABILITY("the capability"),
        DEVICE("the host device"),
        DEVICE_RULE("the device cgroup rule"),
        DEVICE_REQUEST("a request for devices of the kind"),
        NAMESPACE("the shared namespace"),
        SECURITY_OPT("the security option"),
        CGROUP_PARENT("the parent cgroup"),
        RUNTIME("the runtime"),
        LOG_DRIVER("the logging driver"),
        BIND("the host path"),
        VOLUME_DRIVER("the volume driver"),
        VOLUME_TYPE("a volume with the file system type"),
        NETWORK_DRIVER("the network driver"),
        NETWORK_OPTION("the network driver option"),
        NETWORK("the outside network"),
        VOLUME("the outside volume"),
        SECRET("the outside secret"),
        CONFIG("the outside config"),
        IMAGE("the outside image"),
        SERVICE("the outside service"),
        LABEL("the reserved label"),
        PREFIX("the outside name prefix"),
        SUBPATH("the volume subpath"),
        /** Its value is a stack pattern. */
        DELETE_VOLUMES("the deletion of the volumes of the stacks");

        private final String description;

        Kind(String description) {
            this.description = description;
        }

        /** Returns the name used in {@code --allow}, such as {@code security-opt}. */
        public String text() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** Parses {@code KIND=VALUE} or {@code privileged}. Returns empty for any other text. */
    public static Optional<Permission> parse(String text) {
        int separator = text.indexOf('=');
        var name = separator < 0 ? text : text.substring(0, separator);
        var value = separator < 0 ? "" : text.substring(separator + 1);
        return Arrays.stream(Kind.values())
                .filter(kind ->
                        kind.text().equals(name) && (kind == Kind.PRIVILEGED ? separator < 0 : !value.isEmpty()))
                .findFirst()
                .map(kind -> kind == Kind.CAPABILITY ? capability(value) : new Permission(kind, value));
    }

    /** Returns an error message for the first value that is not a valid permission. */
    public static Optional<String> problem(Collection<String> texts) {
        var kinds = Arrays.stream(Kind.values())
                .filter(kind -> kind != Kind.PRIVILEGED)
                .map(Kind::text)
                .collect(Collectors.joining(", "));
        return texts.stream()
                .filter(text -> parse(text).isEmpty())
                .findFirst()
                .map(text -> "invalid --allow \"" + text
                        + "\": expected privileged or KIND=VALUE, where KIND is one of " + kinds);
    }

    /** Creates a capability permission. Like the engine, it ignores case and an optional {@code CAP_} prefix. */
    static Permission capability(String name) {
        var upper = name.toUpperCase(Locale.ROOT);
        return new Permission(Kind.CAPABILITY, upper.startsWith("CAP_") ? upper.substring("CAP_".length()) : upper);
    }

    /**
     * Whether an admin who allowed this has also allowed the other permission. A writable host path includes its
     * read-only use.
     */
    boolean covers(Permission other) {
        return equals(other) || (kind == Kind.BIND && other.equals(new Permission(kind, value + READ_ONLY)));
    }

    public String text() {
        return kind == Kind.PRIVILEGED ? kind.text() : kind.text() + "=" + value;
    }

    /** Describes the permission for messages, such as {@code the capability NET_ADMIN}. */
    String description() {
        return value.isEmpty() ? kind.description : kind.description + " " + value;
    }
}
