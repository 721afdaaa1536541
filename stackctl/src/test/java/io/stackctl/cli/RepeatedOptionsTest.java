package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandTreeNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Checks that the parser keeps every value of every repeatable option. */
@Tag("slow")
class RepeatedOptionsTest {
    /**
     * Options that Docker accepts repeatedly. Add an option here if neither its name nor its type marks it as
     * repeatable.
     */
    private static final Set<String> SEVERAL = Set.of(
            "--aux-address",
            "--cap-add",
            "--cap-drop",
            "--compose-file",
            "--config",
            "--constraint",
            "--container-label",
            "--default-addr-pool",
            "--dns",
            "--dns-option",
            "--dns-search",
            "--env",
            "--env-file",
            "--external-ca",
            "--filter",
            "--gateway",
            "--generic-resource",
            "--group",
            "--host",
            "--ip-range",
            "--label",
            "--log-opt",
            "--mount",
            "--network",
            "--opt",
            "--placement-pref",
            "--profile",
            "--publish",
            "--secret",
            "--subnet",
            "--sysctl",
            "--ulimit");

    private static final Pattern EDIT = Pattern.compile("--.+-(add|rm)");

    record Given(List<String> path, String option) {
        @Override
        public String toString() {
            return String.join(" ", path) + " " + option;
        }
    }

    private static CommandLine root(List<String> path) {
        return Stackctl.createParser(CommandContext.ofProcess(), path.toArray(String[]::new));
    }

    private static CommandSpec spec(CommandLine root, List<String> path) {
        var line = root;
        for (var word : path) {
            line = Objects.requireNonNull(line.getSubcommands().get(word));
        }
        return line.getCommandSpec();
    }

    private static void paths(List<CommandTreeNode> level, List<String> above, List<List<String>> all) {
        for (var branch : level) {
            var path = Stream.concat(above.stream(), Stream.of(branch.names().getFirst()))
                    .toList();
            all.add(path);
            paths(branch.children(), path, all);
        }
    }

    private static Stream<Given> optionsThatMayBeRepeated() {
        var paths = new ArrayList<List<String>>();
        paths(Commands.ALL, List.of(), paths);
        return paths.stream()
                .flatMap(path -> spec(root(path), path).options().stream()
                        .filter(RepeatedOptionsTest::several)
                        .map(option -> new Given(path, option.longestName())));
    }

    private static boolean several(OptionSpec option) {
        boolean global = option.longestName().equals("--host") && !option.isMultiValue();
        return !global
                && (option.isMultiValue()
                        || SEVERAL.contains(option.longestName())
                        || EDIT.matcher(option.longestName()).matches());
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("optionsThatMayBeRepeated")
    void eachValueCounts(Given given) {
        var root = root(given.path());
        var spec = spec(root, given.path());
        var arguments = new ArrayList<>(given.path());
        arguments.addAll(List.of(given.option(), "a=1", given.option() + "=b=2", given.option(), "c=3"));
        spec.options().stream()
                .filter(OptionSpec::required)
                .forEach(option -> arguments.add(option.longestName() + "=" + example(option)));
        spec.positionalParameters().forEach(parameter -> arguments.addAll(words(parameter)));
        root.parseArgs(arguments.toArray(String[]::new));
        Object kept = spec.findOption(given.option()).getValue();
        assertThat(kept).isEqualTo(List.of("a=1", "b=2", "c=3"));
    }

    private static String example(OptionSpec option) {
        return option.type().isEnum()
                ? option.type().getEnumConstants()[0].toString().toLowerCase(Locale.ROOT)
                : "1";
    }

    private static List<String> words(ArgSpec parameter) {
        return List.of("1", "2", "3").subList(0, Math.min(3, parameter.arity().min()));
    }
}
