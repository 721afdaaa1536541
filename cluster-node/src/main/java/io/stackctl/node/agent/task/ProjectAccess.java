package io.stackctl.node.agent.task;

import io.stackctl.node.agent.volume.PinnedFile;
import io.stackctl.node.agent.volume.PinnedFile.Owner;
import io.stackctl.node.agent.volume.ProjectSync;
import io.stackctl.node.agent.volume.VolumeDirectory;
import io.stackctl.node.agent.volume.VolumeWriter;
import io.stackctl.node.docker.EngineVolumes;
import io.stackctl.node.docker.FileOwners;
import io.stackctl.node.docker.Labels;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.spec.ContainerSpec;
import io.stackctl.spec.FileReference;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.archive.ArchiveConfigs;
import io.stackctl.spec.archive.InvalidArchive;
import io.stackctl.spec.project.ProjectLabels.OfTarget;
import io.stackctl.view.AssignedFile;
import io.stackctl.view.TaskAssignment;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Gives a task's files and new data directories the owners and modes that its {@link ProjectLabels} ask for. */
record ProjectAccess(TaskRunnerContext context, TaskAssignment task) {
    private static final Pattern IDS = Pattern.compile("([0-9]{1,9})(?::([0-9]{1,9})|:.*)?");
    private static final Owner ROOT = new Owner(0, 0);

    /** The task's files, with the IDs of the host. */
    List<AssignedFile> files() throws RuntimeFailure {
        var files = new ArrayList<AssignedFile>();
        for (AssignedFile file : task.files()) {
            files.add(withAccess(file));
        }
        return Preparation.fileOwners(context, task).remap(files);
    }

    private AssignedFile withAccess(AssignedFile file) throws RuntimeFailure {
        FileReference reference = file.reference();
        Optional<Owner> owner =
                containerUser(reference.target()).or(() -> owner(OfTarget.LOCAL_OWNER, reference.target()));
        boolean executable = !ArchiveConfigs.isArchive(reference)
                && OfTarget.EXECUTABLE.of(task.spec(), reference.target()).isPresent();
        // A user whom the image does not know has group 0, and must keep that access.
        String group = owner.filter(ids -> ids.uid() == 0)
                .map(ids -> Integer.toString(ids.gid()))
                .orElse(reference.gid());
        return new AssignedFile(
                file.content(),
                new FileReference(
                        reference.name(),
                        reference.version(),
                        reference.target(),
                        owner.map(ids -> Integer.toString(ids.uid())).orElse(reference.uid()),
                        group,
                        executable ? reference.mode() | 0111 : reference.mode()));
    }

    /**
     * Settles who owns the project's files in a volume, as an ID of the host. The container's user takes them over from root,
     * because another service may have filled the volume first.
     */
    Owner settleOwner(MountSpec mount, VolumeWriter volume, Owner declared)
            throws RuntimeFailure, IOException, InvalidArchive {
        Optional<Owner> user = containerUser(mount.target());
        Optional<Owner> ofNewVolume = user.or(() -> owner(OfTarget.LOCAL_OWNER, mount.target()));
        if (ofNewVolume.isEmpty()) {
            return declared;
        }
        Owner last = ProjectSync.lastOwner(volume, onHost(ofNewVolume.get()), declared);
        return user.isPresent() && last.equals(onHost(ROOT)) ? onHost(user.get()) : last;
    }

    /** The user that the compose file names for the mount, as an ID of the host; empty for root. */
    Optional<Owner> declaredOwner(MountSpec mount) throws RuntimeFailure {
        Optional<Owner> owner = owner(OfTarget.OWNER, mount.target()).filter(ids -> ids.uid() != 0);
        return owner.isPresent() ? Optional.of(onHost(owner.get())) : Optional.empty();
    }

