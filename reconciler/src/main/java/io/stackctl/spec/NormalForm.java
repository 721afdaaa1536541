package io.stackctl.spec;

import static java.util.Comparator.comparing;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Maps equivalent settings to one value, for comparison only. Sorting is stable, so entries that override each other
 * keep their order. Networks, DNS servers, search domains, hooks and placement preferences are ordered by priority, and
 * are not sorted. A default that the image or the engine's configuration can override, such as {@code SIGTERM} or
 * {@code init: false}, differs from an absent value.
 */
final class NormalForm {
    private static final Healthcheck IMAGE_HEALTHCHECK = new Healthcheck(
            List.of(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

    private static final Comparator<PortSpec> PORT_ORDER = Comparator.comparingInt(PortSpec::target)
            .thenComparing(PortSpec::protocol)
            .thenComparing(PortSpec::mode)
            .thenComparingInt(port -> port.published().orElse(0))
            .thenComparing(port -> port.hostAddress().orElse(""));

    private NormalForm() {}

    static ContainerSpec container(ContainerSpec container) {
        return new ContainerSpec(
                container.image(),
                command(container.command()),
                dns(container.dns()),
                container.labels(),
                mounts(container.mounts()),
                files(container.secrets()),
                files(container.configs()),
                healthcheck(container.healthcheck()),
                nonEmpty(container.stopSignal()).map(NormalForm::signal),
                container.stopGrace(),
                privileges(container.privileges()),
                access(container.access()),
                logDriver(container.logDriver()),
                container.pull());
    }

    static Command command(Command command) {
        return new Command(
                command.entrypoint(),
                command.arguments(),
                environment(command.environment()),
                nonEmpty(command.workingDirectory()),
                nonEmpty(command.user()),
                unordered(command.groups()),
                command.tty(),
                command.openStdin(),
                command.init(),
                command.hooks());
    }

    static List<String> environment(List<String> variables) {
        return sorted(variables, comparing(variable -> before('=', variable)));
    }

    private static ContainerDns dns(ContainerDns dns) {
        return new ContainerDns(
                nonEmpty(dns.hostname()),
                nonEmpty(dns.domain()),
                sorted(hosts(dns), comparing(host -> host.name().toLowerCase(Locale.ROOT))),
                dns.servers().stream().map(AddressText::canonical).toList(),
                dns.search(),
                options(dns.options()));
    }

    private static List<ContainerDns.Host> hosts(ContainerDns dns) {
        return dns.hosts().stream()
                .map(host -> new ContainerDns.Host(host.name(), AddressText.canonical(host.address())))
                .distinct()
                .toList();
    }

    /** The engine mounts parents before their children, whatever the order of the request. */
    static List<MountSpec> mounts(List<MountSpec> mounts) {
        return sorted(mounts, comparing(MountSpec::target));
    }

    private static List<FileReference> files(List<FileReference> files) {
        return sorted(files, comparing(FileReference::target));
    }

    private static Optional<Healthcheck> healthcheck(Optional<Healthcheck> healthcheck) {
        // The engine reads zero as "keep the image's value".
        return healthcheck
                .map(check -> new Healthcheck(
                        check.test(),
                        nonZero(check.interval()),
                        nonZero(check.timeout()),
                        nonZero(check.startPeriod()),
                        nonZero(check.startInterval()),
                        check.retries().filter(retries -> retries != 0)))
                .filter(check -> !check.equals(IMAGE_HEALTHCHECK));
    }

    private static String signal(String signal) {
        if (Character.isDigit(signal.charAt(0))) {
            // Only numbers that are the same on every architecture.
            return switch (signal) {
                case "1" -> "SIGHUP";
                case "2" -> "SIGINT";
                case "3" -> "SIGQUIT";
                case "6" -> "SIGABRT";
                case "9" -> "SIGKILL";
                case "14" -> "SIGALRM";
                case "15" -> "SIGTERM";
                default -> signal;
            };
        }
        var name = signal.toUpperCase(Locale.ROOT);
        return name.startsWith("SIG") ? name : "SIG" + name;
    }

    private static Optional<LogDriver> logDriver(Optional<LogDriver> logDriver) {
        return logDriver.filter(
                driver -> !driver.name().isEmpty() || !driver.options().isEmpty());
    }

    private static Privileges privileges(Privileges privileges) {
        return new Privileges(
                unordered(privileges.capabilitiesAdded()),
                unordered(privileges.capabilitiesDropped()),
                privileges.sysctls(),
                sorted(privileges.ulimits(), comparing(Privileges.Ulimit::name)),
                privileges.readOnlyRoot(),
                privileges.privileged(),
                options(privileges.securityOptions().stream()
                        .map(NormalForm::securityOption)
                        .toList()),
                privileges.oomScoreAdjustment().filter(adjustment -> adjustment != 0),
                nonEmpty(privileges.isolation()).filter(isolation -> !isolation.equals("default")));
    }

    /** The engine splits an option at its first colon if it has no equals sign. */
    private static String securityOption(String option) {
        if (option.equals("no-new-privileges")) {
            return option + "=true";
        }
        return option.contains("=") ? option : option.replaceFirst(":", "=");
    }

    /** Agents pass only a positive process limit to the engine. */
    static Resources resources(Resources resources) {
        var limit = resources.limit();
        return new Resources(
                new Resources.Limit(limit.nanoCpus(), limit.memoryBytes(), Math.max(0, limit.pids())),
                resources.reservation());
    }

    private static NodeAccess access(NodeAccess access) {
        var namespaces = access.namespaces();
        return new NodeAccess(
                sorted(access.devices(), comparing(NodeAccess.Device::target)),
                unordered(access.deviceRules()),
                access.sharedMemoryBytes(),
                new NodeAccess.Namespaces(
                        nonEmpty(namespaces.process()),
                        nonEmpty(namespaces.ipc()),
                        nonEmpty(namespaces.user()),
                        nonEmpty(namespaces.cgroup()),
                        nonEmpty(namespaces.uts())),
                nonEmpty(access.cgroupParent()),
                nonEmpty(access.runtime()),
                access.deviceRequests(),
                access.swappiness());
    }

    static List<NetworkAttachment> networks(List<NetworkAttachment> networks) {
        return networks.stream()
                .map(network -> new NetworkAttachment(
                        network.network(), unordered(network.aliases()), network.driverOptions(), network.address()))
                .toList();
    }

    static List<PortSpec> ports(List<PortSpec> ports) {
        return sorted(ports, PORT_ORDER);
    }

    static Placement placement(Placement placement) {
        return new Placement(
                sorted(placement.constraints(), comparing(Constraint::toString)),
                placement.preferences(),
                placement.maxReplicasPerNode(),
                placement.platforms(),
                placement.imagePlatforms());
    }

    private static Optional<Duration> nonZero(Optional<Duration> duration) {
        return duration.filter(value -> !value.isZero());
    }

    private static Optional<String> nonEmpty(Optional<String> text) {
        return text.filter(value -> !value.isEmpty());
    }

    /** Sorts options such as {@code ndots:2} and {@code seccomp=unconfined} by name. */
    private static List<String> options(List<String> options) {
        return sorted(options, comparing(option -> before(':', before('=', option))));
    }

    private static String before(char separator, String text) {
        int end = text.indexOf(separator);
        return end < 0 ? text : text.substring(0, end);
    }

    private static List<String> unordered(List<String> items) {
        return items.size() < 2 ? items : items.stream().sorted().distinct().toList();
    }

    private static <T> List<T> sorted(List<T> items, Comparator<T> order) {
        return items.size() < 2 ? items : items.stream().sorted(order).toList();
    }
}
