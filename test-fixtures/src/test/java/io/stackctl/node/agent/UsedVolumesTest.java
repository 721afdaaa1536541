package io.stackctl.node.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.FakeVolumes;
import io.stackctl.node.agent.volume.UsedVolumes;
import io.stackctl.volume.VolumeCondition;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UsedVolumesTest {
    @TempDir
    private Path root = Path.of("");

    private String directory = "first";
    private final FakeVolumes engine =
            new FakeVolumes(() -> root.resolve(directory).resolve("_data"));

    /** A new instance, as after a restart of the daemon. */
    private UsedVolumes used() {
        return new UsedVolumes(root.resolve("agent/volumes"), Optional.of(engine));
    }

    @Test
    void onlyAVolumeThatWasUsedCanDisappear() throws Exception {
        assertThat(used().condition("data")).isEqualTo(VolumeCondition.INTACT);
        create("first");
        used().remember("data");
        assertThat(used().condition("data")).isEqualTo(VolumeCondition.INTACT);

        engine.remove("data");
        assertThat(used().condition("data")).isEqualTo(VolumeCondition.MISSING);
        used().recordAsOriginal("data");
        assertThat(used().condition("data")).isEqualTo(VolumeCondition.INTACT);
    }

    @Test
    void aReplacementCountsOnlyOnceItIsAccepted() throws Exception {
        create("first");
        used().remember("data");
        create("second");
        used().remember("data");
        assertThat(used().condition("data")).isEqualTo(VolumeCondition.REPLACED);

        used().recordAsOriginal("data");
        assertThat(used().condition("data")).isEqualTo(VolumeCondition.INTACT);
    }

    @Test
    void aVolumeThatTheDaemonCouldNotMarkIsNotTakenForAReplacement() throws Exception {
        engine.create("data", Map.of());
        used().remember("data");
        create("first");
        assertThat(used().condition("data")).isEqualTo(VolumeCondition.INTACT);

        engine.remove("data");
        assertThat(used().condition("data")).isEqualTo(VolumeCondition.MISSING);
    }

    @Test
    void aRestoredClusterAcceptsOnlyAVolumeWithFilesOrOneThatTasksUsed() throws Exception {
        assertThat(used().expect("data")).isEqualTo(VolumeCondition.MISSING);
        create("first");
        assertThat(used().expect("data")).isEqualTo(VolumeCondition.REPLACED);
        var file = Files.writeString(root.resolve("first/_data/row"), "copied");
        assertThat(used().expect("data")).isEqualTo(VolumeCondition.INTACT);

        Files.delete(file);
        used().forget("data");
        assertThat(used().expect("data")).isEqualTo(VolumeCondition.INTACT);
    }

    private void create(String in) throws Exception {
        directory = in;
        Files.createDirectories(root.resolve(in).resolve("_data"));
        engine.remove("data");
        engine.create("data", Map.of());
    }
}
