package io.stackctl.cli.provision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the {@code check_dependency} step of {@code host.sh} with the real apt, whose root and only repository are in a temporary directory. */
class DependencyCheckTest {
    private static final String OPENJDK = "Package: openjdk-25-jre-headless\n";
    private static final String OLD_JAVA = "Package: openjdk-17-jre-headless\nProvides: java17-runtime-headless\n";
    private static final String TEMURIN = "Package: temurin-25-jre\nProvides: java25-runtime-headless\n";
    private static final String COMMON_FIELDS = "Version: 1\nArchitecture: all\nMaintainer: none\nDescription: none\n";

    @TempDir
    Path root;

    @BeforeEach
    void createSystem() throws IOException {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/apt-get")), "needs apt");
        for (var name : List.of(
                "etc/apt/apt.conf.d", "var/lib/apt/lists/partial", "var/cache/apt/archives/partial", "repository")) {
            Files.createDirectories(root.resolve(name));
        }
        try (var script = Objects.requireNonNull(SshRemoteShell.class.getResourceAsStream("host.sh"))) {
            Files.copy(script, root.resolve("host.sh"));
        }
        Files.writeString(root.resolve("status"), "");
        Files.writeString(
                root.resolve("etc/apt/sources.list"), "deb [trusted=yes] copy:" + root.resolve("repository") + " ./\n");
        Files.writeString(root.resolve("apt.conf"), """
                Dir "ROOT";
                Dir::State::status "ROOT/status";
                APT::Sandbox::User "root";
                APT::Update::Post-Invoke-Success { "touch ROOT/updated"; };
                """.replace("ROOT", root.toString()));
    }

    private void publish(String entry) throws IOException {
        Files.writeString(root.resolve("repository/Packages"), entry + COMMON_FIELDS + "Filename: none.deb\nSize: 1\n");
    }

    private String run(String... step) throws Exception {
        var builder = new ProcessBuilder("/bin/sh", "host.sh")
                .directory(root.toFile())
                .redirectErrorStream(true);
        builder.command().addAll(List.of(step));
        builder.environment().put("APT_CONFIG", root.resolve("apt.conf").toString());
        var process = builder.start();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output.strip();
    }

    private String check() throws Exception {
        return run("check_dependency", DebianPackages.JAVA);
    }

    private List<Path> files() throws IOException {
        try (var files = Files.walk(root)) {
            return files.sorted().toList();
        }
    }

    @Test
    void emptyListsDoNotHideJavaAndStayEmpty() throws Exception {
        publish(OPENJDK);
        var before = files();
        assertThat(check()).isEqualTo("dependency=available");
        assertThat(files()).isEqualTo(before);
    }

    @Test
    void oldListsDoNotHideJava() throws Exception {
        publish(OLD_JAVA);
        run("apt-get", "update");
        assertThat(check()).isEqualTo("dependency=missing");
        publish(TEMURIN);
        assertThat(check()).isEqualTo("dependency=available");
    }

    @Test
    void oneOfSeveralProvidersIsChosen() throws Exception {
        publish(TEMURIN + COMMON_FIELDS + "Filename: none.deb\nSize: 1\n\n" + TEMURIN.replace("-jre", "-jdk"));
        assertThat(check()).isEqualTo("dependency=available");
    }

    @Test
    void anInstalledPackageNeedsNoRepository() throws Exception {
        Files.writeString(root.resolve("status"), TEMURIN + "Status: install ok installed\n" + COMMON_FIELDS);
        assertThat(check()).isEqualTo("dependency=available");
    }

    @Test
    void aJavaWhoseOwnDependenciesAreMissingDoesNotCount() throws Exception {
        publish(OPENJDK + "Depends: libc6 (>= 2.38)\n");
        assertThat(check()).isEqualTo("dependency=missing");
    }

    @Test
    void aFailedUpdateIsNotTakenForAMissingPackage() throws Exception {
        assertThat(check()).contains("dependency=unknown", "error=Failed to fetch");
    }
}
