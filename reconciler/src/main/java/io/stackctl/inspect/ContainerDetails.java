package io.stackctl.inspect;

import static io.stackctl.template.Shape.Struct.EMPTY;

import io.stackctl.option.NumberOption;
import io.stackctl.option.TmpfsLabels;
import io.stackctl.spec.Command;
import io.stackctl.spec.ContainerDns;
import io.stackctl.spec.ContainerSpec;
import io.stackctl.spec.Defaults;
import io.stackctl.spec.FileReference;
import io.stackctl.spec.Healthcheck;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.MountSpec.Bind;
import io.stackctl.spec.MountSpec.Driver;
import io.stackctl.spec.MountSpec.Tmpfs;
import io.stackctl.spec.MountSpec.Volume;
import io.stackctl.spec.Privileges;
import io.stackctl.spec.Privileges.Ulimit;
import io.stackctl.template.Shape;
import io.stackctl.template.Value;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Declares the Engine API format of a container spec. Inspect, its templates and {@code stackctl convert} all use it. */
public final class ContainerDetails {
    private static final JsonType<Command> COMMAND = new JsonType<Command>()
            .texts("Command", Command::entrypoint)
            .texts("Args", Command::arguments)
            .texts("Env", Command::environment)
            .optionalText("Dir", Command::workingDirectory)
            .optionalText("User", Command::user)
            .texts("Groups", Command::groups)
            .flag("TTY", Command::tty)
            .flag("OpenStdin", Command::openStdin)
            .value("Init", Shape.Scalar.FLAG, command -> command.init().map(Value::of));

    private static final JsonType<ContainerDns> DNS = new JsonType<ContainerDns>()
            .texts("Nameservers", ContainerDns::validServers)
            .texts("Search", ContainerDns::search)
            .texts("Options", ContainerDns::options);

    private static final JsonType<ContainerDns> NAMING = new JsonType<ContainerDns>()
            .optionalText("Hostname", ContainerDns::hostname)
            .texts(
                    "Hosts",
                    dns -> dns.hosts().stream()
                            .map(host -> host.address() + " " + host.name())
                            .toList())
            .object("DNSConfig", DNS, dns -> dns);

    private static final JsonType<Healthcheck> HEALTHCHECK = new JsonType<Healthcheck>()
            .texts("Test", Healthcheck::test)
            .duration("Interval", Healthcheck::interval)
            .duration("Timeout", Healthcheck::timeout)
            .duration("StartPeriod", Healthcheck::startPeriod)
            .duration("StartInterval", Healthcheck::startInterval)
            .number("Retries", check -> check.retries().orElse(0));

    private static final JsonType<Bind> BIND = new JsonType<Bind>()
            .optionalText("Propagation", Bind::propagation)
            .flag("CreateMountpoint", Bind::createSource)
            .templateOnlyFields(EMPTY.flags("NonRecursive", "ReadOnlyNonRecursive", "ReadOnlyForceRecursive"));

    private static final JsonType<Driver> DRIVER =
            new JsonType<Driver>().text("Name", Driver::name).pairs("Options", Driver::options);

    private static final JsonType<Volume> VOLUME = new JsonType<Volume>()
            .flag("NoCopy", Volume::noCopy)
            .optionalText("Subpath", Volume::subpath)
            .pairs("Labels", Volume::labels)
            .optionalObject("DriverConfig", DRIVER, Volume::driver);

    private static final JsonType<Tmpfs> TMPFS = new JsonType<Tmpfs>()
            .number("SizeBytes", Tmpfs::sizeBytes)
            .number("Mode", tmpfs -> tmpfs.mode().orElse(0));

    private static final JsonType<MountSpec> MOUNT = new JsonType<MountSpec>()
            .text("Type", ContainerDetails::type)
            .text("Source", ContainerDetails::source)
            .text("Target", MountSpec::target)
            .flag("ReadOnly", MountSpec::readOnly)
            .optionalObject("BindOptions", BIND, ContainerDetails::bindOptions)
            .optionalObject("VolumeOptions", VOLUME, JsonType.ofType(Volume.class))
            .optionalObject("TmpfsOptions", TMPFS, JsonType.ofType(Tmpfs.class))
            .templateOnlyFields(EMPTY.texts("Consistency").with(EMPTY.texts("Subpath"), "ImageOptions"));

