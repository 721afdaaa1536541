package io.stackctl.convert;

import io.stackctl.compose.ComposeDialect;
import io.stackctl.compose.model.Access;
import io.stackctl.compose.model.Build;
import io.stackctl.compose.model.Command;
import io.stackctl.compose.model.ComposeFile;
import io.stackctl.compose.model.Healthcheck;
import io.stackctl.compose.model.ImageReference;
import io.stackctl.compose.model.Located;
import io.stackctl.compose.model.Security;
import io.stackctl.compose.model.Service;
import io.stackctl.diagnostic.Diagnostics;
import io.stackctl.option.NumberOption;
import io.stackctl.option.TmpfsLabels;
import io.stackctl.spec.ContainerDns;
import io.stackctl.spec.ContainerSpec;
import io.stackctl.spec.Defaults;
import io.stackctl.spec.DeviceRequest;
import io.stackctl.spec.Hooks;
import io.stackctl.spec.LogDriver;
import io.stackctl.spec.NodeAccess;
import io.stackctl.spec.Privileges;
import io.stackctl.spec.project.ProjectLifecycle;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Converts a service's container settings to a container spec. */
final class ContainerConverter {
    private final StackScope scope;
    private final ComposeFile file;
    private final MountConverter mounts;
    private final SecretConverter secrets;

    private final ComposeDialect dialect;

    ContainerConverter(StackScope scope, ComposeFile file, ComposeDialect dialect, Diagnostics.Collector diagnostics) {
        this.dialect = dialect;
        this.scope = scope;
        this.file = file;
        this.mounts = new MountConverter(scope, file, dialect, diagnostics);
        this.secrets = new SecretConverter(scope);
    }

    ContainerSpec convert(Service service) {
        var spec = new ContainerSpec(
                image(service),
                command(service.command(), service.hooks(), hasLiteralBraces(service)),
                dns(service),
                new TreeMap<>(scope.labels(service.labels())),
                mounts.convert(service),
                secrets.convert(service.secrets(), file.secrets()),
                secrets.convert(service.configs(), file.configs()),
                service.healthcheck().map(ContainerConverter::healthcheck),
                service.command().stopSignal(),
                service.command().stopGracePeriod().map(Located::value).orElse(Defaults.STOP_GRACE),
                privileges(service.security()),
                access(service.access(), service.deviceRequests()),
                service.logging().map(logging -> new LogDriver(logging.driver().orElse(""), logging.options())),
                service.access().pull());
        for (var option : NumberOption.values()) {
            var value = service.access().numbers().get(option.key());
            spec = value == null ? spec : option.set(spec, value);
        }
        return TmpfsLabels.decode(spec);
    }

    private String image(Service service) {
        return service.image()
                .map(Located::value)
                .flatMap(ImageReference::parse)
                .map(ImageReference::withTag)
                .or(() -> service.build().map(_ -> Build.defaultImage(scope.stack(), service.name())))
                .orElseThrow(() -> new IllegalStateException("a service without an image passed the check"));
    }

    /** Only an exported project has the lifecycle label in its file, and its braces are already escaped. */
    private boolean hasLiteralBraces(Service service) {
        return dialect == ComposeDialect.PROJECT && !service.deploy().labels().containsKey(ProjectLifecycle.LABEL);
    }

    private static io.stackctl.spec.Command command(Command command, Hooks hooks, boolean literalBraces) {
        List<String> environment = command.environment().entrySet().stream()
                .map(variable -> variable.getValue()
                        .map(value -> variable.getKey() + "=" + (literalBraces ? LiteralBraces.escape(value) : value))
                        .orElse(variable.getKey()))
                .sorted()
                .toList();
        return new io.stackctl.spec.Command(
                command.entrypoint(),
                command.arguments(),
                environment,
                command.workingDirectory(),
                command.user(),
                command.groups(),
                command.tty(),
                command.openStdin(),
                command.init(),
                hooks);
    }

    private static ContainerDns dns(Service service) {
        return new ContainerDns(
                service.names().hostname(),
                service.names().domain(),
                service.names().extraHosts().stream()
                        .map(ContainerConverter::host)
                        .toList(),
                service.names().dns().stream().map(Located::value).toList(),
                service.names().dnsSearch(),
                service.names().dnsOptions());
    }

    private static ContainerDns.Host host(Located<String> text) {
        int colon = text.value().indexOf(':');
        return new ContainerDns.Host(
                text.value().substring(0, colon), text.value().substring(colon + 1));
    }

    private static io.stackctl.spec.Healthcheck healthcheck(Healthcheck check) {
        if (check.disable()) {
            return new io.stackctl.spec.Healthcheck(
                    List.of("NONE"),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty());
        }
        return new io.stackctl.spec.Healthcheck(
                check.test(),
                check.interval().map(Located::value),
                check.timeout().map(Located::value),
                check.startPeriod().map(Located::value),
                check.startInterval().map(Located::value),
                check.retries().map(RolloutConverter::toInt));
    }

    private static Privileges privileges(Security security) {
        Capabilities capabilities = Capabilities.of(security.capAdd(), security.capDrop());
        return new Privileges(
                capabilities.added(),
                capabilities.dropped(),
                security.sysctls(),
                security.ulimits().stream()
                        .map(limit -> new Privileges.Ulimit(limit.name(), limit.soft(), limit.hard()))
                        .sorted(Comparator.comparing(Privileges.Ulimit::name))
                        .toList(),
                security.readOnly(),
                security.privileged(),
                security.securityOptions().stream().distinct().toList(),
                Optional.empty(), // oom_score_adj is a NumberOption, which convert() sets later.
                security.isolation());
    }

    /** Converts a container's host access settings. */
    private static NodeAccess access(Access access, List<DeviceRequest> requests) {
        return new NodeAccess(
                access.devices().stream().distinct().toList(),
                access.deviceRules(),
                access.sharedMemoryBytes().orElse(0L),
                access.namespaces(),
                access.cgroupParent(),
                access.runtime(),
                requests,
                Optional.empty());
    }
}
