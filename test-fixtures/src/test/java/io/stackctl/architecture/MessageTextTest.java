package io.stackctl.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Keeps decisions independent of wording. It recognizes messages by their usual names, so it cannot find every case. */
class MessageTextTest {
    private static final Pattern INSPECTS_MESSAGE = Pattern.compile(
            "\\b(message|why|sentence|reason|warning|violation|error|getDescription)(\\(\\))?\\)?\\s*\\."
                    + "((startsWith|endsWith|contains|indexOf|lastIndexOf|matches|split)\\(|equals\\((\"|(\\w+\\.)?[A-Z_]{2}))");

    private static final Set<String> ALLOWED = Set.of(
            // These decode the sentences of earlier versions.
            "LegacyText",
            "LegacyTaskText",
            // This reads the JDK's messages.
            "WebClient",
            // This omits details that the message already contains.
            "ErrorReport");

    @Test
    void onlyTheListedClassesInspectMessages() throws IOException {
        var found = new ArrayList<String>();
        for (Path file : SourceTree.files("java")) {
            String name = file.getFileName().toString().replace(".java", "");
            if (file.toString().contains("/src/main/") && !ALLOWED.contains(name)) {
                INSPECTS_MESSAGE
                        .matcher(Files.readString(file))
                        .results()
                        .forEach(match -> found.add(name + ": " + match.group()));
            }
        }
        assertThat(found)
                .as("use a typed reason instead; see docs/adr/0034-typed-reasons.md")
                .isEmpty();
    }

    @Test
    void onlyTheCodecsDecodeSentences() throws IOException {
        for (Path file : SourceTree.files("java")) {
            String path = file.toString();
            if (path.contains("/src/main/") && !path.contains("schemas/wire/")) {
                assertThat(Files.readString(file)).as(path).doesNotContain("LegacyText", "LegacyTaskText");
            }
        }
    }

    @Test
    void theCheckRecognizesBranchesOnText() {
        assertThat(List.of(
                        "revision.message()\n.startsWith(prefix)",
                        "why.endsWith(suffix)",
                        "status.message().equals(Status.STARTED)"))
                .allMatch(INSPECTS_MESSAGE.asPredicate());
        assertThat("message.equals(previous)").doesNotContainPattern(INSPECTS_MESSAGE);
    }
}
