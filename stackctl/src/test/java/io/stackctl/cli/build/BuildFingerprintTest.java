package io.stackctl.cli.build;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.compose.LoadedProjects;
import io.stackctl.compose.model.ComposeFile;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BuildFingerprintTest {
    @TempDir
    private Path directory = Path.of("");

    private void write(String name, String content) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(directory.resolve(name + "/..").normalize());
        Files.writeString(file, content);
    }

    private Optional<String> fingerprint(String build) throws IOException {
        write("compose.yaml", "services: {web: {build: " + build + "}}");
        ComposeFile file = LoadedProjects.load(directory.resolve("compose.yaml"));
        return BuildFingerprint.of(
                file.services().values().iterator().next().build().orElseThrow(), file);
    }

    @Test
    void anotherCheckoutMatchesUntilAFileOrAnArgumentChanges() throws IOException {
        write("one/src/app.py", "1");
        write("two/src/app.py", "1");
        write("two/.git/HEAD", "other");
        Optional<String> first = fingerprint("one");

        assertThat(fingerprint("two")).isPresent().isEqualTo(first);
        assertThat(fingerprint("{context: two, args: {VERSION: '2'}}")).isNotEqualTo(first);
        write("two/src/app.py", "2");
        assertThat(fingerprint("two")).isNotEqualTo(first);
    }

    @Test
    void ignoredFilesDoNotCountUnlessAnExceptionMayIncludeThem() throws IOException {
        write("app/.dockerignore", "**/*.log\n");
        Optional<String> first = fingerprint("app");
        write("app/debug.log", "1");
        assertThat(fingerprint("app")).isEqualTo(first);

        write("app/.dockerignore", "*\n!src\n");
        write("app/src/app.py", "1");
        Optional<String> second = fingerprint("app");
        write("app/src/app.py", "2");
        assertThat(fingerprint("app")).isNotEqualTo(second);
    }

    @Test
    void theValuesOfSecretsAreLeftOut() throws IOException {
        write("app/.env", "PASSWORD=one");
        Optional<String> first = fingerprint("{context: app, args: {NPM_TOKEN: one}}");
        write("app/.env", "PASSWORD=two");

        assertThat(fingerprint("{context: app, args: {NPM_TOKEN: two}}"))
                .isPresent()
                .isEqualTo(first);
    }

    @Test
    void aLargeOrRemoteContextIsUnknown() throws IOException {
        write("app/large", "");
        try (var large = new RandomAccessFile(directory.resolve("app/large").toFile(), "rw")) {
            large.setLength(33L << 20);
        }

        assertThat(fingerprint("app")).isEmpty();
        assertThat(fingerprint("'https://example.com/app.git'")).isEmpty();
    }
}
