package io.stackctl.wire;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Properties;

/**
 * Identifies a build of the project. The CLI and the daemon exchange these values.
 *
 * @param version such as {@code 1.2.0}
 * @param commit the full commit ID, with {@code -dirty} if there were uncommitted changes; empty if unknown
 */
public record Build(String version, String commit) {
    /** A resource that Maven writes into the launcher's jar. */
    private static final String FILE = "/stackctl.properties";

    /** The length of an abbreviated commit ID. */
    private static final int SHORT_COMMIT_LENGTH = 12;

    /** The running build. */
    public static final Build CURRENT = read();

    private static Build read() {
        var properties = new Properties();
        try (var file = Build.class.getResourceAsStream(FILE)) {
            if (file != null) {
                properties.load(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new Build(
                properties.getProperty("git.build.version", "development"),
                properties.getProperty("git.commit.id.describe", ""));
    }

    /** Returns the abbreviated commit ID, or an empty string if it is unknown. */
    public String shortCommit() {
        int dash = commit.indexOf('-');
        return dash < 0
                ? commit.substring(0, Math.min(SHORT_COMMIT_LENGTH, commit.length()))
                : commit.substring(0, Math.min(SHORT_COMMIT_LENGTH, dash)) + commit.substring(dash);
    }

    /** Returns whether the versions match, and the commits too if both are known. */
    public boolean matches(Build other) {
        return version.equals(other.version)
                && (commit.isEmpty() || other.commit.isEmpty() || commit.equals(other.commit));
    }

    /** Returns a text such as {@code 1.2.0 (commit 0123456789ab)}. */
    @Override
    public String toString() {
        return commit.isEmpty() ? version : version + " (commit " + shortCommit() + ")";
    }
}
