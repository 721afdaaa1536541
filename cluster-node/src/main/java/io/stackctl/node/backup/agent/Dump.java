package io.stackctl.node.backup.agent;

import io.stackctl.node.agent.process.Processes;
import io.stackctl.node.agent.stream.DrainedCommand;
import io.stackctl.node.backup.restic.Restic;
import io.stackctl.node.docker.ContainerCommand;
import io.stackctl.node.docker.ContainerRuntime;
import io.stackctl.node.docker.EngineVolumes;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.volume.files.SupervisedWork;
import io.stackctl.node.volume.mirror.Scratch;
import io.stackctl.wire.proto.BackupProgress;
import io.stackctl.wire.proto.BackupResult;
import io.stackctl.wire.proto.DumpBackup;
import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Backs up the output of a dump command that runs in a container. The output goes to a file first, because if a pipe
 * broke, restic would save the partial output as a snapshot.
 */
record Dump(
        ContainerRuntime runtime,
        EngineVolumes engine,
        Processes processes,
        Lock pauseLock,
        ProgressMeter progress,
        DumpBackup command) {
    private static final Logger LOG = LoggerFactory.getLogger(Dump.class);

    BackupResult run() throws IOException, RuntimeFailure, InterruptedException {
        var name = BackupCommands.requireValidFileName(command.getFile());
        try (var scratch = Scratch.create(engine)) {
            var file = Files.createFile(
                    scratch.path().resolve(name),
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            return scratch.runWithSpaceCheck(() -> {
                var time = Instant.now();
                long size;
                try (var exec = start()) {
                    size = SupervisedWork.call(
                            () -> spool(exec, file),
                            SupervisedWork.deadline(
                                    BackupLimits.COPY_TIMEOUT,
                                    "the dump command did not finish in " + BackupLimits.COPY_TIMEOUT.toHours()
                                            + " hours"),
                            () -> hangUp(exec));
                }
                progress.begin(BackupProgress.Phase.UPLOADING, size);
                var tags = BackupCommands.tags(command.getTagsList(), time, size);
                return BackupResult.newBuilder()
                        .setSnapshot(new Restic(command.getRepository())
                                .withProgress(progress::set)
                                .backup(scratch.path(), List.of(name), tags))
                        .build();
            });
        }
    }

    /**
     * Takes the pause lock, because the engine cannot start a command in a container that another backup has paused.
     */
    private ContainerCommand start() throws RuntimeFailure, InterruptedException {
        pauseLock.lockInterruptibly();
        try {
            var exec = runtime.operations(command.getContainerId())
                    .exec(new ContainerCommand.ExecConfig(
                            command.getCommandList(), List.of(), "", "", Optional.empty(), false, false));
            return DrainedCommand.of(exec, process -> processes.runsIn(process.container(), process.pid()));
        } finally {
            pauseLock.unlock();
        }
    }

    private long spool(ContainerCommand exec, Path file) throws IOException, RuntimeFailure, InterruptedException {
        var errors = new StringBuilder();
        try (var out = Files.newOutputStream(file)) {
            for (var output = exec.next(); output.isPresent(); output = exec.next()) {
                var bytes = output.get().bytes().toArray();
                if (output.get().stderr()) {
                    errors.append(new String(bytes, StandardCharsets.UTF_8));
                    errors.delete(0, Math.max(0, errors.length() - BackupLimits.MAX_STDERR_LENGTH));
                } else {
                    out.write(bytes);
                    progress.add(bytes.length);
                }
            }
        } catch (IOException failure) {
            hangUp(exec);
            throw failure;
        }
        int code = exec.exitCode();
        long size = Files.size(file);
        if (code != 0 || size == 0 || isEmptyGzip(file)) {
            // Stderr may contain secrets, so it starts on the second line. Only the first line is stored and sent to
            // webhooks.
            throw new IOException(("the dump command "
                            + (code == 0 ? "wrote nothing to its standard output" : "exited with code " + code) + "\n"
                            + errors)
                    .strip());
        }
        return size;
    }

    /** What {@code DUMP | gzip} writes if the dump fails inside a script, where its exit code is lost. */
    private static boolean isEmptyGzip(Path file) throws IOException {
        try (var raw = Files.newInputStream(file);
                var content = new GZIPInputStream(raw)) {
            return content.read() < 0;
        } catch (ZipException | EOFException _) {
            return false;
        }
    }

    private void hangUp(ContainerCommand exec) {
        try {
            exec.process().ifPresent(process -> processes.hangUp(process.container(), process.pid()));
        } catch (RuntimeFailure failure) {
            LOG.warn("cannot stop a dump command: {}", failure.text());
        }
        exec.close();
    }
}
