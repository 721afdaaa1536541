package io.stackctl.wire.engine;

import io.stackctl.spec.FileReference;
import io.stackctl.spec.Healthcheck;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.text.ImageName;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Refuses the values that Docker's clients leave to the manager to check. */
final class SwarmRules {
    private static final long MIN_NANO_CPUS = 1_000_000;
    private static final Duration MIN_HEALTH_DURATION = Duration.ofMillis(1);
    private static final List<String> PROPAGATIONS =
            List.of("private", "rprivate", "shared", "rshared", "slave", "rslave");

    private SwarmRules() {}

    /** Allows the problems that {@code previous} already has, so that an existing service can still be scaled. */
    static void check(ServiceSpec spec, ServiceSpec previous) throws SpecException {
        var problems = new ArrayList<>(problems(spec));
        problems.removeAll(problems(previous));
        if (!problems.isEmpty()) {
            throw new SpecException(problems.getFirst());
        }
    }

    private static List<String> problems(ServiceSpec spec) {
        var problems = new ArrayList<String>();
        var container = spec.container();
        if (!ImageName.isId(container.image())
                && !ImageName.parse(container.image()).isValid()) {
            problems.add("ContainerSpec: \"" + container.image() + "\" is not a valid repository/tag");
        }
        for (long cpus : List.of(
                spec.resources().limit().nanoCpus(),
                spec.resources().reservation().nanoCpus())) {
            if (cpus != 0 && cpus < MIN_NANO_CPUS) {
                problems.add("invalid cpu value "
                        + BigDecimal.valueOf(cpus, 9).stripTrailingZeros().toPlainString()
                        + ": Must be at least 0.001");
            }
        }
        if (spec.networks().stream().anyMatch(attachment -> attachment.network().isEmpty())) {
            problems.add("malformed network attachment: set Target to the name or ID of a network");
        }
        if (spec.forceUpdate() < 0) {
            problems.add("TaskSpec: ForceUpdate cannot be negative");
        }
        container.healthcheck().ifPresent(check -> problems.addAll(health(check)));
        for (var mount : container.mounts()) {
            if (mount instanceof MountSpec.Bind bind) {
                bind.propagation()
                        .filter(mode -> !PROPAGATIONS.contains(mode))
                        .ifPresent(mode -> problems.add("invalid MountPropagation: \"" + mode + "\": must be one of "
                                + String.join(", ", PROPAGATIONS)));
            }
        }
        problems.addAll(files("secret", container.secrets()));
        problems.addAll(files("config", container.configs()));
        return problems;
    }

    private static List<String> health(Healthcheck check) {
        return Stream.of(
                        tooShort("Interval", check.interval()),
                        tooShort("Timeout", check.timeout()),
                        tooShort("StartPeriod", check.startPeriod()),
                        tooShort("StartInterval", check.startInterval()))
                .flatMap(Optional::stream)
                .toList();
    }

    private static Optional<String> tooShort(String field, Optional<Duration> duration) {
        return duration.filter(time -> !time.isZero() && time.compareTo(MIN_HEALTH_DURATION) < 0)
                .map(_ -> "ContainerSpec: " + field + " in HealthConfig cannot be less than 1ms");
    }

    private static List<String> files(String kind, List<FileReference> files) {
        return files.stream()
                .filter(file -> file.target().isEmpty())
                .map(file -> "malformed file " + kind + " reference: set File.Name for " + file.name())
                .toList();
    }
}
