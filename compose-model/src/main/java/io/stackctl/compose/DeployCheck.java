package io.stackctl.compose;

import io.stackctl.compose.model.Deploy;
import io.stackctl.compose.model.Healthcheck;
import io.stackctl.compose.model.Located;
import io.stackctl.compose.model.Port;
import io.stackctl.compose.model.Service;
import io.stackctl.diagnostic.Code;
import io.stackctl.diagnostic.Diagnostic;
import io.stackctl.diagnostic.Diagnostics;
import io.stackctl.diagnostic.Suggestion;
import io.stackctl.spec.AddressText;
import io.stackctl.spec.Constraint;
import io.stackctl.spec.Lease;
import io.stackctl.spec.PortSpec;
import io.stackctl.yaml.Span;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Validates a service's modes, policies and resource limits, using the same bounds as a Docker swarm manager. */
final class DeployCheck {
    private static final List<String> MODES = List.of("replicated", "global", "replicated-job", "global-job");
    private static final List<String> CONDITIONS = List.of("none", "on-failure", "any");
    private static final List<String> FAILURE_ACTIONS = List.of("pause", "continue", "rollback");
    private static final List<String> ENDPOINT_MODES = List.of("vip", "dnsrr");
    private static final List<String> PROTOCOLS = List.of("tcp", "udp", "sctp");
    private static final List<String> PUBLISH_MODES = List.of("ingress", "host");
    private static final List<String> PROXY_PROTOCOLS = List.of("v2");
    private static final int MAX_CPU_FRACTION_DIGITS = 9;
    private static final long MIN_MEMORY = 4L << 20;

    private final Service service;
    private final Deploy deploy;
    private final ComposeDialect dialect;
    private final Diagnostics.Collector diagnostics;

    DeployCheck(Service service, ComposeDialect dialect, Diagnostics.Collector diagnostics) {
        this.service = service;
        this.deploy = service.deploy();
        this.dialect = dialect;
        this.diagnostics = diagnostics;
    }

    void check() {
        checkMode();
        deploy.limits().ifPresent(this::checkResources);
        deploy.reservations().ifPresent(this::checkResources);
        if (deploy.restartPolicy().isEmpty()) {
            service.restart()
                    .filter(restart -> LegacyRestart.parse(restart.value()).isEmpty())
                    .ifPresent(restart -> report(
                            restart.span(),
                            Code.INVALID_RESTART,
                            "`" + restart.value() + "` is not a valid restart policy",
                            "use no, always, on-failure, on-failure:3 or unless-stopped"));
        }
        deploy.update().ifPresent(this::checkRollout);
        deploy.rollback().ifPresent(this::checkRollout);
        deploy.rollback().ifPresent(this::checkRollbackAction);
        deploy.restartPolicy().ifPresent(policy -> {
            requireNonNegative("delay", policy.delay());
            requireNonNegative("window", policy.window());
        });
        if (dialect != ComposeDialect.DOCKER_STACK) {
            checkManagerRules();
        }
    }

    /** Checks values that Docker's CLI sends unchecked and its manager rejects. */
    private void checkManagerRules() {
        requireOneOf("endpoint_mode", deploy.endpointMode(), ENDPOINT_MODES);
        deploy.update().ifPresent(rollout -> requireOneOf("failure_action", rollout.failureAction(), FAILURE_ACTIONS));
        deploy.rollback()
                .ifPresent(rollout -> requireOneOf("failure_action", rollout.failureAction(), FAILURE_ACTIONS));
        deploy.restartPolicy()
                .ifPresent(policy ->
                        requireOneOf("condition", policy.condition().map(RestartConditions::canonical), CONDITIONS));
        deploy.placement().constraints().forEach(this::checkConstraint);
        service.healthcheck().ifPresent(this::checkHealthcheck);
        requireNonNegative("stop_grace_period", service.command().stopGracePeriod());
        service.timings().drain().ifPresent(drain -> checkMinDuration("x-drain", drain, Duration.ZERO));
        service.timings()
                .progressDeadline()
                .ifPresent(deadline -> checkMinDuration("x-progress-deadline", deadline, Duration.ofSeconds(1)));
        service.timings().lease().ifPresent(this::checkLease);
        service.schedule().ifPresent(schedule -> ScheduleExtension.check(schedule, deploy, diagnostics));
        checkPorts();
    }

    private void checkMinDuration(String key, Located<String> setting, Duration minimum) {
        Optional<Duration> duration = GoDurations.parse(setting.value());
        if (duration.isEmpty() || duration.get().compareTo(minimum) < 0) {
            report(
                    setting.span(),
                    Code.INVALID_DURATION,
                    "`" + key + "` must be a duration of at least " + GoDurations.print(minimum),
                    "for example, `30s`");
        }
    }

