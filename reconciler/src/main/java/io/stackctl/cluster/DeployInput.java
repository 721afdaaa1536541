package io.stackctl.cluster;

import java.util.List;

/**
 * A file or variable that a deploy read for a service. It holds only names, never a value or a digest of one.
 *
 * @param name a variable's name, or a file's path relative to the project; empty for a temporary file. The first file's path
 *     starts with a slash if it is relative to its Git repository
 * @param settings the settings of the service that it determines, such as {@code environment PASSWORD}. An env file also
 *     lists the variables that it supplies, as {@link #settingOf} writes them
 */
public record DeployInput(Kind kind, String name, List<String> settings) {
    /** The entry of {@code settings} by which an env file says that it differed from what Git tracks, or was not tracked. */
    public static final String UNCOMMITTED = settingOf("");

    /** How the deploy came to read it. */
    public enum Kind {
        /** The first compose file. */
        MAIN_FILE,
        /** A later compose file that the user named. */
        OVERRIDE,
        /** An override file that was found beside the main file. */
        FOUND_OVERRIDE,
        /** A file of variables for interpolation. */
        ENV_FILE,
        /** A service's {@code env_file} that need not exist. */
        OPTIONAL_ENV_FILE,
        /** A variable that a file refers to, or an entry of a service's {@code env_file}. */
        VARIABLE,
        /** A variable of the shell from which docker stack would fill an empty {@code environment} entry. */
        SHELL_VALUE;

        public boolean isVariable() {
            return this == VARIABLE || this == SHELL_VALUE;
        }

        public boolean isComposeFile() {
            return this == MAIN_FILE || this == OVERRIDE || this == FOUND_OVERRIDE;
        }
    }

    public DeployInput {
        settings = List.copyOf(settings);
    }

    public boolean isTemporary() {
        return name.isEmpty();
    }

    /** Whether both are the same variable or file. A temporary file has no identity. */
    public boolean isSameAs(DeployInput other) {
        if (isTemporary()
                || other.isTemporary()
                || !(kind == other.kind || (kind.isComposeFile() && other.kind.isComposeFile()))) {
            return false;
        }
        return (kind == Kind.MAIN_FILE || other.kind == Kind.MAIN_FILE)
                ? isSamePath(name, other.name)
                : name.equals(other.name);
    }

    /** Outside a repository, a first file's path depends on the working directory, so only its end can be compared. */
    public static boolean isSamePath(String first, String second) {
        return (first.startsWith("/") && second.startsWith("/"))
                ? first.equals(second)
                : (("/" + first).endsWith("/" + second) || ("/" + second).endsWith("/" + first));
    }

    /** The entry of {@code settings} by which an env file says that it supplies the variable. */
    public static String settingOf(String variable) {
        return "$" + variable;
    }

    /** The name as users write it. */
    public String label() {
        return name.startsWith("/") ? name.substring(1) : name;
    }
}
