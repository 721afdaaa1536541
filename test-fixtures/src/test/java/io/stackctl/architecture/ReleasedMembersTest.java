package io.stackctl.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.TreeSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that {@code reconciler} and {@code compose-model} remain binary compatible with every released version, and that
 * records keep the components that they had in 34f3b21 or a later release.
 */
class ReleasedMembersTest {
    /** For each release, the signatures that no earlier release had. {@code test-fixtures/released-members} writes these files. */
    private static final Path RELEASED = Path.of("src", "test", "resources", "released-members");

    @ParameterizedTest
    @ValueSource(strings = {"57e800e", "b0a0f09", "36f2c95", "32895a6", "34f3b21", "15e10af", "636efe1", "2f5b746"})
    void nothingThatWasReleasedIsGone(String release) throws IOException {
        var now = PublicMembers.of(
                Path.of("..", "reconciler", "target", "classes"), Path.of("..", "compose-model", "target", "classes"));
        var gone = new TreeSet<>(Files.readAllLines(RELEASED.resolve(release + ".txt")));
        assertThat(gone).isNotEmpty();
        gone.removeAll(now);
        assertThat(gone).isEmpty();
    }
}
