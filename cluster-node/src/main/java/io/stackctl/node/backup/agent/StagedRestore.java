package io.stackctl.node.backup.agent;

import io.stackctl.backup.VolumeLines;
import io.stackctl.node.agent.volume.VolumeDirectory;
import io.stackctl.node.backup.restic.Restic;
import io.stackctl.node.docker.EngineVolumes;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.volume.files.StagedCopy;
import io.stackctl.node.volume.files.SupervisedWork;
import io.stackctl.node.volume.mirror.Scratch;
import io.stackctl.wire.proto.VolumeRestore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Restores a volume or host directory in two steps. {@link #stage} downloads and verifies the data, and neither changes
 * nor creates the target. {@link #activate} puts the data in place.
 */
final class StagedRestore implements AutoCloseable {
    private static final DateTimeFormatter TIMESTAMP =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final VolumeRestore command;
    private final RestoreTarget target;
    private final Optional<String> swapObstacle;
    private final StagedCopy staged;

    StagedRestore(RestoreTarget target, Scratch scratch, VolumeRestore command) throws IOException, RuntimeFailure {
        var _ = BackupCommands.requireValidFileName(command.getName());
        this.command = command;
        this.target = target;
        this.swapObstacle = target.swapObstacle();
        this.staged = new StagedCopy(
                swapObstacle.isEmpty()
                        ? target.stagingDirectory()
                        : scratch.path().resolve("copied"),
                BackupCommands.requireValidFileName(command.getDirectory()));
    }

    void stage(Restic restic, RestoreSpace space) throws IOException, RuntimeFailure, InterruptedException {
        requireUnused(container -> !container.isTask());
        requireReplaceable();
        String directory = command.getDirectory();
        var destinations = new ArrayList<>(List.of(staged.directory()));
        if (swapObstacle.isPresent()) {
            destinations.add(target.find().map(VolumeDirectory::path).orElse(staged.directory()));
        }
        try (var _ = space.reserve(restic, command, destinations)) {
            var _ = SupervisedWork.call(
                    () -> {
                        restic.restore(command.getSnapshot(), List.of(directory), staged.directory());
                        return true;
                    },
                    staged::requireReserve);
        }
        if (!Files.isDirectory(staged.data(), LinkOption.NOFOLLOW_LINKS)) {
            throw new IOException("the snapshot has no directory " + directory + "; choose another backup");
        }
        String prefix = FileBackup.treeTag(directory);
        String restoredTag = prefix + staged.seal().value();
        if (command.getTagsList().stream().anyMatch(tag -> tag.startsWith(prefix) && !tag.equals(restoredTag))) {
            throw new IOException(
                    "the restored names, sizes, owners or modes of " + directory
                            + " differ from those that were saved; choose another backup, or examine this one with `restic restore`");
        }
    }

    /** Returns the volume or path that holds the replaced data, if there was any. */
    Optional<String> activate() throws IOException, RuntimeFailure {
        requireUnused(_ -> true);
        requireReplaceable();
        if (swapObstacle.isPresent()) {
            target.fill(staged::copyInto);
            return Optional.empty();
        }
        var existing = target.find();
        if (existing.isEmpty() || existing.get().isEmpty()) {
            target.fill(staged::activate);
            return Optional.empty();
        }
        var time = Instant.now();
        while (target.keeps(suffix(time))) {
            time = time.plusSeconds(1);
        }
        return Optional.of(target.replace(staged, suffix(time)));
    }

    private static String suffix(Instant time) {
        return VolumeLines.REPLACED_INFIX + TIMESTAMP.format(time);
    }

    private void requireReplaceable() throws IOException, RuntimeFailure {
        var existing = target.find();
        if (existing.isEmpty() || existing.get().isEmpty()) {
            return;
        }
        if (swapObstacle.isEmpty()) {
            target.requireRoomToKeep();
        } else if (existing.get().hasFiles()) {
            throw new IOException("volume " + command.getName() + " " + swapObstacle.get()
                    + ", so its data cannot be replaced atomically; stop its services, move all files out of "
                    + existing.get().path() + ", and restore again");
        }
    }

    private void requireUnused(Predicate<EngineVolumes.MountingContainer> conflicts)
            throws IOException, RuntimeFailure {
        for (var user : target.containers()) {
            if (user.running() && conflicts.test(user)) {
                throw new IOException("volume " + command.getName() + " is in use by "
                        + (user.isTask() ? "task " : "container ") + user.name() + "; stop it first");
            }
        }
    }

    @Override
    public void close() {
        staged.close();
    }
}
