package io.stackctl.node.docker.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.cluster.ClusterId;
import io.stackctl.cluster.NodeId;
import io.stackctl.fixtures.node.FakeRuntime;
import io.stackctl.node.docker.Owner;
import io.stackctl.node.docker.RuntimeFailure;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The engine's disk fails after a pull, while the daemon still runs. */
class UnsyncedImagesTest {
    private static final String IMAGE = "app:1";
    private final RuntimeFailure diskFailure = new RuntimeFailure(RuntimeFailure.Kind.BROKEN, "input/output error");

    private final FakeRuntime engine = new FakeRuntime(new Owner(new ClusterId("c"), new NodeId("n")));
    private final Path markers;
    private final UnsyncedImages onFailedDisk;

    UnsyncedImagesTest(@TempDir Path directory) {
        engine.useRootDirectory(directory);
        markers = directory.resolve("markers");
        onFailedDisk = new UnsyncedImages(engine, markers, _ -> {
            throw new IOException("input/output error");
        });
    }

    private UnsyncedImages afterRestart() {
        return new UnsyncedImages(engine, markers, _ -> {});
    }

    private void failToPull() throws RuntimeFailure {
        throw diskFailure;
    }

    @Test
    void anImageThatCannotBeSyncedIsUsedUntilTheRestart() throws Exception {
        onFailedDisk.fetch(IMAGE, () -> engine.addImage(IMAGE));

        assertThat(onFailedDisk.contains(IMAGE)).isFalse();
        assertThat(afterRestart().contains(IMAGE)).isTrue();

        afterRestart().fetch(IMAGE, () -> engine.addImage(IMAGE));
        assertThat(markers).isEmptyDirectory();
    }

    @Test
    void anImageThatTheEngineNoLongerFindsStaysMarkedThroughAFailedRetry() throws Exception {
        onFailedDisk.fetch(IMAGE, () -> {});
        assertThatThrownBy(() -> onFailedDisk.fetch(IMAGE, this::failToPull)).isSameAs(diskFailure);
        engine.addImage(IMAGE);

        assertThat(afterRestart().contains(IMAGE)).isTrue();
    }

    @Test
    void anImageStaysMarkedIfTheEngineFailsBeforeTheSync() throws Exception {
        assertThatThrownBy(() -> onFailedDisk.fetch(IMAGE, () -> {
                    engine.addImage(IMAGE);
                    engine.failNext(FakeRuntime.Verb.DESCRIBE, diskFailure);
                }))
                .isSameAs(diskFailure);

        assertThat(afterRestart().contains(IMAGE)).isTrue();
    }

    @Test
    void aPullThatFailsOrChangesNothingLeavesNoMarker() throws Exception {
        assertThatThrownBy(() -> onFailedDisk.fetch(IMAGE, this::failToPull)).isSameAs(diskFailure);
        assertThat(markers).isEmptyDirectory();

        engine.addImage(IMAGE);
        onFailedDisk.fetch(IMAGE, () -> {});
        assertThat(markers).isEmptyDirectory();
    }
}
