package io.stackctl.corpus;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.compose.ComposeDialect;
import io.stackctl.compose.ComposeLoader;
import io.stackctl.compose.Environment;
import io.stackctl.convert.StackConverter;
import io.stackctl.convert.StackExport;
import io.stackctl.spec.StackSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that exporting each deployable corpus stack produces a file with the same services and networks. */
@Tag("corpus")
class ExportTest {
    private static final String FILE = "docker-compose.yml";
    private static final int SHOWN = 20;
    private static final Set<String> PREDEFINED = Set.of("bridge", "default", "host", "none");

    @Test
    void anExportedFileMeansTheStackThatItCameFromToUsAndCanBeReadByDocker() {
        var failing = new ArrayList<String>();
        int same = 0;
        int warned = 0;
        for (CorpusCase one : CorpusReader.readOrSkip()) {
            var before = stack(one.names(), one.environment(), one.files());
            if (before.isEmpty()) {
                continue;
            }
            var exported = StackExport.of(before.get());
            if (!exported.warnings().isEmpty()) {
                warned++;
                continue;
            }
            var files = CaseFiles.of(Map.of(FILE, exported.file()));
            var after = stack(List.of(FILE), Environment.of(Map.of()), files);
            var peer = ComposeLoader.load(List.of(FILE), Environment.of(Map.of()), files, ComposeDialect.DOCKER_STACK);
            if (after.isEmpty() || !same(before.get(), after.get())) {
                failing.add(one.id() + ": " + difference(before.get(), after, files));
            } else if (peer.diagnostics().hasErrors()) {
                failing.add(one.id() + ": Docker refuses it: "
                        + peer.diagnostics().errors().getFirst().message());
            } else {
                same++;
            }
        }
        var summary = "export: " + same + " round-trip unchanged, " + warned
                + " cannot be expressed in a compose file, " + failing.size() + " failing";
        System.out.println(summary);
        assertThat(failing.stream().limit(SHOWN)).as(summary).isEmpty();
    }

    private static Optional<StackSpec> stack(List<String> names, Environment environment, CaseFiles files) {
        var loaded = ComposeLoader.load(names, environment, files, ComposeDialect.STACKCTL);
        return loaded.file()
                .flatMap(file -> StackConverter.convert("stk", file, files, ComposeDialect.STACKCTL)
                        .stack());
    }

    private static boolean same(StackSpec before, StackSpec after) {
        return before.services().equals(after.services())
                && before.networks().equals(after.networks())
                && others(before).equals(others(after));
    }

    /** Ignores predefined networks: {@code network_mode: host} refers to them differently, with the same meaning. */
    private static List<String> others(StackSpec stack) {
        return stack.externalNetworks().stream()
                .filter(name -> !PREDEFINED.contains(name))
                .toList();
    }

    private static String difference(StackSpec before, Optional<StackSpec> after, CaseFiles files) {
        if (after.isEmpty()) {
            var loaded = ComposeLoader.load(List.of(FILE), Environment.of(Map.of()), files, ComposeDialect.STACKCTL);
            return "refused: " + loaded.diagnostics().errors().getFirst().message();
        }
        for (var service : before.services()) {
            var other = after.get().services().stream()
                    .filter(each -> each.name().equals(service.name()))
                    .findFirst();
            if (!other.equals(Optional.of(service))) {
                return service + " became " + other;
            }
        }
        return before.networks() + " " + before.externalNetworks() + " became "
                + after.get().networks() + " " + after.get().externalNetworks();
    }
}
