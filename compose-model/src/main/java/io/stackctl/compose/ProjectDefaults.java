package io.stackctl.compose;

import io.stackctl.compose.model.Located;
import io.stackctl.diagnostic.Code;
import io.stackctl.spec.project.ExposedPorts;
import io.stackctl.spec.project.ProjectLabels;
import io.stackctl.spec.project.ProjectLifecycle;
import io.stackctl.yaml.Yaml;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Applies the defaults of docker compose to one service, and translates the keys that a stack expresses differently.
 */
final class ProjectDefaults {
    /** The kernel's default CPU period in microseconds. */
    private static final String DEFAULT_CPU_PERIOD = "100000";

    private static final int CPU_FRACTION_DIGITS = 3;

    private ProjectDefaults() {}

    static Yaml.Mapping apply(Yaml.Key name, Yaml.Mapping service, Context context) {
        return cpuQuota(
                expose(
                        pullPolicy(
                                networkMode(healthcheck(addRestartWithLabel(restart(name, selinuxLabels(service)))))),
                        context),
                context);
    }

    /**
     * Defaults the restart condition to {@code none}, because Compose does not restart a container unless the file sets
     * a restart policy. Jobs and scheduled services keep their own defaults. So does an exported project, which has the
     * lifecycle label and omits the default policy of a stack. A label records that the key is missing, because a server then outlasts a drain or a reboot.
     */
    private static Yaml.Mapping restart(Yaml.Key name, Yaml.Mapping service) {
        ValueReader reader = ValueReader.of(service);
        ValueReader deploy = reader.section("deploy");
        boolean runsToCompletion = deploy.text("mode").orElse("").endsWith("-job") || reader.has(ScheduleExtension.KEY);
        boolean exported = deploy.section("labels").has(ProjectLifecycle.LABEL);
        String restart = reader.text("restart").orElse(runsToCompletion || exported ? "" : "no");
        if (deploy.has("restart_policy") || !restart.equals("no")) {
            return service;
        }
        Yaml.Mapping neverRestarted = Trees.put(
                service.without("restart"),
                List.of("deploy", "restart_policy", "condition"),
                Yaml.Scalar.text("none", name.span()));
        return reader.text("restart").isPresent()
                ? neverRestarted
                : Trees.put(
                        neverRestarted,
                        List.of("deploy", "labels", ProjectLabels.RESTART_KEY),
                        Yaml.Scalar.text(ProjectLabels.RESTART_OMITTED, name.span()));
    }

    /** Turns {@code restart: true} of dependencies into a service label. */
    private static Yaml.Mapping addRestartWithLabel(Yaml.Mapping service) {
        if (!(service.get("depends_on").orElse(null) instanceof Yaml.Mapping dependencies)) {
            return service;
        }
        Yaml.Mapping rest = service.with(
                "depends_on",
                Trees.mapValues(dependencies, entry -> ((Yaml.Mapping) entry.value()).without("restart")));
        String names = dependencies.entries().keySet().stream()
                .filter(other -> ValueReader.of(dependencies).section(other).flag("restart"))
                .map(other -> other.replace('.', '-'))
                .sorted()
                .collect(Collectors.joining(","));
        return names.isEmpty()
                ? rest
                : Trees.put(
                        rest,
                        List.of("deploy", "labels", ProjectLifecycle.RESTART_WITH_LABEL),
                        Yaml.Scalar.text(names, dependencies.span()));
    }

    /** Turns {@code :z} and {@code :Z} into service labels. */
    private static Yaml.Mapping selinuxLabels(Yaml.Mapping service) {
        Yaml.Mapping result = service;
        for (Yaml item : ValueReader.of(service).items("volumes")) {
            if (!(item instanceof Yaml.Mapping mount)) {
                continue;
            }
            Optional<Yaml> option = Trees.child(mount, "bind").get("selinux");
            if (option.isPresent()) {
                String key = ProjectLabels.OfTarget.SELINUX.key(
                        ValueReader.of(mount).text("target").orElse(""));
                result = Trees.put(result, List.of("deploy", "labels", key), option.get());
            }
        }
        return result;
    }

    /** Turns {@code expose} into a container label. */
    private static Yaml.Mapping expose(Yaml.Mapping service, Context context) {
        ValueReader reader = ValueReader.of(service);
        var valid = new TreeSet<String>();
        for (Located<String> entry : reader.locatedTexts("expose")) {
            if (ExposedPorts.isValid(entry.value())) {
                valid.add(entry.value());
            } else {
                context.warn(
                        entry.span(),
                        Code.IGNORED_KEY,
                        "this entry of `expose` is not a port and has no effect",
                        "write a port or a range, such as 80 or 7000-7005/udp; `ports` publishes a port");
            }
        }
        return valid.isEmpty()
                ? service
                : Trees.put(
                        service.without("expose"),
                        List.of("labels", ExposedPorts.LABEL),
                        Yaml.Scalar.text(String.join(",", valid), reader.valueSpan("expose")));
    }

    private static Yaml.Mapping healthcheck(Yaml.Mapping service) {
        Yaml.Mapping check = Trees.child(service, "healthcheck");
        return ValueReader.of(check).flag("disable") ? service.with("healthcheck", check.without("test")) : service;
    }

    /**
     * Drops a {@code network_mode} of {@code bridge} or {@code default}, so that the service uses the stack's default
     * network: the engine's default bridge does not reach other nodes.
     */
    private static Yaml.Mapping networkMode(Yaml.Mapping service) {
        String mode = ValueReader.of(service).text("network_mode").orElse("");
        return mode.equals("bridge") || mode.equals("default") ? service.without("network_mode") : service;
    }

    /**
     * Drops a {@code pull_policy} that asks for a build or a periodic pull, because every deploy already builds images
     * and checks the registry.
     */
    private static Yaml.Mapping pullPolicy(Yaml.Mapping service) {
        String policy = ValueReader.of(service).text("pull_policy").orElse("");
        return policy.matches("build|refresh|daily|weekly|every_.*") ? service.without("pull_policy") : service;
    }

    private static Yaml.Mapping cpuQuota(Yaml.Mapping service, Context context) {
        ValueReader reader = ValueReader.of(service);
        Yaml.Mapping rest = service.without("cpu_quota").without("cpu_period");
        String quota = reader.text("cpu_quota").orElse("0");
        String period =
                reader.text("cpu_period").filter(text -> !text.equals("0")).orElse(DEFAULT_CPU_PERIOD);
        if (quota.equals("0") || quota.equals("-1")) {
            return rest;
        }
        if (!quota.matches("[1-9][0-9]{0,11}") || !period.matches("[1-9][0-9]{0,11}")) {
            context.reject(
                    reader.valueSpan("cpu_quota"),
                    Code.INVALID_NUMBER,
                    "`cpu_quota` and `cpu_period` must be numbers of microseconds",
                    "or use `cpus`");
            return rest;
        }
        if (reader.section("deploy").section("resources").section("limits").has("cpus")) {
            context.reject(
                    reader.keySpan("cpu_quota"),
                    Code.CONFLICTING_KEYS,
                    "`cpu_quota` conflicts with `cpus`",
                    "keep one of them");
            return rest;
        }
        BigDecimal cpus = new BigDecimal(quota).divide(new BigDecimal(period), CPU_FRACTION_DIGITS, RoundingMode.UP);
        return Trees.put(
                rest,
                List.of("deploy", "resources", "limits", "cpus"),
                Yaml.Scalar.text(cpus.stripTrailingZeros().toPlainString(), reader.valueSpan("cpu_quota")));
    }
}
