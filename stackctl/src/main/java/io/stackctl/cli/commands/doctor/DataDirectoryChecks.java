package io.stackctl.cli.commands.doctor;

import io.stackctl.wire.process.Program;
import io.stackctl.wire.tls.PemBlock;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeoutException;

/** Checks the daemon's data directory: its disk, its permissions and the node certificate. */
public final class DataDirectoryChecks {
    private static final String CHECK = "data folder";
    private static final String WORKER_OU = "OU=swarm-worker";
    private static final String DAMAGED_REMEDY =
            "restore the file from a copy; otherwise leave the swarm and join it again. Do that on a "
                    + "manager only while another manager is the leader: if the last manager leaves, all cluster "
                    + "state is lost";

    private final Path directory;
    private final Instant now;

    public DataDirectoryChecks(Path directory, Instant now) {
        this.directory = directory;
        this.now = now;
    }

    public List<Finding> run() {
        if (!Files.isReadable(directory) || !Files.isWritable(directory)) {
            return List.of(Finding.warn(
                    CHECK, directory + " is not accessible to this user", "run stackctl doctor as root to check it"));
        }
        var findings = new ArrayList<Finding>();
        try {
            findings.add(checkSpace(Files.getFileStore(directory).getUsableSpace()));
            findings.add(checkFsyncLatency());
        } catch (IOException failure) {
            findings.add(Finding.fail(
                    CHECK,
                    "cannot write to " + directory + ": " + failure.getMessage(),
                    "check the disk that holds this directory"));
        }
        var key = directory.resolve("raft/key");
        if (Files.exists(key)) {
            findings.add(checkKeyPermissions(key));
        }
        var certificate = directory.resolve("certificates/swarm-node.pem");
        if (Files.exists(certificate)) {
            findings.add(certificate(certificate));
        }
        return List.copyOf(findings);
    }

    /** A file system without a limit, such as Btrfs, reports a total of 0. */
    private boolean hasNoInodes() {
        try {
            return new Program(List.of("stat", "-f", "-c", "%c %d", "--", directory.toString()))
                    .allOutput(ProcessBuilder.Redirect.PIPE)
                    .run(Duration.ofSeconds(5), 1024)
                    .output()
                    .excerpt()
                    .strip()
                    .matches("[1-9][0-9]* 0");
        } catch (IOException | TimeoutException _) {
            return false;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private Finding checkSpace(long free) {
        if (hasNoInodes()) {
            return Finding.fail(
                    "disk space",
                    "no inodes are left for " + directory,
                    "delete files, such as unused images: a node with a full disk gets no new tasks");
        }
        var text = (free >> 20) + " MiB free for " + directory;
        if (free < Limits.FREE_BYTES_FAIL) {
            return Finding.fail("disk space", text, "free up disk space: a node with a full disk gets no new tasks");
        }
        return free < Limits.FREE_BYTES_WARN
                ? Finding.warn("disk space", text, "free up disk space soon: a node with a full disk gets no new tasks")
                : Finding.ok("disk space", text);
    }

    private Finding checkFsyncLatency() throws IOException {
        var file = Files.createTempFile(directory, ".doctor", "");
        var latencies = new long[Limits.FSYNC_SAMPLES];
        try (var channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            for (int write = 0; write < latencies.length; write++) {
                long start = System.nanoTime();
                channel.write(ByteBuffer.wrap(new byte[4096]), 0);
                channel.force(true);
                latencies[write] = System.nanoTime() - start;
            }
        } finally {
            Files.delete(file);
        }
        Arrays.sort(latencies);
        var secondSlowest = Duration.ofNanos(latencies[latencies.length - 2]);
        var text = "a write with fsync takes " + secondSlowest.toMillis() + " ms";
        return secondSlowest.compareTo(Limits.FSYNC_LATENCY_WARN) > 0
                ? Finding.warn(
                        "disk speed",
                        text,
                        "move " + directory + " to a faster disk: every change to the cluster waits for such a write")
                : Finding.ok("disk speed", text);
    }

    private static Finding checkKeyPermissions(Path key) {
        try {
            var allowed = Files.getPosixFilePermissions(key);
            allowed.removeAll(List.of(PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE));
            return allowed.isEmpty()
                    ? Finding.ok("permissions", "only its owner can read the Raft log's encryption key")
                    : Finding.fail("permissions", "other users can access " + key, "chmod 600 " + key);
        } catch (IOException failure) {
            return Finding.warn(
                    "permissions", key + ": " + failure.getMessage(), "check the file's permissions manually");
        }
    }

    private Finding certificate(Path file) {
        try {
            var first = PemBlock.read(Files.readString(file)).stream()
                    .filter(block -> block.label().equals(PemBlock.CERTIFICATE))
                    .findFirst();
            if (first.isEmpty()) {
                return Finding.fail("certificate", file + " contains no certificate", DAMAGED_REMEDY);
            }
            var encoded = new ByteArrayInputStream(first.get().bytes());
            var nodeCertificate =
                    (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(encoded);
            boolean worker = nodeCertificate.getSubjectX500Principal().getName().contains(WORKER_OU);
            return certificate(nodeCertificate.getNotAfter().toInstant(), worker);
        } catch (IOException | CertificateException | IllegalArgumentException damaged) {
            return Finding.fail("certificate", "cannot read " + file + ": " + damaged.getMessage(), DAMAGED_REMEDY);
        }
    }

    Finding certificate(Instant expiry, boolean worker) {
        var remaining = Duration.between(now, expiry);
        var text = "valid until " + expiry;
        if (remaining.isNegative()) {
            return Finding.fail("certificate", "expired at " + expiry, renewalRemedy(worker));
        }
        return remaining.compareTo(Limits.CERTIFICATE_REMAINING_WARN) < 0
                ? Finding.warn(
                        "certificate",
                        text,
                        "renewal is overdue, or the certificate lifetime is configured to be short; check the "
                                + "daemon's log for the cause")
                : Finding.ok("certificate", text);
    }

    /**
     * Never advises leaving the swarm: a worker would lose its containers, and if the last manager left, all cluster
     * state would be lost.
     */
    private static String renewalRemedy(boolean worker) {
        return worker
                ? "get a token with `stackctl swarm join-token worker`, then run on this node: stackctl swarm "
                        + "join --token TOKEN MANAGER:2377. The node keeps its identity and its containers"
                : "keep the daemon running: this manager issues itself a new certificate (if it is locked, "
                        + "after `stackctl swarm unlock`). With an external CA, get a token with `stackctl swarm "
                        + "join-token manager`, then run on this node: stackctl swarm join --token TOKEN MANAGER:2377. "
                        + "Do not leave the swarm: if the last manager leaves, all cluster state is lost";
    }
}