    /** A lease guarantees at most one running task per slot, so it requires replicated mode and stop-first order. */
    private void checkLease(Located<String> setting) {
        checkMinDuration("x-lease", setting, Lease.LEAST);
        deploy.mode()
                .filter(mode -> !mode.value().equalsIgnoreCase("replicated"))
                .ifPresent(mode -> report(
                        setting.span(),
                        Code.CONFLICTING_KEYS,
                        "`x-lease` cannot be used with mode `" + mode.value() + "`",
                        "only tasks of a replicated service are rescheduled on other nodes"));
        Stream.of(deploy.update(), deploy.rollback())
                .flatMap(Optional::stream)
                .flatMap(rollout -> rollout.order().stream())
                .filter(order -> order.value().equalsIgnoreCase("start-first"))
                .forEach(order -> report(
                        order.span(),
                        Code.CONFLICTING_KEYS,
                        "`x-lease` cannot be used with `order: start-first`, which runs two tasks in a slot at the same time",
                        "use `stop-first`"));
    }

    /** Modes are case-sensitive, as in Docker. Only {@code replicated} is not, because released versions deployed it. */
    private void checkMode() {
        String mode = deploy.mode().map(Located::value).orElse("replicated");
        if (!MODES.contains(mode) && !mode.equalsIgnoreCase("replicated")) {
            deploy.mode().ifPresent(setting -> reportInvalidValue("mode", setting, MODES));
        } else if (mode.startsWith("global") && deploy.replicas().isPresent()) {
            report(
                    deploy.replicas().get().span(),
                    Code.INVALID_MODE,
                    "`replicas` cannot be used with mode `" + mode + "`",
                    "a " + mode + " service has one task on each node");
        }
    }

    /**
     * Warns about {@code failure_action: rollback} in {@code rollback_config}, because a rollback is never rolled back.
     * Docker accepts the value and pauses instead.
     */
    private void checkRollbackAction(Deploy.Rollout rollout) {
        rollout.failureAction()
                .filter(action -> action.value().equalsIgnoreCase("rollback"))
                .ifPresent(action -> report(
                        action.span(),
                        Code.IGNORED_KEY,
                        "a failed rollback cannot be rolled back",
                        "the rollback pauses instead; use `pause` or `continue`"));
    }

    private void checkRollout(Deploy.Rollout rollout) {
        requireNonNegative("delay", rollout.delay());
        requireNonNegative("monitor", rollout.monitor());
        rollout.maxFailureRatio()
                .filter(ratio -> dialect != ComposeDialect.DOCKER_STACK && (ratio.value() < 0 || ratio.value() > 1))
                .ifPresent(ratio -> report(
                        ratio.span(),
                        Code.INVALID_NUMBER,
                        "`max_failure_ratio` must be between 0 and 1",
                        "0.1 means 10%"));
    }

    private void checkResources(Deploy.Resources resources) {
        resources.cpus().ifPresent(cpus -> {
            Optional<BigDecimal> number = Cpus.parse(cpus.value());
            if (number.isEmpty() || number.get().stripTrailingZeros().scale() > MAX_CPU_FRACTION_DIGITS) {
                report(
                        cpus.span(),
                        Code.INVALID_RESOURCES,
                        "`" + cpus.value() + "` is not a valid number of CPUs",
                        "for example, `0.5`");
            } else if (dialect != ComposeDialect.DOCKER_STACK
                    && number.get().signum() != 0
                    && number.get().compareTo(new BigDecimal("0.001")) < 0) {
                report(cpus.span(), Code.INVALID_RESOURCES, "`cpus` must be at least 0.001", "increase the value");
            }
        });
        resources
                .memory()
                .filter(memory -> dialect != ComposeDialect.DOCKER_STACK && memory.value() < MIN_MEMORY)
                .ifPresent(memory -> report(
                        memory.span(),
                        Code.INVALID_RESOURCES,
                        "`memory` must be at least 4 MiB",
                        "increase the value"));
    }

    private void checkConstraint(Located<String> constraint) {
        if (Constraint.parse(constraint.value()) instanceof Constraint.Parsed.Invalid(var reason)) {
            report(
                    constraint.span(),
                    Code.INVALID_CONSTRAINT,
                    "invalid placement constraint: " + reason,
                    "for example, `node.labels.zone==a` or `node.role!=manager`");
        }
    }

