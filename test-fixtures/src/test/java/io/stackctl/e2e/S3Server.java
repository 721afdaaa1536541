package io.stackctl.e2e;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.Installers;
import io.stackctl.fixtures.lab.Fabric;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/** MinIO in a lab's network, outside its hosts. */
final class S3Server implements AutoCloseable {
    static final String SECRET = "s3-secret-for-tests";
    static final String CREDENTIALS = "AWS_ACCESS_KEY_ID=tester\nAWS_SECRET_ACCESS_KEY=" + SECRET + "\n";

    private static final String VERSION = "2025.01.20.14.49.07";
    private static final String ADDRESS = Fabric.OUTSIDE + ":9000";

    private final Fabric fabric;
    private final Path directory;
    private Process process;

    S3Server(Fabric fabric, Path directory) {
        this.fabric = fabric;
        this.directory = directory;
        this.process = launch();
    }

    /** Installs the server from conda-forge, or skips the test. */
    static Path program() {
        var prefix = Path.of("target", "minio-" + VERSION).toAbsolutePath();
        if (!Files.exists(prefix.resolve("bin/minio"))) {
            Assumptions.assumeTrue(
                    Stream.of(Objects.requireNonNull(System.getenv("PATH")).split(":"))
                            .anyMatch(entry -> Files.isExecutable(Path.of(entry, "micromamba"))),
                    "needs micromamba on the PATH");
            Commands.require(
                    Installers.online(List.of(
                            "micromamba",
                            "create",
                            "--quiet",
                            "--yes",
                            "--prefix",
                            prefix.toString(),
                            "--override-channels",
                            "--channel",
                            "conda-forge",
                            "minio-server=" + VERSION)),
                    Duration.ofMinutes(10));
        }
        return prefix.resolve("bin/minio");
    }

    static String location(String bucket) {
        return "s3:http://" + ADDRESS + "/" + bucket;
    }

    private Process launch() {
        var started = fabric.startOutside(
                "exec env HOME='%1$s' MINIO_ROOT_USER=tester MINIO_ROOT_PASSWORD=%2$s MINIO_UPDATE=off MINIO_BROWSER=off MINIO_CALLHOME_ENABLE=off '%3$s' server --quiet --address %4$s '%1$s/s3'"
                        .formatted(directory, SECRET, program(), ADDRESS));
        Await.until(
                "the S3 server is ready",
                LabCluster.LIMIT,
                () -> fabric.outside("curl -s --noproxy '*' -m 2 -o /dev/null -w '%{http_code}' http://" + ADDRESS
                                + "/minio/health/cluster || true")
                        .contains("200"));
        return started;
    }

    void startIfStopped() {
        if (!process.isAlive()) {
            process = launch();
        }
    }

    @Override
    public void close() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly().onExit().join();
    }
}
