package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs {@code stackctl validate --strict} on the samples and on the YAML blocks of the manual. */
class DocumentedComposeFilesTest {
    /** DiagnosticsDocumentTest and ExtensionsDocumentTest load these examples, and expect specific diagnostics. */
    private static final List<String> TESTED_ELSEWHERE =
            List.of("docs/reference/diagnostics.md", "docs/reference/extensions.md");

    private static final Pattern PROJECT_PATH =
            Pattern.compile("docs/(guides|reference)/project|docs/guides/run-migrations|samples/project/");
    private static final Pattern SERVICES = Pattern.compile("(?m)^services:");
    private static final Pattern REFERENCED_FILE = Pattern.compile("file: \\./([\\w.-]+)");

    @TempDir
    private Path directory;

    @ParameterizedTest(name = "{0}")
    @MethodSource("examples")
    void everyExampleIsValid(String location, String yaml) throws IOException {
        Matcher referenced = REFERENCED_FILE.matcher(yaml);
        while (referenced.find()) {
            Files.writeString(directory.resolve(referenced.group(1)), "content");
        }
        String complete = SERVICES.matcher(yaml).find() ? yaml : yaml + "services: {web: {image: 'web:1'}}\n";

        assertValid(location, Files.writeString(directory.resolve("compose.yml"), complete));
    }

    @ParameterizedTest
    @MethodSource("samples")
    void everySampleIsValid(String path) {
        assertValid(path, Document.ROOT.resolve(path));
    }

    private static void assertValid(String location, Path file) {
        boolean project = PROJECT_PATH.matcher(location).lookingAt();
        var variables = Map.of("DOMAIN", "example.com", "EMAIL", "you@example.com");

        var run = CommandRun.withoutDaemonIn(
                variables,
                "validate",
                "--strict",
                "--project=" + project,
                "-o",
                "lines",
                "-c",
                file.toString(),
                "shop");

        assertThat(run.code()).as("%s: %s%s", location, run.out(), run.err()).isZero();
    }

    static List<Arguments> examples() throws IOException {
        List<Arguments> examples = new ArrayList<>();
        for (Document document : Document.all()) {
            if (TESTED_ELSEWHERE.contains(document.path())) {
                continue;
            }
            for (Document.Block block : document.blocks()) {
                if (block.language().equals("yaml") && !block.code().contains("gitlab-ci.yml")) {
                    String yaml = block.code().stripTrailing().stripIndent() + "\n";
                    examples.add(Arguments.of(document.location(block.offset()), yaml));
                }
            }
        }
        return examples;
    }

    static List<String> samples() throws IOException {
        return Document.all().stream()
                .filter(document -> document.path().startsWith("samples/"))
                .filter(document -> SERVICES.matcher(document.text()).find())
                .map(Document::path)
                .toList();
    }
}
