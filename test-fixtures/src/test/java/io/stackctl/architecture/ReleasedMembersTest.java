package io.stackctl.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Checks that {@code reconciler} and {@code compose-model} remain binary compatible with the released version. */
class ReleasedMembersTest {
    /** The API of the first release, as listed by {@link PublicMembers}. */
    private static final Path RELEASED = Path.of("src", "test", "resources", "released-members.txt");

    @Test
    void nothingThatWasReleasedIsGone() throws IOException {
        var now = PublicMembers.of(
                Path.of("..", "reconciler", "target", "classes"), Path.of("..", "compose-model", "target", "classes"));
        var gone = new TreeSet<>(Files.readAllLines(RELEASED));
        gone.removeAll(now);
        assertThat(gone).isEmpty();
    }
}
