package io.stackctl.plan;

import io.stackctl.spec.ServiceSpec;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/** What live services reveal about whether they were deployed with an override file. Later constants weigh more. */
public enum OverrideEvidence {
    /** The file makes no difference to them, or they match neither alternative. */
    NONE,
    /** They lack something that the file sets. */
    DEPLOYED_WITHOUT,
    /** They have something that only the file sets. This weighs most, because the file may have been edited since. */
    DEPLOYED_WITH;

    /** {@code with} and {@code without} are the services as converted from the files with and without the override. */
    public static OverrideEvidence of(List<ServiceSpec> live, List<ServiceSpec> with, List<ServiceSpec> without) {
        if (with.stream().allMatch(spec -> named(live, spec).isEmpty())) {
            return NONE;
        }
        OverrideEvidence evidence = NONE;
        for (ServiceSpec spec : with) {
            Optional<ServiceSpec> running = named(live, spec);
            Optional<ServiceSpec> plain = named(without, spec);
            if (plain.isEmpty()) {
                evidence = evidence.and(running.isPresent() ? DEPLOYED_WITH : DEPLOYED_WITHOUT);
            } else if (running.isPresent()) {
                evidence = evidence.and(compare(values(running.get()), values(spec), values(plain.get())));
            }
        }
        return evidence;
    }

    private static OverrideEvidence compare(
            Map<String, String> live, Map<String, String> with, Map<String, String> without) {
        var paths = new TreeSet<>(with.keySet());
        paths.addAll(without.keySet());
        paths.removeIf(path -> Objects.equals(with.get(path), without.get(path)));
        OverrideEvidence evidence = NONE;
        for (String path : paths) {
            if (Objects.equals(live.get(path), without.get(path))) {
                evidence = evidence.and(DEPLOYED_WITHOUT);
            } else if (Objects.equals(live.get(path), with.get(path)) || !without.containsKey(path)) {
                evidence = evidence.and(DEPLOYED_WITH);
            }
        }
        return evidence;
    }

    /** Reduces what a deploy rewrites, namely digests, versions and the kinds of mounts, to what the files determine. */
    private static Map<String, String> values(ServiceSpec spec) {
        var values = new TreeMap<String, String>();
        ServiceFields.of(spec.normalized()).all().forEach((path, field) -> values.put(path, field.text()));
        values.keySet().removeIf(path -> path.startsWith("secrets ") || path.startsWith("configs "));
        values.put("image", spec.container().image().split("@", 2)[0]);
        spec.container().mounts().forEach(mount -> values.put("volumes " + mount.target(), ""));
        spec.container().configs().forEach(file -> values.put("volumes " + file.target(), ""));
        spec.container().secrets().forEach(file -> values.put("secrets " + file.name(), ""));
        return values;
    }

    private static Optional<ServiceSpec> named(List<ServiceSpec> specs, ServiceSpec wanted) {
        return specs.stream().filter(spec -> spec.name().equals(wanted.name())).findFirst();
    }

    private OverrideEvidence and(OverrideEvidence other) {
        return compareTo(other) >= 0 ? this : other;
    }
}
