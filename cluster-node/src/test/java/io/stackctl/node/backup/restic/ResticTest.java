package io.stackctl.node.backup.restic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.Commands;
import io.stackctl.wire.Pairs;
import io.stackctl.wire.proto.ResticAccess;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ResticTest {
    private static final ResticLimits SHORT =
            new ResticLimits(Duration.ofMillis(500), Duration.ofMinutes(1), Duration.ZERO);

    private final Path root;
    private final ResticAccess access;
    private final Restic restic;
    private final AtomicLong processed = new AtomicLong();

    ResticTest(@TempDir Path root) throws Exception {
        this.root = root;
        access = TestRepository.create(root.resolve("repository"));
        restic = new Restic(access).withProgress(processed::set);
        Files.writeString(root.resolve("-file"), "one");
    }

    @BeforeAll
    static void requireRestic() {
        assumeTrue(Restic.version().isPresent(), "needs restic");
    }

    @Test
    void aNewRepositoryGetsAKeyForNodesThatThePassphraseRecovers() throws Exception {
        var owner = at(root + "/new");
        assertThatThrownBy(() -> Restic.prepare(owner, true)).hasMessageContaining("no repository");
        assertThat(root.resolve("new")).doesNotExist();
        var first = Restic.prepare(owner, false);
        assertThat(first.created()).isTrue();
        assertThat(first.forNodes().getPassword()).matches("[0-9a-f]{64}");
        assertThat(entries("new/keys"))
                .hasSize(2)
                .anyMatch(key -> key.startsWith(first.forNodes().getKeyId()));
        var expected = Restic.isAtLeast(0, 17)
                ? first.forNodes()
                : first.forNodes().toBuilder().clearKeyId().build();
        assertThat(Restic.prepare(owner, true)).isEqualTo(new Restic.PreparedRepository(first.id(), expected, false));
    }

    @Test
    void aWrongPassphraseOrAMissingKeyChangesNothing() throws Exception {
        assertThatThrownBy(() ->
                        Restic.prepare(access.toBuilder().setPassword("another").build(), false))
                .hasMessageContaining("check the passphrase");
        assertThatThrownBy(() -> Restic.prepare(access, true)).hasMessageContaining("has no key");
        assertThat(entries("repository/keys")).hasSize(1);
    }

    @Test
    void snapshotsAreListedReadCheckedAndForgotten() throws Exception {
        assertThat(restic.snapshots(List.of())).isEmpty();
        var first = restic.backup(root, List.of("-file"), List.of("a=1", "b=1"));
        var second = restic.backupChanged(root, List.of("-file"), List.of("a=1"));
        assertThat(restic.snapshots(List.of("a=1", "b=1"))).singleElement().satisfies(snapshot -> {
            assertThat(snapshot.id()).hasSize(64).startsWith(first);
            assertThat(snapshot.tags()).containsExactly("a=1", "b=1");
        });
        restic.restore(first, root.resolve("out"));
        assertThat(root.resolve("out/-file")).hasContent("one");
        restic.forget(List.of(first));
        assertThat(restic.hasSnapshot(first)).isFalse();
        assertThat(restic.hasSnapshot(second)).isTrue();
        var out = new ByteArrayOutputStream();
        restic.dump(second, "/-file", out);
        assertThat(out.toString(StandardCharsets.UTF_8)).isEqualTo("one");
        restic.check();
        shell("rm -f repository/index/*");
        assertThatThrownBy(restic::check).isInstanceOf(IOException.class);
    }

    @Test
    void aBackupAfterARepairStoresUnchangedFilesAgain() throws Exception {
        shell("mkdir files; head -c 100000 /dev/urandom > files/large");
        var damaged = restic.backupChanged(root, List.of("files"), List.of());
        assertThat(restic.size(damaged, "files")).isEqualTo(100_000);
        shell("find repository/data -type f -size +50k -delete");
        new ResticProcess(access, SHORT.transfer()).run("rebuild-index");
        assertThatThrownBy(() -> restic.restore(damaged, root.resolve("damaged")))
                .isInstanceOfSatisfying(
                        ResticFailure.class,
                        failure -> assertThat(failure.isDamage())
                                .as(failure.getMessage())
                                .isTrue());

        restic.restore(restic.backupChanged(root, List.of("files"), List.of()), root.resolve("out"));

        shell("cmp files/large out/files/large");
    }

    @Test
    void aLongBackupReportsProgress() throws Exception {
        var backup = endlessBackup();
        try {
            Await.until("restic has processed a mebibyte", () -> processed.get() > 1 << 20);
        } finally {
            backup.interrupt();
            backup.join();
        }
    }

    @Test
    void aLiveLockIsRespectedAndAStaleOneHeals() throws Exception {
        var backup = endlessBackup();
        try {
            assertThatThrownBy(() -> new Restic(access, SHORT).forget(List.of()))
                    .hasMessageContaining("already locked");
            shell("cp repository/locks/* .");
        } finally {
            backup.interrupt();
            backup.join();
        }
        assertThat(entries("repository/locks")).as("after an interrupt").isEmpty();
        shell("cp [0-9a-f][0-9a-f][0-9a-f]* repository/locks");
        new Restic(access, SHORT).forget(List.of());
        assertThat(entries("repository/locks")).isEmpty();
    }

    @Test
    void anIncompleteSnapshotIsNotListedEvenIfItCannotBeRemoved() throws Exception {
        // Not even root can read a file whose path is this long.
        shell(
                "name=$(printf %0200d 0); mkdir deep; for i in $(seq 22); do mkdir next; mv deep next/$name; mv next deep; done");
        var other = endlessBackup();
        try {
            assertThatThrownBy(() -> restic.backup(root, List.of("deep"), List.of("a=1")))
                    .hasMessageContaining("discarded");
        } finally {
            other.interrupt();
            other.join();
            shell("rm -r deep");
        }
        assertThat(entries("repository/snapshots")).isNotEmpty();
        assertThat(restic.snapshots(List.of("a=1"))).isEmpty();
        assertThat(restic.snapshots(List.of())).isEmpty();
    }

    @Test
    void aSilentServerFailsInTimeWithoutRevealingItsPassword() throws Exception {
        try (var server = new ServerSocket(0, 5, InetAddress.ofLiteral("127.0.0.1"))) {
            var silent = at("rest:http://127.0.0.1:" + server.getLocalPort() + "/").toBuilder()
                    .addAllEnvironment(Pairs.toMessages(
                            Map.of("RESTIC_REST_USERNAME", "me", "RESTIC_REST_PASSWORD", "s3cret /$@")))
                    .build();
            assertThatThrownBy(() -> new Restic(silent, SHORT).snapshots(List.of()))
                    .hasMessageContaining("does not respond")
                    .hasMessageNotContaining("s3cret");
            assertThat(AccessRules.location(silent)).startsWith("rest:http://me:s3cret%20%2F%24%40@127.0.0.1:");
        }
    }

    @Test
    void unsafeSettingsAreRefused() {
        for (var location : List.of(
                "", "relative", "--repo=/a", "sftp:-oOption:/a", "sftp:me@-oOption:/a", "rclone::local:/a", "/a\nb")) {
            assertThatThrownBy(() -> AccessRules.validate(at(location)))
                    .hasMessageContaining("invalid repository location");
        }
        assertThatThrownBy(() -> AccessRules.validate(at("s3:http://127.0.0.1/a")))
                .hasMessageContaining("AWS_ACCESS_KEY_ID");
        for (var name : List.of("LD_PRELOAD", "PATH", "RESTIC_PASSWORD_COMMAND")) {
            assertThatThrownBy(() -> AccessRules.validate(access.toBuilder()
                            .addEnvironment(Pairs.message(name, "a"))
                            .build()))
                    .hasMessageContaining(name + " is not allowed");
        }
        assertThat(Restic.withoutCredentials("rest:https://me:p@ss/word@example.com/a"))
                .isEqualTo("rest:https://example.com/a");
        assertThat(AccessRules.redact(at("rest:https://me:s3cret/x@example.com"), "invalid port :s3cret"))
                .doesNotContain("s3cret");
    }

    /** Holds a lock while it reads a huge hole. */
    private Thread endlessBackup() throws Exception {
        shell("truncate -s 1T hole");
        var thread = Thread.ofPlatform()
                .daemon()
                .start(new FutureTask<>(() -> restic.backup(root, List.of("hole"), List.of())));
        Await.until(
                "restic reads the file",
                () -> ProcessHandle.current()
                        .children()
                        .anyMatch(child -> Commands.output("ls", "-l", "/proc/" + child.pid() + "/fd")
                                .toString()
                                .contains(root + "/hole")));
        return thread;
    }

    private ResticAccess at(String location) {
        return access.toBuilder().setLocation(location).build();
    }

    private List<String> entries(String directory) {
        return Commands.output("ls", root.resolve(directory).toString());
    }

    private void shell(String script) {
        Commands.require(List.of("sh", "-ec", "cd \"$0\"; " + script, root.toString()));
    }
}
