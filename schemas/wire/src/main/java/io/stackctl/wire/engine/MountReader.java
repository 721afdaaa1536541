package io.stackctl.wire.engine;

import io.stackctl.spec.MountSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads the mounts of a container. */
final class MountReader {
    private MountReader() {}

    static List<MountSpec> read(List<RequestObject> mounts) throws SpecException {
        var specs = new ArrayList<MountSpec>();
        for (var mount : mounts) {
            specs.add(read(mount));
        }
        return specs;
    }

    private static MountSpec read(RequestObject mount) throws SpecException {
        var target = mount.text("Target");
        boolean readOnly = mount.flag("ReadOnly");
        var type = mount.keyword("Type");
        // As in Docker on Linux, Consistency has no effect; inspect only returns it.
        var _ = mount.text("Consistency");
        return switch (type.isEmpty() ? defaultType(mount.text("Source")) : type) {
            case "bind" -> {
                var options = mount.object("BindOptions");
                yield new MountSpec.Bind(
                        mount.text("Source"),
                        target,
                        readOnly,
                        Optional.of(options.keyword("Propagation")).filter(mode -> !mode.isEmpty()),
                        options.flag("CreateMountpoint"));
            }
            case "volume" -> volume(mount, target, readOnly);
            case "tmpfs" -> {
                var options = mount.object("TmpfsOptions");
                int mode = options.count("Mode");
                yield new MountSpec.Tmpfs(
                        target,
                        readOnly,
                        options.number("SizeBytes"),
                        mode == 0 ? Optional.empty() : Optional.of(mode),
                        List.of());
            }
            case "npipe" -> new MountSpec.NamedPipe(mount.text("Source"), target, readOnly);
            default ->
                throw new SpecException("invalid MountType: \"" + type + "\": must be bind, volume, tmpfs or npipe");
        };
    }

    /** Docker's default is a bind mount, which works only with an absolute source. */
    static String defaultType(String source) {
        return source.startsWith("/") ? "bind" : "volume";
    }

    private static MountSpec volume(RequestObject mount, String target, boolean readOnly) throws SpecException {
        var options = mount.object("VolumeOptions");
        var driver = options.object("DriverConfig");
        return new MountSpec.Volume(
                mount.optionalText("Source"),
                target,
                readOnly,
                options.flag("NoCopy"),
                options.optionalText("Subpath"),
                options.pairs("Labels"),
                driver.isEmpty()
                        ? Optional.empty()
                        : Optional.of(new MountSpec.Driver(driver.text("Name"), driver.pairs("Options"))));
    }
}
