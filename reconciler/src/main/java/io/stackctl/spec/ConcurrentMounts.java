package io.stackctl.spec;

import java.util.SortedMap;
import java.util.TreeMap;

/** The mounts whose files two versions of a service may use at once. Service labels list them, so a change replaces no task. */
public final class ConcurrentMounts {
    /** Followed by the mount's path in the container; the value is {@code true}. {@code x-concurrent} sets it. */
    public static final String LABEL = "io.stackctl.concurrent:";

    private ConcurrentMounts() {}

    public static String key(String target) {
        return LABEL + AnonymousVolumes.normalizePath(target);
    }

    public static boolean includes(ServiceSpec spec, String target) {
        SortedMap<String, String> following = spec.labels().tailMap(LABEL);
        return !following.isEmpty()
                && following.firstKey().startsWith(LABEL)
                && "true".equals(following.get(key(target)));
    }

    public static ServiceSpec with(ServiceSpec spec, String target) {
        var labels = new TreeMap<>(spec.labels());
        labels.put(key(target), "true");
        return spec.withLabels(labels);
    }
}
