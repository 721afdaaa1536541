package io.stackctl.node.backup.agent;

import io.stackctl.node.agent.volume.FileSystemCalls;
import io.stackctl.node.agent.volume.VolumeDirectory;
import io.stackctl.node.backup.restic.Restic;
import io.stackctl.node.docker.EngineVolumes;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.volume.files.StagedCopy;
import io.stackctl.node.volume.files.SupervisedWork;
import io.stackctl.node.volume.mirror.Scratch;
import io.stackctl.storage.KeptNames;
import io.stackctl.wire.proto.VolumeRestore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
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
    private String fingerprint = "";

    /** Present if an earlier attempt has put the data in place. */
    private Optional<RestoreReceipt> completed = Optional.empty();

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
        completed = settleEarlierAttempt();
        if (completed.isPresent()) {
            return;
        }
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
        fingerprint = RestoreReceipt.fingerprintOf(staged.data(), command);
    }

    /** Returns the receipt of an attempt that has completed, or cleans up after one that stopped during its swap. */
    private Optional<RestoreReceipt> settleEarlierAttempt() throws IOException, RuntimeFailure {
        var existing = target.find();
        if (existing.isEmpty()) {
            return Optional.empty();
        }
        Path file = target.receiptFile(existing.get());
        var receipt = RestoreReceipt.read(file, command);
        if (receipt.isEmpty()) {
            return Optional.empty();
        }
        if (!command.getBegun()) {
            // It is from another restore of the same backup.
            Files.delete(file);
            return Optional.empty();
        }
        if (receipt.get().describes(existing.get(), command)) {
            return receipt;
        }
        var kept = kept(receipt.get());
        if (kept.isPresent()
                && (kept.get().directory().isEmpty()
                        || receipt.get().describes(kept.get().directory(), command))) {
            target.discard(kept.get());
        }
        return Optional.empty();
    }

    private Optional<RestoreTarget.Kept> kept(RestoreReceipt receipt) throws IOException, RuntimeFailure {
        return receipt.keptSuffix().isEmpty() ? Optional.empty() : target.kept(receipt.keptSuffix());
    }

    /** Returns the volume or path that holds the replaced data, if there was any. */
    Optional<String> activate() throws IOException, RuntimeFailure {
        requireUnused(_ -> true);
        if (completed.isPresent()) {
            return confirm(completed.get());
        }
        requireReplaceable();
        if (swapObstacle.isPresent()) {
            target.fill(directory -> {
                staged.copyInto(directory);
                RestoreReceipt.of(command, RestoreReceipt.fingerprintOf(directory.path(), command), "")
                        .write(target.receiptFile(directory));
            });
            return Optional.empty();
        }
        var existing = target.find();
        if (existing.isEmpty() || existing.get().isEmpty()) {
            target.fill(directory -> {
                RestoreReceipt.of(command, fingerprint, "").write(target.receiptFile(directory));
                staged.activate(directory);
            });
            return Optional.empty();
        }
        var time = Instant.now();
        while (target.kept(suffix(time)).isPresent()) {
            time = time.plusSeconds(1);
        }
        var receipt = RestoreReceipt.of(command, fingerprint, suffix(time));
        receipt.write(target.receiptFile(existing.get()));
        target.replace(staged, receipt.keptSuffix());
        return kept(receipt).map(RestoreTarget.Kept::name);
    }

    /** Repeats what follows a swap, which the earlier attempt may not have reached. */
    private Optional<String> confirm(RestoreReceipt receipt) throws IOException, RuntimeFailure {
        target.fill(directory -> {
            if (!receipt.describes(directory, command)) {
                throw new IOException("the data of " + command.getName() + " changed during the restore");
            }
            FileSystemCalls.syncFileSystem(directory.path());
        });
        return kept(receipt).map(RestoreTarget.Kept::name);
    }

    private static String suffix(Instant time) {
        return KeptNames.REPLACED_INFIX + TIMESTAMP.format(time);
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