    /** The data directories that need another owner or mode, and have no files yet. Call before the engine copies the image's files there. */
    List<MountSpec.Volume> emptyDataDirectories() throws RuntimeFailure {
        var empty = new ArrayList<MountSpec.Volume>();
        for (MountSpec.Volume mount : ArchiveConfigs.projectVolumes(task.spec().container())) {
            boolean asks = wantedOwner(mount).isPresent() || isWorldWritable(mount);
            if (asks && !mount.readOnly() && !mount.noCopy() && isEmpty(mount)) {
                empty.add(mount);
            }
        }
        return empty;
    }

    private boolean isEmpty(MountSpec.Volume mount) throws RuntimeFailure {
        Optional<EngineVolumes.Volume> volume = find(mount);
        try {
            return volume.isEmpty() || VolumeDirectory.of(volume.get()).isEmpty();
        } catch (IOException _) {
            return false;
        }
    }

    /** Returns a warning if that fails. An owner from the image stays, unless the compose file names another. */
    Optional<String> initialize(MountSpec.Volume mount) throws RuntimeFailure {
        Optional<EngineVolumes.Volume> volume = find(mount);
        if (volume.isEmpty()) {
            return Optional.empty();
        }
        try (var root = PinnedFile.of(VolumeDirectory.of(volume.get()).path())) {
            boolean ownedByRoot = Files.getAttribute(root.path(), "unix:uid")
                    .equals(onHost(ROOT).uid());
            Optional<Owner> wanted = wantedOwner(mount);
            if (wanted.isPresent()
                    && (ownedByRoot || owner(OfTarget.OWNER, mount.target()).isPresent())) {
                root.setOwner(onHost(wanted.get()));
            }
            if (ownedByRoot && isWorldWritable(mount)) {
                root.setMode(0777);
            }
            return Optional.empty();
        } catch (IOException failure) {
            return Optional.of("cannot set the owner of " + mount.target() + ": " + failure.getMessage());
        }
    }

    private Optional<EngineVolumes.Volume> find(MountSpec.Volume mount) throws RuntimeFailure {
        Optional<EngineVolumes> engine = context.runtime().volumes();
        return engine.isPresent() ? engine.get().find(mount.name().orElseThrow()) : Optional.empty();
    }

    private boolean isWorldWritable(MountSpec mount) {
        return OfTarget.WORLD_WRITABLE.of(task.spec(), mount.target()).isPresent();
    }

    private Optional<Owner> wantedOwner(MountSpec mount) throws RuntimeFailure {
        Optional<Owner> user = containerUser(mount.target());
        return owner(OfTarget.OWNER, mount.target())
                .or(() -> user)
                .or(() -> owner(OfTarget.LOCAL_OWNER, mount.target()))
                .filter(owner -> !owner.equals(ROOT));
    }

    /** The user of the task's container, if that is not root and the client asks for it at this target. */
    private Optional<Owner> containerUser(String target) throws RuntimeFailure {
        if (OfTarget.CONTAINER_USER.of(task.spec(), target).isEmpty()) {
            return Optional.empty();
        }
        ContainerSpec container = task.spec().container();
        return context.runtime()
                .userIds(
                        container.image(),
                        container.command().user(),
                        Labels.containerName(task) + ".user",
                        Labels.ofHook(task, context.owner()))
                .filter(ids -> ids.uid() != 0)
                .map(ids -> new Owner(ids.uid(), ids.gid()));
    }

    private Optional<Owner> owner(OfTarget label, String target) {
        return label.of(task.spec(), target)
                .map(IDS::matcher)
                .filter(Matcher::matches)
                .map(ids -> new Owner(
                        Integer.parseInt(ids.group(1)), ids.group(2) == null ? 0 : Integer.parseInt(ids.group(2))));
    }

    private Owner onHost(Owner owner) throws RuntimeFailure {
        boolean hostUsers = task.spec().container().access().namespaces().user().equals(Optional.of("host"));
        FileOwners mapping = hostUsers ? FileOwners.IDENTITY : context.runtime().fileOwners();
        return new Owner(mapping.users().first() + owner.uid(), mapping.groups().first() + owner.gid());
    }
}
