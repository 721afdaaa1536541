package io.stackctl.wire;

/**
 * Names the place where the CLI found registry credentials. The name is a field of the credentials' JSON, so that
 * daemons of every version store and deliver it with them. Docker Engine ignores the field.
 */
public final class LoginSource {
    /** The JSON field. Its value is {@link #VARIABLE}, {@link #FILE} or the program name of a credential helper. */
    public static final String FIELD = "stackctl_source";

    public static final String VARIABLE = "DOCKER_AUTH_CONFIG";
    public static final String FILE = "config.json";

    private LoginSource() {}
}
