package io.stackctl.node.docker.container;

import io.stackctl.node.docker.ContainerDefinition;
import io.stackctl.node.docker.ContainerDefinition.FileBind;
import io.stackctl.option.TmpfsOptions;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.project.ProjectLabels;
import java.util.Optional;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Builds the mounts of a create request: the spec's mounts, then the task's files. */
final class MountRequest {
    private MountRequest() {}

    /** {@code selinux} means that the container can read only files that have its SELinux label. */
    static void add(ObjectNode host, ContainerDefinition definition, boolean selinux) {
        var mounts = host.putArray("Mounts");
        for (var mount : definition.mounts()) {
            switch (mount) {
                case MountSpec.Bind bind ->
                    bind(host, mounts, bind, selinux ? relabeling(definition.spec(), bind) : Optional.empty());
                case MountSpec.Volume volume -> volume(mounts, volume);
                case MountSpec.Tmpfs tmpfs -> tmpfs(host, mounts, tmpfs);
                case MountSpec.NamedPipe pipe -> mount(mounts, "npipe", pipe).put("Source", pipe.source());
            }
        }
        for (var file : definition.files()) {
            if (selinux && canRelabel(file)) {
                // Only the short syntax ({@code HostConfig.Binds}) can make the engine apply a private SELinux label.
                host.withArrayProperty("Binds")
                        .add(file.source() + ":" + file.target() + (file.readOnly() ? ":ro," : ":rw,")
                                + (isShared(file) ? "z" : "Z"));
                continue;
            }
            mounts.addObject()
                    .put("Type", "bind")
                    .put("Source", file.source().toString())
                    .put("Target", file.target())
                    .put("ReadOnly", file.readOnly());
        }
    }

    /**
     * Whether the engine can set an SELinux label on the file. That needs the short syntax ({@code HostConfig.Binds}), which
     * cannot express a path that contains a colon.
     */
    static boolean canRelabel(FileBind file) {
        return !file.source().toString().contains(":") && !file.target().contains(":");
    }

    /** Relabeling changes the host's files, so a scoped role may ask for it only where it may write. */
    private static Optional<String> relabeling(ServiceSpec spec, MountSpec.Bind bind) {
        return ProjectLabels.OfTarget.SELINUX
                .of(spec, bind.target())
                .filter(option -> option.equalsIgnoreCase("z")
                        && (!bind.readOnly() || spec.submitted().scope().isEmpty()));
    }

    /** The containers that join a task's network use its resolv.conf. */
    private static boolean isShared(FileBind file) {
        return file.target().equals(FileBind.RESOLV_CONF);
    }

    private static ObjectNode mount(ArrayNode mounts, String type, MountSpec mount) {
        return mounts.addObject()
                .put("Type", type)
                .put("Target", mount.target())
                .put("ReadOnly", mount.readOnly());
    }

    /**
     * Uses the short syntax ({@code HostConfig.Binds}) if a missing source must be created, because that works on every engine
     * version. A path that contains a colon cannot be expressed in it and uses {@code HostConfig.Mounts}.
     */
    private static void bind(ObjectNode host, ArrayNode mounts, MountSpec.Bind bind, Optional<String> relabeling) {
        boolean colon = bind.source().contains(":") || bind.target().contains(":");
        if ((bind.createSource() || relabeling.isPresent()) && !colon) {
            var options = (bind.readOnly() ? "ro" : "rw")
                    + bind.propagation().map(mode -> "," + mode).orElse("")
                    + relabeling.map(mode -> "," + mode).orElse("");
            host.withArrayProperty("Binds").add(bind.source() + ":" + bind.target() + ":" + options);
            return;
        }
        var body = mount(mounts, "bind", bind).put("Source", bind.source());
        var options = body.putObject("BindOptions");
        bind.propagation().ifPresent(mode -> options.put("Propagation", mode));
        if (bind.createSource()) {
            options.put("CreateMountpoint", true);
        }
    }

    private static void volume(ArrayNode mounts, MountSpec.Volume volume) {
        var body = mount(mounts, "volume", volume);
        volume.name().ifPresent(name -> body.put("Source", name));
        var options = body.putObject("VolumeOptions");
        options.put("NoCopy", volume.noCopy());
        options.set("Labels", ContainerRequest.map(volume.labels()));
        volume.subpath().ifPresent(path -> options.put("Subpath", path));
        volume.driver()
                .ifPresent(driver -> options.putObject("DriverConfig")
                        .put("Name", driver.name())
                        .set("Options", ContainerRequest.map(driver.options())));
    }

    /** Only {@code HostConfig.Tmpfs}, which Compose also uses, accepts options such as {@code uid}. */
    private static void tmpfs(ObjectNode host, ArrayNode mounts, MountSpec.Tmpfs tmpfs) {
        if (TmpfsOptions.anyApplies(tmpfs)) {
            host.withObjectProperty("Tmpfs").put(tmpfs.target(), TmpfsOptions.text(tmpfs));
            return;
        }
        var options = mount(mounts, "tmpfs", tmpfs).putObject("TmpfsOptions");
        if (tmpfs.sizeBytes() > 0) {
            options.put("SizeBytes", tmpfs.sizeBytes());
        }
        tmpfs.mode().ifPresent(mode -> options.put("Mode", mode));
    }
}
