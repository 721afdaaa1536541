package io.stackctl.wire.engine;

import io.stackctl.option.NumberOption;
import io.stackctl.option.TmpfsLabels;
import io.stackctl.spec.Command;
import io.stackctl.spec.ContainerDns;
import io.stackctl.spec.ContainerSpec;
import io.stackctl.spec.ContentVersion;
import io.stackctl.spec.Defaults;
import io.stackctl.spec.FileReference;
import io.stackctl.spec.Healthcheck;
import io.stackctl.spec.LogDriver;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.SubmittedForm;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/** Reads the container spec of a service. */
final class ContainerReader {
    /** The address of a hosts entry is stored once for each of its names. This fits an IPv6 address with a zone. */
    private static final int MAX_ADDRESS_LENGTH = 64;

    private final ContainerSpec previous;
    private final SubmittedForm submitted;
    private final IdResolver idResolver;

    ContainerReader(ServiceSpec previous, IdResolver idResolver) {
        this.previous = previous.container();
        this.submitted = previous.submitted();
        this.idResolver = idResolver;
    }

    /** {@code task} is the task template, which holds both the container spec and the log driver. */
    ContainerSpec read(RequestObject task) throws SpecException {
        var container = task.object("ContainerSpec");
        if (container.text("Image").isEmpty()) {
            throw new SpecException("ContainerSpec: image reference must be provided");
        }
        var spec = new ContainerSpec(
                container.text("Image"),
                command(container),
                dns(container),
                container.pairs("Labels"),
                MountReader.read(container.objects("Mounts")),
                files(container.objects("Secrets"), "Secret", idResolver::secret),
                files(container.objects("Configs"), "Config", idResolver::config),
                container.has("Healthcheck") ? Optional.of(health(container.object("Healthcheck"))) : Optional.empty(),
                container.optionalText("StopSignal"),
                container.duration("StopGracePeriod").orElse(Defaults.STOP_GRACE),
                PrivilegeReader.read(container, previous.privileges(), submitted),
                previous.access(),
                logs(task),
                previous.pull());
        for (var option : NumberOption.values()) {
            long value = option.inServiceSpec() ? container.number(option.engineField()) : 0;
            var problem = option.problem(value);
            if (problem.isPresent()) {
                throw new SpecException(
                        "ContainerSpec: invalid " + option.engineField() + " " + value + ": " + problem.get());
            }
            spec = value == 0 ? spec : option.set(spec, value);
        }
        return TmpfsLabels.decode(spec);
    }

    private Command command(RequestObject container) throws SpecException {
        return new Command(
                container.texts("Command"),
                container.texts("Args"),
                container.texts("Env").stream()
                        .sorted(Comparator.comparing(ContainerReader::variable))
                        .toList(),
                container.optionalText("Dir"),
                container.optionalText("User"),
                container.texts("Groups"),
                container.flag("TTY"),
                container.flag("OpenStdin"),
                container.has("Init") ? Optional.of(container.flag("Init")) : Optional.empty(),
                previous.command().hooks());
    }

    /** The sort key of an environment entry. Entries of one variable keep their order, because the last one wins. */
    private static String variable(String entry) {
        int equals = entry.indexOf('=');
        return equals < 0 ? entry : entry.substring(0, equals + 1);
    }

    private List<String> servers(RequestObject dns) throws SpecException {
        var servers = dns.texts("Nameservers");
        for (var server : servers) {
            if (!ContainerDns.isServer(server)) {
                throw new SpecException("DNSConfig: invalid nameserver \"" + server + "\": must be an IP address");
            }
        }
        // Inspect omits invalid nameservers that came from a compose file. If a client sends back only the valid ones,
        // keep the stored list, so that no task is replaced.
        return servers.equals(previous.dns().validServers()) ? previous.dns().servers() : servers;
    }

    private ContainerDns dns(RequestObject container) throws SpecException {
        var hosts = new ArrayList<ContainerDns.Host>();
        for (var line : container.texts("Hosts")) {
            var fields = line.strip().split("\\s+", -1);
            if (fields.length < 2) {
                container.warn("Hosts", "has an entry that was ignored: use the form \"ADDRESS NAME\"");
            }
            if (fields.length > 2 && fields[0].length() > MAX_ADDRESS_LENGTH) {
                throw new SpecException(
                        "ContainerSpec: an address in Hosts is too long: use the form \"ADDRESS NAME\"");
            }
            for (int i = 1; i < fields.length; i++) {
                hosts.add(new ContainerDns.Host(fields[i], fields[0]));
            }
        }
        var dns = container.object("DNSConfig");
        return new ContainerDns(
                container.optionalText("Hostname"),
                previous.dns().domain(),
                hosts,
                servers(dns),
                dns.texts("Search"),
                dns.texts("Options"));
    }

    private static Healthcheck health(RequestObject check) throws SpecException {
        int retries = check.count("Retries");
        return new Healthcheck(
                check.texts("Test"),
                check.duration("Interval"),
                check.duration("Timeout"),
                check.duration("StartPeriod"),
                check.duration("StartInterval"),
                retries == 0 ? Optional.empty() : Optional.of(retries));
    }

    /** {@code kind} is the prefix of the field names: Secret or Config. */
    private static List<FileReference> files(
            List<RequestObject> files, String kind, Function<String, Optional<ContentVersion>> version)
            throws SpecException {
        var references = new ArrayList<FileReference>();
        for (var file : files) {
            if (!file.has("File")) {
                throw new SpecException("a " + kind.toLowerCase(Locale.ROOT)
                        + " without a File is not supported: the cluster does not run Windows containers");
            }
            var target = file.object("File");
            references.add(new FileReference(
                    file.text(kind + "Name"),
                    version.apply(file.text(kind + "ID")),
                    target.text("Name"),
                    target.optionalText("UID").orElse(Defaults.FILE_OWNER),
                    target.optionalText("GID").orElse(Defaults.FILE_OWNER),
                    target.has("Mode") ? target.count("Mode") : Defaults.FILE_MODE));
        }
        references.sort(Comparator.comparing(FileReference::name).thenComparing(FileReference::target));
        return references;
    }

    private static Optional<LogDriver> logs(RequestObject task) throws SpecException {
        if (!task.has("LogDriver")) {
            return Optional.empty();
        }
        var driver = task.object("LogDriver");
        return Optional.of(new LogDriver(driver.text("Name"), driver.pairs("Options")));
    }
}
