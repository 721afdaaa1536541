package io.stackctl.cli.compose;

import io.stackctl.cluster.Slot;
import io.stackctl.mount.Mounts;
import io.stackctl.spec.FileReference;
import io.stackctl.spec.Mode;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StackSpec;
import io.stackctl.spec.archive.ArchiveConfigs;
import io.stackctl.spec.project.SharedNamespaces;
import io.stackctl.storage.WrittenStorage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds the selected services that cannot be deployed without a skipped one. The managers cannot check this, because they
 * do not see what the files say about skipped services.
 *
 * @param files the stack with all active services
 * @param deployed the specs that the stack's services have now
 */
public record SkippedServiceCheck(StackSpec files, List<ServiceSpec> deployed) {
    private record Write(WrittenStorage storage, String target) {}

    /** Returns a message for each conflict. {@code skipped} has full names. */
    public List<String> refusals(List<ServiceSpec> selected, List<String> skipped) {
        var refusals = new ArrayList<String>();
        for (String name : skipped) {
            Optional<ServiceSpec> other =
                    find(deployed, name).filter(spec -> !spec.mode().equals(new Mode.Replicated(0)));
            for (ServiceSpec service : selected) {
                if (other.isPresent()) {
                    secondWriter(service, other.get()).ifPresent(refusals::add);
                    changedSharedFiles(service, other.get()).ifPresent(refusals::add);
                } else if (SharedNamespaces.owners(service).contains(name)) {
                    refusals.add("service " + service.name() + " joins a namespace of " + name
                            + ", which is not deployed; " + include(name));
                }
            }
        }
        return refusals;
    }

    /** Two services may write to the same storage only if the files say so. Otherwise one is meant to replace the other. */
    private Optional<String> secondWriter(ServiceSpec service, ServiceSpec other) {
        if (service.order(service.update()) == Rollout.Order.START_FIRST) {
            return Optional.empty();
        }
        Optional<ServiceSpec> otherInFiles = find(files.services(), other.name());
        List<Write> contested = writes(service);
        contested.retainAll(writes(other));
        find(deployed, service.name()).ifPresent(before -> contested.removeAll(writes(before)));
        otherInFiles.ifPresent(declared -> contested.removeAll(writes(declared)));
        if (contested.isEmpty()) {
            return Optional.empty();
        }
        String remedy = otherInFiles.isPresent()
                ? include(other.name())
                : "if both should run, activate its profile too; otherwise run: stackctl service rm " + other.name();
        return Optional.of("service " + service.name() + " would write to "
                + contested.getFirst().storage().description() + " while " + other.name() + " still does; " + remedy);
    }

    /** Each task writes its own version of a bound directory to the shared volume, so a restart would revert the files. */
    private Optional<String> changedSharedFiles(ServiceSpec service, ServiceSpec other) {
        if (find(files.services(), other.name()).isEmpty()) {
            return Optional.empty();
        }
        for (FileReference file : other.container().configs()) {
            boolean shared = ArchiveConfigs.isSynced(file)
                    && !keepsItsVersion(other, file.target())
                    && service.container().configs().stream()
                            .anyMatch(own -> own.name().equals(file.name()));
            if (shared && hasChanged(file)) {
                return Optional.of("service " + service.name() + " shares changed files with " + other.name() + ", at "
                        + file.target() + "; " + include(other.name()));
            }
        }
        return Optional.empty();
    }

    /** A running task keeps its version of such a file, and a new one gets its own. */
    private static boolean keepsItsVersion(ServiceSpec spec, String target) {
        return ArchiveConfigs.projectVolumes(spec.container()).stream()
                .anyMatch(mount -> mount.target().equals(target) && mount.spreads());
    }

    private boolean hasChanged(FileReference file) {
        return files.configs().stream()
                .anyMatch(config ->
                        config.name().equals(file.name()) && !config.version().equals(file.version()));
    }

    private String include(String service) {
        return "add --service " + service.substring(files.name().length() + 1);
    }

    private static Optional<ServiceSpec> find(List<ServiceSpec> services, String name) {
        return services.stream().filter(spec -> spec.name().equals(name)).findFirst();
    }

    private static List<Write> writes(ServiceSpec spec) {
        var writes = new ArrayList<Write>();
        if (spec.mode().job()) {
            return writes;
        }
        for (MountSpec mount : spec.container().mounts()) {
            String target = mount.target().replaceAll("/+$", "");
            WrittenStorage.of(spec, Mounts.of(spec, mount), new Slot.Replica(1))
                    .ifPresent(storage -> writes.add(new Write(storage, target)));
        }
        return writes;
    }
}