    private void checkHealthcheck(Healthcheck check) {
        List.of(check.interval(), check.timeout(), check.startPeriod(), check.startInterval())
                .forEach(setting -> setting.filter(duration ->
                                !duration.value().isZero() && duration.value().compareTo(Duration.ofMillis(1)) < 0)
                        .ifPresent(duration -> report(
                                duration.span(),
                                Code.INVALID_HEALTHCHECK,
                                "a health check duration must be 0 or at least 1ms",
                                "increase the value")));
    }

    private void checkPorts() {
        Map<String, Port> published = new HashMap<>();
        boolean dnsrr = deploy.endpointMode()
                .filter(mode -> mode.value().equalsIgnoreCase("dnsrr"))
                .isPresent();
        for (Port port : service.ports()) {
            requireOneOf("protocol", port.protocol(), PROTOCOLS);
            requireOneOf("mode", port.mode(), PUBLISH_MODES);
            String mode = port.mode().map(Located::value).orElse("ingress");
            if (dnsrr && mode.equalsIgnoreCase("ingress")) {
                report(
                        port.span(),
                        Code.CONFLICTING_KEYS,
                        "`endpoint_mode: dnsrr` cannot publish a port in ingress mode",
                        "add `mode: host`, or use vip");
            }
            port.parkTimeout().ifPresent(time -> checkConnectionHoldTime(port, time));
            requireOneOf(PortNormalizer.PROXY_PROTOCOL, port.proxyProtocol(), PROXY_PROTOCOLS);
            port.proxyProtocol().ifPresent(setting -> requireIngressTcp(port, PortNormalizer.PUBLISH, setting.span()));
            long number = port.published().orElse(0L);
            String protocol = port.protocol().map(Located::value).orElse("tcp");
            String key = number + "/" + protocol.toLowerCase(Locale.ROOT);
            Optional<Port> earlier =
                    number == 0 ? Optional.empty() : Optional.ofNullable(published.putIfAbsent(key, port));
            earlier.ifPresent(first -> diagnostics.add(
                    Diagnostic.at(port.span(), Code.DUPLICATE_PORT, "port " + key + " is published twice")
                            .withLabel(duplicatePortRemedy(first, port))
                            .withRelated(first.span(), "first published here")));
        }
    }

    private static String duplicatePortRemedy(Port first, Port second) {
        return AddressText.ofPort(first.hostAddress()).equals(AddressText.ofPort(second.hostAddress()))
                ? "remove one entry, or give it a different published port"
                : "a service can publish a port on one address or on all; give each address a different published port,"
                        + " or keep one entry without an address, which opens the port on all addresses";
    }

    private void checkConnectionHoldTime(Port port, Located<Duration> time) {
        if (time.value().isNegative() || time.value().compareTo(PortSpec.MAX_PARK_TIMEOUT) > 0) {
            report(
                    time.span(),
                    Code.INVALID_DURATION,
                    "`x-park` must be between 0s and " + GoDurations.print(PortSpec.MAX_PARK_TIMEOUT),
                    "for example, `30s`");
        }
        requireIngressTcp(port, "x-park", time.span());
    }

    /**
     * Reports {@code key} unless the port is a TCP port in ingress mode: host-mode ports bypass the routing mesh, and
     * only TCP has connections.
     */
    private void requireIngressTcp(Port port, String key, Span span) {
        var mode = port.mode().map(Located::value).orElse("ingress");
        var protocol = port.protocol().map(Located::value).orElse("tcp");
        if (!mode.equalsIgnoreCase("ingress") || !protocol.equalsIgnoreCase("tcp")) {
            report(
                    span,
                    Code.CONFLICTING_KEYS,
                    "`" + key + "` requires a TCP port in mode `ingress`",
                    "this port is " + protocol + " in mode " + mode);
        }
    }

    private void requireOneOf(String key, Optional<Located<String>> value, List<String> allowed) {
        value.filter(setting -> !allowed.contains(setting.value().toLowerCase(Locale.ROOT)))
                .ifPresent(setting -> reportInvalidValue(key, setting, allowed));
    }

    private void reportInvalidValue(String key, Located<String> setting, List<String> allowed) {
        report(
                setting.span(),
                Code.INVALID_MODE,
                "`" + setting.value() + "` is not a valid value for `" + key + "`",
                Suggestion.didYouMean(setting.value(), allowed).orElse("use " + String.join(", ", allowed)));
    }

    private void requireNonNegative(String key, Optional<Located<Duration>> duration) {
        duration.filter(setting -> setting.value().isNegative())
                .ifPresent(setting -> report(
                        setting.span(), Code.INVALID_DURATION, "`" + key + "` must not be negative", "use 0s or more"));
    }

    private void report(Span span, Code code, String message, String label) {
        diagnostics.add(Diagnostic.at(span, code, message).withLabel(label));
    }
}
