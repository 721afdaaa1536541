package io.stackctl.node.backup.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.Commands;
import io.stackctl.node.volume.files.TreeDigest;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MirrorTest {
    private final Path root;
    private final Mirror mirror;

    MirrorTest(@TempDir Path root) throws Exception {
        this.root = root;
        mirror = new Mirror(Files.createDirectory(root.resolve("live")), root.resolve("copy"), Duration.ofMillis(20));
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
        mirror.finalCopy();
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
            mirror.finalCopy();
        }
        assertThat(root.resolve("copy/mapped")).hasContent("2");
    }

    /** Waits first, so that the files do not count as changed merely because they are new. */
    private void approach() throws Exception {
        var end = Instant.now().plusMillis(50);
        Await.until("the margin has passed", () -> Instant.now().isAfter(end));
        mirror.preCopy();
    }

    private void shell(String script) {
        Commands.require(List.of("sh", "-ec", "cd \"$0/live\"; " + script, root.toString()));
    }
}
