package io.stackctl.compose;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.convert.StackConverter;
import io.stackctl.convert.StackExport;
import io.stackctl.mount.Mount;
import io.stackctl.mount.Mounts;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StackSpec;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class ConcurrentExtensionTest {
    private static final String FILE = """
            services:
              web:
                image: app
                volumes:
                  - uploads:/uploads/
                  - media:/media
                  - data:/data
                  - {type: volume, source: uploads, target: /index, x-concurrent: false}
                  - {type: volume, source: data, target: /own, x-concurrent: true}
                  - {type: volume, target: /anonymous, x-concurrent: "${SHARED:-true}"}
                  - {type: bind, source: /srv/files, target: /files, x-concurrent: true}
            volumes:
              uploads: {x-concurrent: true}
              media: {external: true, x-concurrent: "${SHARED:-true}"}
              data:
            """;

    @ParameterizedTest
    @EnumSource(names = {"STACKCTL", "PROJECT"})
    void theKeyMarksEachMountAndReplacesNoTask(ComposeDialect dialect) {
        ServiceSpec web = web(dialect, FILE);

        assertThat(concurrent(web)).containsExactlyInAnyOrder("/uploads", "/media", "/own", "/anonymous", "/files");
        assertThat(web.keepsTasksOf(
                        web(dialect, FILE.replaceAll("x-concurrent: (true|\".*\")", "x-concurrent: false"))))
                .isTrue();
        assertThat(web(
                        dialect,
                        ConfigPrinter.printReplaced(
                                load(dialect, FILE).file().orElseThrow().tree())))
                .isEqualTo(web);
    }

    @ParameterizedTest
    @EnumSource(names = {"STACKCTL", "PROJECT"})
    void aLaterFileChangesTheKeyOnlyIfItHasIt(ComposeDialect dialect) {
        String later = "volumes: {uploads: {external: true}, media: {x-concurrent: false}, data: {x-concurrent: true}}";

        assertThat(concurrent(web(dialect, FILE, later)))
                .contains("/uploads", "/data")
                .doesNotContain("/media");
    }

    @Test
    void anExportKeepsTheMarks() {
        ServiceSpec web = web(ComposeDialect.STACKCTL, FILE);
        var stack =
                new StackSpec("demo", List.of(web), List.of(), List.of(), List.of(), List.of(), List.of(), List.of());

        assertThat(concurrent(web(ComposeDialect.STACKCTL, StackExport.of(stack).file())))
                .hasSize(5)
                .containsExactlyInAnyOrderElementsOf(concurrent(web));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            volumes: [{type: tmpfs, target: /t, x-concurrent: true}] | | 1 | only a volume or a bind mount
            volumes: [{type: volume, target: /t, x-concurrent: often}] | | 1 | true or false
            volumes: [data:/data] | x-concurrent: {a: b} | 2 | true or false
            volumes: [data:/data], x-concurrent: true | | 1 | has no effect
            """)
    void aKeyThatCannotWorkIsAnErrorWithItsPlace(String service, String volume, int line, String text) {
        String file = "services: {web: {image: app, %s}}\nvolumes: {data: {%s}}"
                .formatted(service, Objects.requireNonNullElse(volume, ""));

        assertThat(load(ComposeDialect.STACKCTL, file).diagnostics().errors()).anySatisfy(found -> {
            assertThat(found.toString()).contains(text);
            assertThat(found.span().orElseThrow().line()).isEqualTo(line);
        });
    }

    private static List<String> concurrent(ServiceSpec spec) {
        return Mounts.of(spec).stream()
                .filter(Mount::concurrent)
                .map(Mount::target)
                .toList();
    }

    private static ComposeLoader.Loaded load(ComposeDialect dialect, String... texts) {
        var files = new TreeMap<String, String>();
        for (var text : texts) {
            files.put(files.size() + ".yaml", text);
        }
        return ComposeLoader.load(
                List.copyOf(files.keySet()), Environment.of(Map.of()), MemoryFiles.of(files), dialect);
    }

    private static ServiceSpec web(ComposeDialect dialect, String... texts) {
        var loaded = load(dialect, texts);
        assertThat(loaded.file()).as("%s", loaded.diagnostics().all()).isPresent();
        return StackConverter.convert("demo", loaded.file().orElseThrow(), MemoryFiles.of(Map.of()), dialect)
                .stack()
                .orElseThrow()
                .services()
                .getFirst();
    }
}
