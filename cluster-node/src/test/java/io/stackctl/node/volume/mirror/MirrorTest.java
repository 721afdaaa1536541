package io.stackctl.node.volume.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.Commands;
import io.stackctl.node.volume.files.TreeDigest;
import io.stackctl.node.volume.mirror.MirrorPass.Mode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.UserDefinedFileAttributeView;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class MirrorTest {
    private final Path root;
    private final Mirror mirror;
    private final AtomicLong bytesRead = new AtomicLong();

    MirrorTest(@TempDir Path root) throws Exception {
        this.root = root;
        mirror = new Mirror(Files.createDirectory(root.resolve("live")), root.resolve("copy"), Duration.ofMillis(20));
    }

    @AfterEach
    void close() {
        mirror.close();
    }

    @Test
    void everyKindOfChangeReachesTheCopy() throws Exception {
        shell("""
    mkdir a b gone kind; echo 1 > a/f; echo 2 > b/f; echo 1 > same; touch -d 2001-01-01 a/f b/f same
    echo 1 > gone/f; echo 1 > one; ln one two; echo 1 > mode; echo 1 > "$(printf '\\377')"
    echo outside > ../outside; ln -s ../outside link
    """);
        approach();
        shell("""
    mv a c; mv b a; mv c b; echo 2 > same; touch -d 2001-01-01 same; rm -r gone kind link
    echo 2 > kind; echo 2 > link; echo 2 > one; chmod 700 mode .; echo 2 > "$(printf '\\377')"
    """);
        update(Mode.PAUSED);
        shell("diff -r . ../copy; [ ../copy/one -ef ../copy/two ]");
        assertThat(TreeDigest.of(root.resolve("copy"))).isEqualTo(TreeDigest.of(root.resolve("live")));
        assertThat(root.resolve("outside")).hasContent("outside");
    }

    @Test
    void aWriteToAnAlreadyDirtyMappedPageIsCopied() throws Exception {
        shell("printf 0 > mapped");
        try (var file =
                FileChannel.open(root.resolve("live/mapped"), StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            var page = file.map(FileChannel.MapMode.READ_WRITE, 0, 1);
            page.put(0, (byte) '1');
            approach();
            page.put(0, (byte) '2');
            update(Mode.PAUSED);
        }
        assertThat(root.resolve("copy/mapped")).hasContent("2");
    }

    @Test
    void onlyChangedFilesAreRead() throws Exception {
        assumeReliableTimestamps();
        shell("mkdir d; for i in $(seq 300); do echo $i > d/$i; done; ln d/1 link");
        approach();
        assertThat(update(Mode.LIVE).exact()).isTrue();
        assertThat(bytesRead).hasValue(0);

        shell("printf abc > d/7; rm d/8");
        assertThat(update(Mode.LIVE).exact()).isFalse();
        assertThat(bytesRead).hasValue(3);
        assertExactCopy();
    }

    @Test
    void stampsMarkOnlyTheFilesThatMayHaveChanged() throws Exception {
        assumeReliableTimestamps();
        shell("mkdir d; for f in same edited unsettled; do echo 1 >d/$f; done; touch -r d/same d/*");
        approach();
        mirror.writeStamps(root.resolve("before"));
        shell("cp -a ../copy ../remote; echo 2 >d/edited; touch -r d/same d/edited");
        approach();
        shell("touch -r d/same d/unsettled");
        update(Mode.PAUSED);
        mirror.writeStamps(root.resolve("after"));

        try (var update = new CopyUpdate(root.resolve("remote"))) {
            update.prepare(
                    Optional.of(new CopyBaseline(root.resolve("before"), Instant.MAX)), root.resolve("after"), false);
        }

        var original = Files.getLastModifiedTime(root.resolve("live/d/same"));
        assertThat(List.of("same", "edited", "unsettled"))
                .map(name -> Files.getLastModifiedTime(root.resolve("remote/d/" + name))
                        .equals(original))
                .containsExactly(true, false, false);
    }

    @Test
    void aRecentTimestampIsNotTrusted() throws Exception {
        shell("printf abc > file");
        try (var coarse = new Mirror(root.resolve("live"), root.resolve("coarse"), Duration.ofHours(1))) {
            coarse.update(Mode.LIVE, _ -> {});
            assertThat(coarse.update(Mode.LIVE, bytesRead::addAndGet).exact()).isFalse();
        }
        assertThat(bytesRead).hasValue(3);
    }

    @Test
    void aMappedWriteAfterAPauseReachesTheNextCopy() throws Exception {
        shell("printf 0 > mapped");
        try (var file =
                FileChannel.open(root.resolve("live/mapped"), StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            var page = file.map(FileChannel.MapMode.READ_WRITE, 0, 1);
            page.put(0, (byte) '1');
            awaitMargin();
            update(Mode.PAUSED);
            page.put(0, (byte) '2');
            update(Mode.LIVE);
        }
        assertThat(root.resolve("copy/mapped")).hasContent("2");
    }

    @Test
    void anyNameAndSpecialFilesAndHolesAreKept() throws Exception {
        shell("""
for i in $(seq 46) $(seq 48 255); do name=$(printf "a\\\\$(printf %o $i)z"); : > "$name"; done
ln -s "$name//ä/" link; ln -s . self; mkfifo pipe; echo x > program; chmod 4755 program; yes | head -c 3M > sparse
""");
        approach();
        assertExactCopy();
        shell("truncate -s 0 sparse; truncate -s 1M sparse; echo middle >> sparse; truncate -s 4M sparse");
        approach();
        assertExactCopy();
        assertThat(mirror.finish().diskBytes()).isLessThan(1 << 20);
    }

    @Test
    void aRemovedAttributeLeavesTheCopy() throws Exception {
        assumeReliableTimestamps();
        var attributes = Files.getFileAttributeView(
                Files.createFile(root.resolve("live/file")), UserDefinedFileAttributeView.class);
        attributes.write("old", ByteBuffer.allocate(1));
        approach();
        attributes.delete("old");
        attributes.write("new", ByteBuffer.allocate(2));
        update(Mode.PAUSED);
        assertExactCopy();
    }

    @Test
    void randomChangesAndInterruptedPassesLeaveAnExactCopy() throws Exception {
        var random = new SplittableRandom(1);
        var paths = List.of("a", "b", "c", "d", "a/a", "a/b", "b/a", "b/b", "a/a/a");
        var edits = List.of(
                "mkdir -p $p",
                "mkdir -p $p",
                "rm -rf $p",
                "mv -T $p $q",
                "echo $n > $p",
                "seq $n >> $p",
                "[ -f $p ] && ln -fT $p $q",
                "[ -f $p ] && ln -fT $p $q",
                "truncate -s $n $p",
                "chmod 750 $p",
                "ln -sT missing/$n $p");
        for (int round = 0; round < 25; round++) {
            var script = new StringBuilder("exec 2>/dev/null\n");
            for (int i = 0; i < 10; i++) {
                script.append("p=%s q=%s n=%d; %s || :\n"
                        .formatted(
                                paths.get(random.nextInt(paths.size())),
                                paths.get(random.nextInt(paths.size())),
                                random.nextInt(50_000),
                                edits.get(random.nextInt(edits.size()))));
            }
            shell(script.toString());
            if (random.nextBoolean()) {
                interruptAPass();
            }
            if (random.nextBoolean()) {
                approach();
            }
            update(Mode.PAUSED);
            assertExactCopy();
        }
        shell("rm -r ./*");
        approach();
        mirror.finish();
        shell("rmdir ../.links-*");
    }

    private void interruptAPass() throws IOException {
        try {
            mirror.update(Mode.LIVE, _ -> Thread.currentThread().interrupt());
            var _ = Thread.interrupted();
        } catch (InterruptedException _) {
            // The next pass has to complete the work.
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"echo 2 > idle/deep/f", "rm idle/deep/f", "echo 1 > idle/deep/new", "echo 2 > busy/idle/f"})
    void aChangeInADirectoryThatThePauseSkippedIsNoticed(String change) throws Exception {
        assumeReliableTimestamps();
        shell("mkdir -p idle/deep busy/idle; echo 1 | tee idle/deep/f busy/idle/f > busy/f");
        approach();
        shell("echo 2 > busy/f");
        approach();
        shell("echo 3 > busy/f; mkdir busy/new; echo 3 > busy/new/f");
        update(Mode.PAUSED_ACTIVE_ONLY);
        assertExactCopy();
        shell("echo 4 > busy/f; rm -r busy/new");
        assertThat(mirror.skippedDirectoriesAreUnchanged()).isTrue();

        shell(change);
        update(Mode.PAUSED_ACTIVE_ONLY);
        assertThat(mirror.skippedDirectoriesAreUnchanged()).isFalse();
        shell("rm -r idle busy");
        assertThat(mirror.skippedDirectoriesAreUnchanged()).isFalse();
    }

    @Test
    void aCopyThatAnotherProgramChangedIsNotIntact() throws Exception {
        shell("mkdir d; echo 1 > d/log");
        approach();
        mirror.finish();
        assertThat(mirror.isIntact()).isTrue();
        shell(": > ../copy/d/log");
        assertThat(mirror.isIntact()).isFalse();
    }

    /** ext4 gives the new directory the inode number of the old one. */
    @Test
    void aSourceThatWasCreatedAgainIsGone() throws Exception {
        assumeReliableTimestamps();
        awaitMargin();
        shell("touch file; rm file");
        assertThat(mirror.isSourceGone()).isFalse();
        Files.delete(root.resolve("live"));
        assertThat(mirror.isSourceGone()).isTrue();
        Files.createDirectory(root.resolve("live"));
        assertThat(mirror.isSourceGone()).isTrue();
    }

    @Test
    void aDirectoryThatContainsItsCopyIsRefused() throws Exception {
        try (var nested = new Mirror(root, root.resolve("inner"))) {
            assertThatThrownBy(() -> nested.update(Mode.LIVE, _ -> {}))
                    .hasMessage("cannot copy inner/inner: it is the copy itself");
        }
    }

    private static void awaitMargin() throws Exception {
        var end = Instant.now().plusMillis(50);
        Await.until("the margin has passed", () -> Instant.now().isAfter(end));
    }

    /** Waits first, so that the files do not count as changed merely because they are new. */
    private void approach() throws Exception {
        awaitMargin();
        update(Mode.LIVE);
    }

    private MirrorPass.Result update(Mode mode) throws Exception {
        bytesRead.set(0);
        return mirror.update(mode, bytesRead::addAndGet);
    }

    private void assumeReliableTimestamps() throws IOException {
        assumeTrue(Files.getFileStore(root).type().matches("ext4|xfs|btrfs"), "needs ext4, XFS or btrfs");
    }

    /** An archive has the contents, hard links, owners, modes, times and extended attributes. */
    private void assertExactCopy() throws Exception {
        shell("""
for tree in live copy; do
  tar -C ../$tree --sort=name --xattrs --xattrs-include='*' --pax-option=exthdr.name=x,delete=atime,delete=ctime -cf ../$tree.tar .
done
cmp ../live.tar ../copy.tar
""");
        assertThat(mirror.finish().digest())
                .isEqualTo(TreeDigest.read(root.resolve("live")).value());
    }

    private void shell(String script) {
        Commands.require(List.of("sh", "-ec", "cd \"$0/live\"; " + script, root.toString()));
    }
}
