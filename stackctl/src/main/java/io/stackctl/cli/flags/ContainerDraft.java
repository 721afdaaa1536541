package io.stackctl.cli.flags;

import io.stackctl.option.TmpfsLabels;
import io.stackctl.spec.Command;
import io.stackctl.spec.ContainerSpec;
import io.stackctl.spec.FileReference;
import io.stackctl.spec.LogDriver;
import io.stackctl.spec.MountSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** A mutable container spec that flags edit. */
final class ContainerDraft {
    private static final Comparator<FileReference> FILE_ORDER =
            Comparator.comparing(FileReference::name).thenComparing(FileReference::target);

    String image;
    List<String> entrypoint;
    List<String> arguments;
    final TreeMap<String, String> environment = new TreeMap<>();
    Optional<String> workingDirectory;
    Optional<String> user;
    final List<String> groups;
    boolean tty;
    Optional<Boolean> init;
    final TreeMap<String, String> labels;
    final TreeMap<String, MountSpec> mounts = new TreeMap<>();
    final List<FileReference> secrets;
    final List<FileReference> configs;
    final HealthDraft health;
    Optional<String> stopSignal;
    Duration stopGrace;
    final HostnameAndDnsDraft hostnameAndDns;
    final PrivilegeDraft privileges;
    String logDriver;
    final TreeMap<String, String> logOptions;
    private final ContainerSpec original;

    /** Flags edit the options of a tmpfs as a label. */
    ContainerDraft(ContainerSpec container) {
        ContainerSpec spec = TmpfsLabels.encode(container);
        original = spec;
        image = spec.image();
        var command = spec.command();
        entrypoint = command.entrypoint();
        arguments = command.arguments();
        command.environment().forEach(this::setVariable);
        workingDirectory = command.workingDirectory();
        user = command.user();
        groups = new ArrayList<>(command.groups());
        tty = command.tty();
        init = command.init();
        labels = new TreeMap<>(spec.labels());
        spec.mounts().forEach(mount -> mounts.put(mount.target(), mount));
        secrets = new ArrayList<>(spec.secrets());
        configs = new ArrayList<>(spec.configs());
        health = new HealthDraft(spec.healthcheck());
        stopSignal = spec.stopSignal();
        stopGrace = spec.stopGrace();
        hostnameAndDns = new HostnameAndDnsDraft(spec.dns());
        privileges = new PrivilegeDraft(spec.privileges());
        logDriver = spec.logDriver().map(LogDriver::name).orElse("");
        logOptions = new TreeMap<>(spec.logDriver().map(LogDriver::options).orElse(new TreeMap<>()));
    }

    /** Sets {@code NAME=value}; a bare {@code NAME} unsets the variable. The last setting wins. */
    void setVariable(String text) {
        int equals = text.indexOf('=');
        environment.put(equals < 0 ? text : text.substring(0, equals), text);
    }

    ContainerSpec spec() {
        secrets.sort(FILE_ORDER);
        configs.sort(FILE_ORDER);
        boolean hasLogConfig = !logDriver.isEmpty() || !logOptions.isEmpty();
        return TmpfsLabels.decode(new ContainerSpec(
                image,
                new Command(
                        entrypoint,
                        arguments,
                        environment.values().stream().sorted().toList(),
                        workingDirectory,
                        user,
                        groups,
                        tty,
                        original.command().openStdin(),
                        init,
                        original.command().hooks()),
                hostnameAndDns.dns(),
                labels(),
                mounts(),
                secrets,
                configs,
                health.healthcheck(),
                stopSignal,
                stopGrace,
                privileges.privileges(),
                original.access(),
                hasLogConfig ? Optional.of(new LogDriver(logDriver, logOptions)) : Optional.empty(),
                original.pull()));
    }

    /** Omits the options of a removed tmpfs, which would otherwise apply to a later mount. */
    private SortedMap<String, String> labels() {
        var kept = new TreeMap<>(labels);
        original.mounts().stream()
                .map(MountSpec::target)
                .filter(target -> !(mounts.get(target) instanceof MountSpec.Tmpfs))
                .forEach(target -> kept.remove(TmpfsLabels.label(target)));
        return kept;
    }

    /** Existing mounts keep their order, so that an unrelated edit does not replace tasks. */
    private List<MountSpec> mounts() {
        var remaining = new TreeMap<>(mounts);
        var ordered = new ArrayList<MountSpec>();
        original.mounts().stream()
                .map(MountSpec::target)
                .filter(remaining::containsKey)
                .forEach(target -> ordered.add(remaining.remove(target)));
        ordered.addAll(remaining.values());
        return ordered;
    }
}
