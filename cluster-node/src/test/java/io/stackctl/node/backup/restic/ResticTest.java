package io.stackctl.node.backup.restic;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.wire.proto.ResticAccess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ResticTest {
    @TempDir
    Path root;

    @Test
    void savesAndRestores() throws Exception {
        var owner = ResticAccess.newBuilder()
                .setLocation(root + "/r")
                .setPassword("a long pässphrase")
                .build();
        var restic = new Restic(Restic.prepare(owner, false).forNodes());
        Files.writeString(root.resolve("a"), "one");
        var id = restic.backup(root, List.of("a"), List.of("a=1"));
        assertThat(restic.snapshots(List.of("a=1"))).containsExactly(new Restic.Snapshot(id, List.of("a=1")));
        restic.restore(id, root.resolve("out"));
        assertThat(root.resolve("out/a")).hasContent("one");
    }
}
