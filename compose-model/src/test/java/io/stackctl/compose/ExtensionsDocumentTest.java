package io.stackctl.compose;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.convert.StackConverter;
import io.stackctl.diagnostic.Code;
import io.stackctl.diagnostic.Diagnostic;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks {@code docs/reference/extensions.md} against the {@code x-} keys in the source code and the schema. */
class ExtensionsDocumentTest {
    private static final Path DOCUMENT = Path.of("..", "docs", "reference", "extensions.md");
    private static final Path SOURCES = Path.of("src", "main", "java");
    private static final Path SCHEMA = Path.of("..", "schemas", "compose", "compose-v3.json");
    private static final Pattern KEY_LITERAL = Pattern.compile("\"(x-[a-z0-9_-]+)\"");
    private static final Pattern HEADING = Pattern.compile("(?m)^## (x-\\S+)$");
    private static final Pattern SUMMARY_ROW = Pattern.compile("(?m)^\\| \\[`(x-[^`]+)`");
    private static final Pattern EXAMPLE = Pattern.compile("```yaml\n(.*?)```", Pattern.DOTALL);

    @Test
    void thePageListsExactlyTheKeysInTheCode() throws IOException {
        String page = Files.readString(DOCUMENT);
        Set<String> keys = keys();

        assertThat(keys).contains("x-drain", "x-park");
        assertThat(matches(HEADING, page)).containsExactlyInAnyOrderElementsOf(keys);
        assertThat(matches(SUMMARY_ROW, page)).containsExactlyInAnyOrderElementsOf(keys);
    }

    @ParameterizedTest
    @MethodSource("keys")
    void eachKeyHasALocationATypeAndADefault(String key) throws IOException {
        assertThat(section(key)).contains("- Location: ", "- Type: ", "- Default: ");
    }

    @ParameterizedTest
    @MethodSource("keys")
    void eachExampleUsesItsKeyAndLoads(String key) throws IOException {
        List<String> examples = matches(EXAMPLE, section(key));
        List<Code> expected = key.equals("x-cluster-spec") ? List.of(Code.IGNORED_KEY) : List.of();

        var dialect = List.of("x-bind", "x-owner").contains(key) ? ComposeDialect.PROJECT : ComposeDialect.STACKCTL;

        assertThat(examples).isNotEmpty();
        for (String example : examples) {
            var files = MemoryFiles.of(Map.of("compose.yaml", example));
            var loaded = ComposeLoader.load(List.of("compose.yaml"), Environment.of(Map.of()), files, dialect);

            assertThat(example).contains(key + ":");
            assertThat(loaded.diagnostics().all()).extracting(Diagnostic::code).containsExactlyElementsOf(expected);

            var converted = StackConverter.convert("demo", loaded.file().orElseThrow(), files, dialect);

            assertThat(converted.diagnostics().all()).isEmpty();
            assertThat(converted.stack()).isPresent();
        }
    }

    static Set<String> keys() throws IOException {
        Set<String> keys = new TreeSet<>(matches(KEY_LITERAL, Files.readString(SCHEMA)));
        try (var paths = Files.walk(SOURCES)) {
            for (Path source : paths.filter(Files::isRegularFile).toList()) {
                keys.addAll(matches(KEY_LITERAL, Files.readString(source)));
            }
        }
        return keys;
    }

    private static String section(String key) throws IOException {
        String page = Files.readString(DOCUMENT);
        int start = page.indexOf("\n## " + key + "\n");
        assertThat(start).as("the section for %s", key).isNotNegative();
        int end = page.indexOf("\n## ", start + 1);
        return page.substring(start, end < 0 ? page.length() : end);
    }

    private static List<String> matches(Pattern pattern, String text) {
        List<String> found = new ArrayList<>();
        var matcher = pattern.matcher(text);
        while (matcher.find()) {
            found.add(matcher.group(1));
        }
        return found;
    }
}
