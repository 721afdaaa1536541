package io.stackctl.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** A step of {@code ./verify} looks for its tag in certain modules only, so a tagged test elsewhere would never run. */
class TagsTest {
    private static final String RUNS_IN_EVERY_MODULE = "slow";
    private static final Pattern TAG = Pattern.compile("@Tag\\(\"(\\w+)\"\\)");

    @Test
    void everyTaggedTestIsWhereItsStepSearchesForIt() throws IOException {
        var misplaced = new ArrayList<String>();
        for (var file : SourceTree.files("java")) {
            var path = SourceTree.ROOT.relativize(file);
            TAG.matcher(Files.readString(file))
                    .results()
                    .map(tag -> tag.group(1))
                    .filter(tag -> !tag.equals(RUNS_IN_EVERY_MODULE))
                    .filter(tag -> modules(tag).stream().noneMatch(module -> path.startsWith(module + "/src/test")))
                    .forEach(tag -> misplaced.add(path + ": " + tag));
        }
        assertThat(misplaced).as("tagged tests that no step runs").isEmpty();
    }

    private static Set<String> modules(String tag) {
        return tag.equals("store") ? Set.of("cluster-node") : Set.of("test-fixtures");
    }
}
