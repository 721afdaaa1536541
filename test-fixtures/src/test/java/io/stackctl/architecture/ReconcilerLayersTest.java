package io.stackctl.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * Checks the reconciler's top-level packages against the layers in ARCHITECTURE.md. It reads the imports, because the
 * compiler inlines constants, which hides those dependencies from {@link DirectionTest}.
 */
class ReconcilerLayersTest {
    private static final Path SOURCES = SourceTree.ROOT.resolve("reconciler/src/main/java/io/stackctl");
    private static final Pattern IMPORT =
            Pattern.compile("^import (?:static )?io\\.stackctl\\.(\\w+)\\.", Pattern.MULTILINE);
    private static final Pattern PACKAGE_NAME = Pattern.compile("`(\\w+)`");

    private final Map<String, Set<String>> imports = new TreeMap<>();

    /** The highest layer comes first. */
    private final List<List<String>> layers;

    ReconcilerLayersTest() throws IOException {
        for (Path file : SourceTree.files("java")) {
            if (file.startsWith(SOURCES)) {
                String own = SOURCES.relativize(file).getName(0).toString();
                Set<String> used = imports.computeIfAbsent(own, _ -> new TreeSet<>());
                used.addAll(matches(IMPORT, Files.readString(file)));
                used.remove(own);
            }
        }
        layers = Files.readAllLines(SourceTree.ROOT.resolve("ARCHITECTURE.md")).stream()
                .dropWhile(line -> !line.startsWith("The reconciler's packages"))
                .dropWhile(line -> !line.startsWith("|---"))
                .skip(1)
                .takeWhile(line -> line.startsWith("|"))
                .map(row -> matches(PACKAGE_NAME, row))
                .toList();
    }

    @Test
    void everyPackageHasOneLayer() {
        assertThat(layers.stream().flatMap(List::stream))
                .as("the table of the reconciler's layers in ARCHITECTURE.md")
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(imports.keySet());
    }

    @Test
    void noPackageImportsFromAHigherLayer() {
        Set<String> higher = new TreeSet<>();
        for (List<String> layer : layers) {
            for (String name : layer) {
                assertThat(importsOf(name)).as("the imports of %s", name).noneMatch(higher::contains);
            }
            higher.addAll(layer);
        }
    }

    @Test
    void theImportsFormNoCycle() {
        assertThat(imports.keySet()).filteredOn(this::reachesItself).isEmpty();
    }

    private boolean reachesItself(String name) {
        Set<String> reached = new TreeSet<>();
        var pending = new ArrayDeque<>(importsOf(name));
        while (!pending.isEmpty()) {
            String next = pending.remove();
            if (reached.add(next)) {
                pending.addAll(importsOf(next));
            }
        }
        return reached.contains(name);
    }

    private Set<String> importsOf(String name) {
        return imports.getOrDefault(name, Set.of());
    }

    private static List<String> matches(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> match.group(1)).toList();
    }
}
