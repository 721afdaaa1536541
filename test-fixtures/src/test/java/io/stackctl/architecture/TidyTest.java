package io.stackctl.architecture;

import static io.stackctl.architecture.SourceTree.ROOT;
import static io.stackctl.architecture.SourceTree.files;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Checks source hygiene. */
class TidyTest {

    /** Split into halves so that this file does not match them. */
    private static final List<String> BANNED =
            List.of("TO" + "DO", "FIX" + "ME", "XX" + "X", "not " + "implemented", "/ro" + "ot/", "/wo" + "rk/");

    private static final Set<String> TEXT = Set.of("java", "proto", "md", "xml", "yml", "yaml", "sh");

    private static final Pattern METHOD = Pattern.compile("void (\\w+_\\w*)\\(");

    @Test
    void everyPackageStatesWhatItIsFor() throws IOException {
        var missing = new TreeSet<String>();
        for (var file : files("java")) {
            var directory = Objects.requireNonNull(file.getParent());
            boolean main = file.toString().contains("/src/main/java/io/");
            if (main && !Files.exists(directory.resolve("package-info.java"))) {
                missing.add(ROOT.relativize(directory).toString());
            }
        }
        assertThat(missing).as("packages without a package-info.java").isEmpty();
    }

    /** A class in a library's package replaces or reaches into that library, and breaks silently on an upgrade. */
    @Test
    void noClassIsInAnotherProjectsPackage() throws IOException {
        assertThat(files("java"))
                .map(file -> ROOT.relativize(file).toString())
                .filteredOn(file -> file.contains("/src/main/java/") && !file.endsWith("/module-info.java"))
                .isNotEmpty()
                .allMatch(file -> file.contains("/src/main/java/io/stackctl/"));
    }

    @Test
    void noTextHoldsWhatShouldNotBeLeftBehind() throws IOException {
        var found = new ArrayList<String>();
        for (var extension : TEXT) {
            for (var file : files(extension)) {
                int number = 0;
                for (var line : Files.readAllLines(file)) {
                    number++;
                    for (var word : BANNED) {
                        if (line.contains(word)) {
                            found.add(ROOT.relativize(file) + ":" + number + ": " + word);
                        }
                    }
                }
            }
        }
        assertThat(found).as("words that must not be in the tree").isEmpty();
    }

    @Test
    void testsAreSentencesInOneStyle() throws IOException {
        var found = new TreeSet<String>();
        for (var file : files("java")) {
            if (file.toString().contains("/src/test/")) {
                METHOD.matcher(Files.readString(file))
                        .results()
                        .forEach(method -> found.add(ROOT.relativize(file) + ": " + method.group(1)));
            }
        }
        assertThat(found).as("methods whose words are joined by underscores").isEmpty();
    }
}
