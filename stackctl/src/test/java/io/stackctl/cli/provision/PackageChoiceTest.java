package io.stackctl.cli.provision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.cli.framework.CommandException;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Sets up and upgrades hosts with a CLI that carries version 1.0.0. The hosts have glibc 2.36. */
class PackageChoiceTest {
    private static final String CARRIED = "stackctl_1.0.0_all.deb";
    private static final String WITH_JAVA = "stackctl_1.0.0_amd64.deb";

    @TempDir
    Path directory;

    private FakeHosts hosts;
    private Path carried;
    private Path downloads;

    @BeforeEach
    void start() throws Exception {
        hosts = new FakeHosts(directory);
        var server = Files.createDirectory(directory.resolve("server"));
        downloads = Files.createDirectory(directory.resolve("downloads"));
        carried = DebianPackages.write(server.resolve(CARRIED), DebianPackages.JAVA);
        hosts.packages.carriedDirectory = Optional.of(server);
        hosts.packages.path = "";
    }

    @AfterEach
    void stop() {
        hosts.close();
    }

    private void offer(String name, String glibc) throws Exception {
        offer(DebianPackages.write(downloads.resolve(name), "libc6 (>= " + glibc + ")"));
    }

    private void offer(Path file) throws Exception {
        Files.writeString(
                downloads.resolve("SHA256SUMS"),
                checksum(file) + "  " + file.getFileName() + "\n",
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
        hosts.packages.path = downloads.toString();
    }

    private static String checksum(Path file) throws Exception {
        return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(file)));
    }

    private String create() throws Exception {
        hosts.setup().create("prod", SshSessions.parse(List.of("a", "b")));
        return hosts.output.toString(StandardCharsets.UTF_8);
    }

    private String upgrade() throws Exception {
        hosts.output.reset();
        hosts.changes.clear();
        new ClusterUpgrade(hosts.context, hosts.logins(), hosts.packages, hosts.approval, Duration.ZERO)
                .run(List.of(), () -> hosts.changes.add("backup"));
        return hosts.output.toString(StandardCharsets.UTF_8);
    }

    private void assertRefused(String... messages) {
        assertThatThrownBy(this::create).isInstanceOf(CommandException.class).hasMessageContainingAll(messages);
        assertThat(hosts.changes).isEmpty();
    }

    private List<String> uploads() {
        return List.of(hosts.host("a").uploaded, hosts.host("b").uploaded);
    }

    @Test
    void theCarriedPackageServesBothArchitectures() throws Exception {
        hosts.host("b").facts = "machine=aarch64";
        assertThat(create()).contains("install this CLI's stackctl 1.0.0 and its dependencies, including Java 25");
        assertThat(uploads()).containsExactly(CARRIED, CARRIED);
    }

    @Test
    void anOfferedPackageTakesPrecedenceWhereItFits() throws Exception {
        offer(WITH_JAVA, "2.36");
        hosts.packages.sha256 = checksum(downloads.resolve(WITH_JAVA));
        hosts.host("a").java = "dependency=missing";
        hosts.host("b").facts = "machine=aarch64";
        create();
        assertThat(uploads()).containsExactly(WITH_JAVA, CARRIED);
    }

    @Test
    void ofTwoOfferedKindsTheOneWithJavaIsPreferred() throws Exception {
        offer(Files.copy(carried, downloads.resolve(CARRIED)));
        offer(WITH_JAVA, "2.28");
        create();
        assertThat(uploads()).containsOnly(WITH_JAVA);
    }

    @Test
    void theCarriedPackageDoesNotStandInForAnotherReleaseOrAWrongPath() throws Exception {
        offer("stackctl_1.1.0_amd64.deb", "2.28");
        hosts.host("b").facts = "machine=aarch64";
        assertRefused("b: ", "_arm64.deb", "has stackctl 1.1.0 and this CLI carries 1.0.0");
        hosts.packages.path = "absent";
        assertRefused("found no package at absent");
    }

    @Test
    void aChecksumWithoutAnotherPackageAppliesToTheCarriedOne() {
        hosts.packages.sha256 = "0".repeat(64);
        assertRefused("has the checksum");
    }

    @Test
    void aCliWithoutAPackageNamesTheOneThatHasIt() {
        hosts.packages.carriedDirectory = Optional.of(directory.resolve("absent"));
        assertRefused("this CLI carries none", "./install");
    }

    @ParameterizedTest
    @CsvSource({
        "packages=rpm, '.x86_64.rpm, because this CLI carries only a Debian package'",
        "machine=riscv64, _riscv64.deb",
        "debian-architecture=armhf, _armhf.deb",
        "installed=1.1.0, newer than this CLI's stackctl 1.0.0; update your clone"
    })
    void aHostThatTheCarriedPackageDoesNotFitIsToldWhy(String fact, String message) {
        hosts.host("b").facts = fact;
        assertRefused("b: ", message);
    }

    @Test
    void everyHostThatCannotGetJavaIsToldWhatToDo() {
        hosts.host("a").java = "dependency=missing";
        hosts.host("b").java = "dependency=missing";
        hosts.host("b").facts = "distribution=ubuntu";
        assertRefused(
                "a: needs Java 25",
                "Debian 13",
                "b: needs Java 25",
                "universe",
                "Temurin",
                "--package",
                "Nothing was changed");

        hosts.host("b").java = "dependency=unknown\nerror=Failed to fetch";
        assertRefused("b: needs Java 25, but apt does not work", "Failed to fetch");
    }

    @Test
    void aHostThatGetsNoPackageNeedsNoJava() throws Exception {
        hosts.host("b").facts = "installed=1.0.0";
        hosts.host("b").java = "dependency=missing";
        assertThat(create()).contains("keep the installed stackctl 1.0.0");
        assertThat(hosts.host("b").uploads).isZero();
        assertThat(create()).contains("is already a node");
    }

    @Test
    void aHostWithoutThePackagesGlibcCanUseTheCarriedOneAsRecommended() throws Exception {
        offer(WITH_JAVA, "2.38");
        assertRefused("a: has glibc 2.36", "needs 2.38", "--package " + carried);
        hosts.packages.path = carried.toString();
        create();
        assertThat(uploads()).containsOnly(CARRIED);
    }

    @Test
    void aNodeChangesItsKindOfPackageAtTheSameVersion() throws Exception {
        create();
        assertThat(upgrade()).contains("All nodes already run");

        offer(WITH_JAVA, "2.28");
        assertThat(upgrade()).contains("switches from the host's Java to the package's own Java runtime");
        assertThat(uploads()).containsOnly(WITH_JAVA);
        assertThat(upgrade()).contains("All nodes already run");

        hosts.packages.path = "";
        hosts.host("b").java = "dependency=missing";
        assertThatThrownBy(this::upgrade).hasMessageContaining("b: needs Java 25");
        assertThat(hosts.changes).isEmpty();

        hosts.host("b").java = "dependency=available";
        assertThat(upgrade()).contains("switches from the package's own Java runtime to the host's Java 25");
        assertThat(uploads()).containsOnly(CARRIED);
    }

    @Test
    void theGlibcOfAnRpmIsCheckedAndADamagedHeaderIsLeftToTheHost() throws Exception {
        var bytes = new ByteArrayOutputStream();
        var rpm = new DataOutputStream(bytes);
        rpm.write(new byte[96]);
        // A signature of three bytes, and its padding.
        writeIntegers(rpm, 0x8eade801, 0, 0, 3, 0, 0);
        writeIntegers(rpm, 0x8eade801, 0, 2, 16, 1049, 8, 0, 2, 1050, 8, 10, 2);
        rpm.writeBytes(String.join("\0", "sed", "glibc", "", "2.38", ""));
        offer(Files.write(downloads.resolve("stackctl-1.0.0-1.x86_64.rpm"), bytes.toByteArray()));
        hosts.host("b").facts = "packages=rpm";
        assertRefused("b: has glibc 2.36", "needs 2.38");

        var truncated = Files.write(directory.resolve("truncated.rpm"), Arrays.copyOf(bytes.toByteArray(), 140));
        assertThat(PackageNeeds.read(truncated)).isEqualTo(PackageNeeds.UNKNOWN);
    }

    private static void writeIntegers(DataOutputStream output, int... values) throws IOException {
        for (int value : values) {
            output.writeInt(value);
        }
    }
}
