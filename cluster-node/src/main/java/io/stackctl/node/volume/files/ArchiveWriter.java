package io.stackctl.node.volume.files;

import io.stackctl.node.agent.volume.VolumeDirectory;
import io.stackctl.node.io.ChildProcess;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Extracts a tar archive into a staged copy, and compares the extracted files with the archive. */
public final class ArchiveWriter implements AutoCloseable {
    private final ChildProcess tar;
    private final Path data;
    private final ArchiveParser parser;

    /** The members wait on disk for the comparison, because there can be millions. */
    private final Path membersFile;

    private final DataOutputStream members;
    private long memberCount;
    private boolean tarExited;

    public ArchiveWriter(StagedCopy staged, VolumeDirectory volume) throws IOException {
        Files.createDirectory(staged.data());
        // Copy the volume's owner and mode, which apply if the archive has no entry for its root directory.
        for (var attribute : List.of("unix:uid", "unix:gid", "unix:mode")) {
            Files.setAttribute(staged.data(), attribute, Files.getAttribute(volume.path(), attribute));
        }
        this.data = staged.data();
        this.parser = new ArchiveParser(staged.directory(), this::remember);
        this.membersFile = staged.directory().resolve("members");
        this.members = new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(membersFile)));
        try {
            this.tar = Tar.extract(data);
        } catch (IOException failure) {
            members.close();
            throw failure;
        }
    }

    private void remember(ArchiveMember member) throws IOException {
        member.write(members);
        memberCount++;
    }

    /** Extracts the next part of the archive. */
    public void write(byte[] part) throws IOException, InterruptedException {
        parser.add(part, part.length);
        if (tarExited) {
            return;
        }
        try {
            tar.input().write(part);
        } catch (IOException _) {
            // Tar has failed, or has reached the end marker and does not read the padding.
            tarExited = true;
            Tar.checkExtraction(tar.await());
        }
        // Fail at the first error message: on a full disk, tar would read the rest of the archive before it exits.
        if (tar.diagnosticOutput().contains(": Cannot ")) {
            Tar.checkExtraction(new ChildProcess.Result(2, tar.diagnosticOutput()));
        }
    }

    /** Completes the extraction, and reads every file back. */
    public void finish(ComparisonProgress progress) throws IOException, InterruptedException {
        try {
            tar.input().close();
        } catch (IOException _) {
            // Tar's result, which is checked below, reports the cause.
        }
        Tar.checkExtraction(tar.await());
        parser.finish();
        members.flush();
        var comparison = new ArchiveComparison(data, progress);
        try (var input = new DataInputStream(new BufferedInputStream(Files.newInputStream(membersFile)))) {
            for (long member = 0; member < memberCount; member++) {
                comparison.compare(ArchiveMember.read(input));
            }
        }
        comparison.requireEqual();
    }

    @Override
    public void close() throws IOException {
        tar.close();
        try (parser) {
            members.close();
        }
    }
}
