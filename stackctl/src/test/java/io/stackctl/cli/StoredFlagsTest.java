package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.flags.Flag;
import io.stackctl.cli.flags.ServiceFlags;
import io.stackctl.cli.listing.ServiceDetails;
import io.stackctl.compose.ShellWords;
import io.stackctl.template.Json;
import io.stackctl.template.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Compares the specs that {@code service create} and {@code service update} store with {@code service-flags.txt}. */
class StoredFlagsTest {
    private static final Path DIRECTORY = Path.of("src", "test", "resources");
    private static final Path TABLE = DIRECTORY.resolve("service-flags.txt");

    private final FakeCluster cluster = new FakeCluster();
    private SortedMap<String, String> before = new TreeMap<>();

    @AfterEach
    void stop() {
        cluster.close();
    }

    private static List<String> table() throws IOException {
        return Files.readAllLines(TABLE);
    }

    private static boolean isCommand(String line) {
        return line.startsWith("create") || line.startsWith("update");
    }

    @Test
    void eachCommandLineStoresWhatTheTableSpecifies() throws IOException {
        run("create app:1");
        var plain = before;
        var found = new ArrayList<String>();
        for (var line : table()) {
            if (!line.startsWith("  ")) {
                found.add(line);
            }
            if (isCommand(line)) {
                before = line.startsWith("create") ? plain : before;
                found.addAll(run(line));
            }
        }
        if (Boolean.getBoolean("golden.update")) {
            Files.write(TABLE, found);
        }
        assertThat(found).isEqualTo(table());
    }

    /** Runs one command and returns the changed fields, one per line. */
    private List<String> run(String line) {
        var words =
                ShellWords.split(line.replace("FILES", DIRECTORY.toString())).orElseThrow();
        boolean creates = words.getFirst().equals("create");
        if (creates) {
            cluster.services.clear();
        }
        var own = creates ? List.of("--name", "web") : List.<String>of();
        var arguments = Stream.of(
                        List.of("service", words.getFirst(), "-q", "-d"),
                        own,
                        words.subList(1, words.size()),
                        creates ? List.<String>of() : List.of("web"))
                .flatMap(List::stream)
                .toArray(String[]::new);
        var done = CommandRun.of(cluster, arguments);
        if (done.code() != 0) {
            return List.of("  refused " + done.err().strip());
        }
        var after = new TreeMap<String, String>();
        var stored = ServiceDetails.of(cluster.services.getFirst()).fields().get("Spec");
        flatten("", Objects.requireNonNull(stored), after);
        var changes = changes(before, after);
        before = after;
        return changes;
    }

    private static List<String> changes(SortedMap<String, String> before, SortedMap<String, String> after) {
        var changes = new ArrayList<String>();
        before.keySet().stream().filter(path -> !after.containsKey(path)).forEach(path -> changes.add("  - " + path));
        after.forEach((path, value) -> {
            if (!value.equals(before.get(path))) {
                changes.add("  " + path + " = " + value);
            }
        });
        return changes;
    }

    private static void flatten(String path, Value value, SortedMap<String, String> to) {
        if (value instanceof Value.Struct(var fields, var shape)) {
            assertThat(shape.fields().keySet())
                    .as("the template fields of " + path)
                    .containsAll(fields.keySet());
        }
        var inner = switch (value) {
            case Value.Struct object -> object.fields();
            case Value.Dictionary(var entries) -> entries;
            default -> new TreeMap<String, Value>();
        };
        inner.forEach((name, each) -> flatten(path.isEmpty() ? name : path + "." + name, each, to));
        boolean counts =
                path.startsWith("Mode.") || !(value instanceof Value.Struct || value instanceof Value.Dictionary);
        if (inner.isEmpty() && counts) {
            to.put(path, Json.compact(value));
        }
    }

    @Test
    void theTableHasEachFlagAndEachListFlagTwiceInOneCommand() throws IOException {
        var commands = table().stream().filter(StoredFlagsTest::isCommand).toList();
        assertThat(ServiceFlags.createFlags()).allSatisfy(flag -> isThere(flag, "create", commands));
        assertThat(ServiceFlags.updateFlags())
                .filteredOn(flag -> flag.names().getFirst().matches("--(image|args|force|.*-(add|rm))"))
                .allSatisfy(flag -> isThere(flag, "update", commands));
    }

    private static void isThere(Flag flag, String command, List<String> commands) {
        assertThat(times(flag, command, commands))
                .as(flag.names().getFirst())
                .isGreaterThanOrEqualTo(flag.kind() == Flag.Kind.LIST ? 2 : 1);
    }

    /** Returns the most occurrences of the flag in a single command. */
    private static long times(Flag flag, String command, List<String> commands) {
        return commands.stream()
                .filter(line -> line.startsWith(command))
                .mapToLong(line -> Stream.of(line.split("[ =]"))
                        .filter(flag.names()::contains)
                        .count())
                .max()
                .orElse(0);
    }
}
