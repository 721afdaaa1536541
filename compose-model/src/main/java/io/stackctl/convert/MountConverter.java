package io.stackctl.convert;

import io.stackctl.compose.ComposeDialect;
import io.stackctl.compose.model.ComposeFile;
import io.stackctl.compose.model.Located;
import io.stackctl.compose.model.Mount;
import io.stackctl.compose.model.Service;
import io.stackctl.compose.model.Volume;
import io.stackctl.diagnostic.Diagnostics;
import io.stackctl.spec.MountSpec;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Converts {@code volumes} and {@code tmpfs} of services. */
final class MountConverter {
    private final StackScope scope;
    private final ComposeFile file;
    private final ComposeDialect dialect;
    private final Diagnostics.Collector diagnostics;

    MountConverter(StackScope scope, ComposeFile file, ComposeDialect dialect, Diagnostics.Collector diagnostics) {
        this.scope = scope;
        this.file = file;
        this.dialect = dialect;
        this.diagnostics = diagnostics;
    }

    List<MountSpec> convert(Service service) {
        List<MountSpec> mounts = new ArrayList<>();
        service.mounts().forEach(mount -> mounts.add(convert(mount)));
        for (MountSpec.Tmpfs entry : tmpfsEntries(service)) {
            if (mounts.stream().noneMatch(other -> other.target().equals(entry.target()))) {
                mounts.add(dialect == ComposeDialect.DOCKER_STACK ? entry.withOptions(List.of()) : entry);
            }
        }
        return mounts;
    }

    /** As in Compose, the last entry for a path wins, so that an override file can change its options. */
    private Collection<MountSpec.Tmpfs> tmpfsEntries(Service service) {
        Map<String, MountSpec.Tmpfs> byTarget = new LinkedHashMap<>();
        for (Located<String> text : service.tmpfs()) {
            MountSpec.Tmpfs entry = TmpfsEntry.parse(text, diagnostics);
            byTarget.put(entry.target(), entry);
        }
        return byTarget.values();
    }

    private MountSpec convert(Mount mount) {
        String source = mount.source().map(Located::value).orElse("");
        return switch (mount.type().value()) {
            case "bind" ->
                new MountSpec.Bind(
                        source,
                        mount.target(),
                        mount.readOnly(),
                        mount.options().bind().flatMap(Mount.BindOptions::propagation),
                        mount.options()
                                .bind()
                                .filter(Mount.BindOptions::createSource)
                                .isPresent());
            case "tmpfs" ->
                new MountSpec.Tmpfs(
                        mount.target(),
                        mount.readOnly(),
                        mount.options()
                                .tmpfs()
                                .flatMap(Mount.TmpfsOptions::size)
                                .orElse(0L),
                        mount.options()
                                .tmpfs()
                                .flatMap(Mount.TmpfsOptions::mode)
                                .map(Long::intValue),
                        List.of());
            case "npipe" -> new MountSpec.NamedPipe(source, mount.target(), mount.readOnly());
            case "volume" -> volume(mount);
            default -> throw new IllegalStateException("a mount of unknown type passed the check: " + mount.type());
        };
    }

    private MountSpec volume(Mount mount) {
        boolean noCopy =
                mount.options().volume().filter(Mount.VolumeOptions::noCopy).isPresent();
        Optional<String> subpath = mount.options().volume().flatMap(Mount.VolumeOptions::subpath);
        Optional<Volume> volume = mount.source().map(source -> file.volumes().get(source.value()));
        boolean stackOwned = volume.isPresent() && !volume.get().external();
        SortedMap<String, String> labels = new TreeMap<>();
        if (stackOwned) {
            labels.putAll(scope.labels(volume.get().labels()));
        }
        mount.options().volume().ifPresent(options -> labels.putAll(options.labels()));
        if (volume.filter(Volume::disposable).isPresent()) {
            labels.put(MountSpec.Volume.DISPOSABLE_LABEL, "true");
        }
        Optional<MountSpec.Driver> driver = volume.filter(declared -> stackOwned)
                .filter(declared -> declared.driver().isPresent()
                        || !declared.driverOptions().isEmpty())
                .map(declared -> new MountSpec.Driver(declared.driver().orElse(""), declared.driverOptions()));
        return new MountSpec.Volume(
                volume.map(declared -> scope.name(declared.key(), declared.name())),
                mount.target(),
                mount.readOnly(),
                noCopy,
                subpath,
                labels,
                driver);
    }
}
