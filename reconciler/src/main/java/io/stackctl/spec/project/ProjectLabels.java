package io.stackctl.spec.project;

import io.stackctl.spec.ServiceSpec;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Service labels for what Compose takes from a project's directory and file, and a spec cannot express. They replace no task.
 * Those that depend on the client's host are never a change by themselves, so another checkout deploys nothing.
 */
public final class ProjectLabels {
    private static final String OF_CLIENT = "io.stackctl.client.";
    private static final String OF_FILE = "io.stackctl.file.";

    /** Identifies the project's repository or directory. Absent in a spec from a client before 1.3.0. */
    public static final String ORIGIN = OF_CLIENT + "origin";

    /**
     * Says why a service is never restarted: {@link #RESTART_OMITTED} or {@link #RESTART_STATED}. Older clients do not
     * set it, so it is a change only between two specs that both have it.
     */
    public static final String RESTART_KEY = OF_CLIENT + "restart-key";

    public static final String RESTART_OMITTED = "omitted";
    public static final String RESTART_STATED = "stated";

    /** Present if the file has a {@code deploy.restart_policy} whose values {@code restart} could have given too. */
    public static final String RESTART_POLICY = OF_FILE + "restart-policy";

    public static final String CONTAINER_NAME = OF_FILE + "container-name";

    /** The labels that describe one mount or file, whose target ends the key. */
    public enum OfTarget {
        /** The source's {@code UID:GID} on the client. */
        LOCAL_OWNER(OF_CLIENT + "owner:"),
        /** Present if anybody may write to the source directory on the client. */
        WORLD_WRITABLE(OF_CLIENT + "world-writable:"),
        /** Present if a secret is not mounted because its content is empty on the client. */
        EMPTY_SECRET(OF_CLIENT + "empty-secret:"),
        /** Like {@link #EMPTY_SECRET}, for a config. */
        EMPTY_CONFIG(OF_CLIENT + "empty-config:"),
        /** The {@code UID:GID} that the compose file asks for. */
        OWNER(OF_FILE + "owner:"),
        EXECUTABLE(OF_FILE + "executable:"),
        /** {@code z} or {@code Z}. */
        SELINUX(OF_FILE + "selinux:"),
        /** Present if the client has no meaningful owner, so that the container's user takes precedence over {@link #LOCAL_OWNER}. */
        CONTAINER_USER(OF_CLIENT + "container-user:");

        private final String prefix;

        OfTarget(String prefix) {
            this.prefix = prefix;
        }

        public String key(String target) {
            return prefix + target;
        }

        public Optional<String> of(ServiceSpec spec, String target) {
            return Optional.ofNullable(spec.labels().get(key(target)));
        }
    }

    private ProjectLabels() {}

    public static boolean includes(String key) {
        return key.startsWith(OF_CLIENT) || key.startsWith(OF_FILE);
    }

    public static ServiceSpec withoutAny(ServiceSpec spec) {
        return without(spec, ProjectLabels::includes);
    }

    public static ServiceSpec withoutClientLabels(ServiceSpec spec) {
        return without(spec, key -> key.startsWith(OF_CLIENT));
    }

    /** The spec without the labels that do not count when a deploy compares it with {@code other}. */
    public static ServiceSpec comparableWith(ServiceSpec other, ServiceSpec spec) {
        return spec.labels().containsKey(ORIGIN) && other.labels().containsKey(ORIGIN)
                ? without(spec, key -> key.startsWith(OF_CLIENT) && !isComparable(key, other))
                : withoutAny(spec);
    }

    private static boolean isComparable(String clientLabel, ServiceSpec other) {
        return clientLabel.equals(RESTART_KEY) && other.labels().containsKey(RESTART_KEY);
    }

    private static ServiceSpec without(ServiceSpec spec, Predicate<String> omitted) {
        var labels = new TreeMap<>(spec.labels());
        return labels.keySet().removeIf(omitted) ? spec.withLabels(labels) : spec;
    }
}
