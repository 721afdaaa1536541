package io.stackctl.convert;

import io.stackctl.compose.Reading;
import io.stackctl.compose.model.ComposeFile;
import io.stackctl.compose.model.Located;
import io.stackctl.compose.model.Mount;
import io.stackctl.compose.model.Service;
import io.stackctl.compose.model.Volume;
import io.stackctl.diagnostic.Diagnostics;
import io.stackctl.option.LabelSetting;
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
    private final Reading reading;
    private final Diagnostics.Collector diagnostics;

    MountConverter(StackScope scope, ComposeFile file, Reading reading, Diagnostics.Collector diagnostics) {
        this.scope = scope;
        this.file = file;
        this.reading = reading;
        this.diagnostics = diagnostics;
    }

    /** {@code labels} are the container labels that hold the options of the mounts. */
    record Converted(List<MountSpec> mounts, SortedMap<String, String> labels) {}

    Converted convert(Service service) {
        List<MountSpec> mounts = new ArrayList<>();
        SortedMap<String, String> labels = new TreeMap<>();
        service.mounts().forEach(mount -> mounts.add(convert(mount)));
        for (TmpfsEntry entry : tmpfsEntries(service)) {
            String target = entry.mount().target();
            if (mounts.stream().noneMatch(other -> other.target().equals(target))) {
                mounts.add(entry.mount());
                entry.options()
                        .filter(_ -> reading != Reading.DOCKER_STACK)
                        .ifPresent(options -> labels.put(LabelSetting.TMPFS_OPTIONS.label(target), options));
            }
        }
        return new Converted(mounts, labels);
    }

    /** As in Compose, the last entry for a path wins, so that an override file can change its options. */
    private Collection<TmpfsEntry> tmpfsEntries(Service service) {
        Map<String, TmpfsEntry> byTarget = new LinkedHashMap<>();
        for (Located<String> text : service.tmpfs()) {
            TmpfsEntry entry = TmpfsEntry.parse(text, diagnostics);
            byTarget.put(entry.mount().target(), entry);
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
                                .map(Long::intValue));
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