    private static final JsonType<FileReference> FILE = new JsonType<FileReference>()
            .text("Name", FileReference::target)
            .text("UID", FileReference::uid)
            .text("GID", FileReference::gid)
            .numberOrZero("Mode", FileReference::mode);

    private static final JsonType<Ulimit> ULIMIT = new JsonType<Ulimit>()
            .text("Name", Ulimit::name)
            .numberOrZero("Hard", Ulimit::hard)
            .numberOrZero("Soft", Ulimit::soft);

    private static final Shape.Struct SECURITY = EMPTY.with(EMPTY.texts("Config", "File", "Registry"), "CredentialSpec")
            .with(EMPTY.flags("Disable").texts("User", "Role", "Type", "Level"), "SELinuxContext")
            .with(EMPTY.texts("Mode", "Profile"), "Seccomp")
            .with(EMPTY.texts("Mode"), "AppArmor")
            .flags("NoNewPrivileges");

    private static final JsonType<Privileges> PRIVILEGES = new JsonType<Privileges>()
            .flag("ReadOnly", Privileges::readOnlyRoot)
            .text("Isolation", privileges -> privileges.isolation().orElse("default"))
            .pairs("Sysctls", Privileges::sysctls)
            .texts("CapabilityAdd", Privileges::capabilitiesAdded)
            .texts("CapabilityDrop", Privileges::capabilitiesDropped)
            .flag("Privileged", Privileges::privileged)
            .texts("SecurityOpt", Privileges::securityOptions)
            .objects("Ulimits", ULIMIT, Privileges::ulimits)
            .templateOnlyFields(EMPTY.with(SECURITY, "Privileges"));

    static final JsonType<SpecDetails.View> CONTAINER = new JsonType<SpecDetails.View>()
            .text("Image", view -> view.container().image())
            .pairs("Labels", view -> TmpfsLabels.allLabels(view.container()))
            .inline(COMMAND, view -> view.container().command())
            .inline(NAMING, view -> view.container().dns())
            .optionalText("StopSignal", view -> view.container().stopSignal())
            .duration(
                    "StopGracePeriod",
                    view -> view.unlessDefault(view.container().stopGrace(), Defaults.STOP_GRACE))
            .optionalObject("Healthcheck", HEALTHCHECK, view -> view.container().healthcheck())
            .objects("Mounts", MOUNT, view -> view.container().mounts())
            .objects("Secrets", file("Secret"), view -> files(view.container().secrets(), view.known()::secret))
            .objects("Configs", file("Config"), view -> files(view.container().configs(), view.known()::config))
            .inline(PRIVILEGES, view -> view.container().privileges())
            .inline(options(), SpecDetails.View::container);

    private record File(FileReference reference, Optional<String> id) {}

    private ContainerDetails() {}

    private static JsonType<ContainerSpec> options() {
        var type = new JsonType<ContainerSpec>();
        for (var option : NumberOption.values()) {
            if (option.inServiceSpec()) {
                type = type.number(
                        option.engineField(),
                        container -> option.value(container).orElse(0L));
            }
        }
        return type;
    }

    public static String type(MountSpec mount) {
        return switch (mount) {
            case MountSpec.Bind _ -> "bind";
            case MountSpec.Volume _ -> "volume";
            case MountSpec.Tmpfs _ -> "tmpfs";
            case MountSpec.NamedPipe _ -> "npipe";
        };
    }

    public static String source(MountSpec mount) {
        return switch (mount) {
            case MountSpec.Bind bind -> bind.source();
            case MountSpec.Volume volume -> volume.name().orElse("");
            case MountSpec.Tmpfs _ -> "";
            case MountSpec.NamedPipe pipe -> pipe.source();
        };
    }

    private static Optional<Bind> bindOptions(MountSpec mount) {
        return mount instanceof Bind bind && (bind.propagation().isPresent() || bind.createSource())
                ? Optional.of(bind)
                : Optional.empty();
    }

    private static JsonType<File> file(String kind) {
        return new JsonType<File>()
                .object("File", FILE, File::reference)
                .optionalText(kind + "ID", File::id)
                .text(kind + "Name", file -> file.reference().name())
                .optionalText(
                        "Version",
                        file -> file.reference()
                                .version()
                                .filter(_ -> file.id().isEmpty())
                                .map(Object::toString));
    }

    private static List<File> files(List<FileReference> references, Function<FileReference, Optional<String>> id) {
        return references.stream().map(file -> new File(file, id.apply(file))).toList();
    }
}
