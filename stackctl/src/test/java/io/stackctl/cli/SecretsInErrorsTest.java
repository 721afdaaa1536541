package io.stackctl.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.GlobalOptions;
import io.stackctl.cli.framework.Terminal;
import io.stackctl.wire.PastedSecrets;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Pastes secrets into every option and argument of the command model, and into every documented variable. */
@Tag("slow")
class SecretsInErrorsTest {
    private static final String MARKER = "Zq7Marker0Xw9Kd3Vb5Tn8Lp";
    private static final String PEM = "# Client\n-----BEGIN PRIVATE KEY-----\n" + MARKER + "//" + MARKER + "\n" + MARKER
            + "==\n-----END PRIVATE KEY-----\n";
    private static final String ENCODED = Base64.getMimeEncoder().encodeToString(PEM.getBytes(UTF_8));
    private static final List<String> SECRETS = List.of(
            PEM,
            PEM.replace("\n", "\\n"),
            ENCODED,
            "MIGH" + MARKER.repeat(3),
            "SWMTKN-1-digest-" + MARKER,
            "SWMKEY-1-a+b/" + MARKER,
            "eyJhbGciOiJSUzI1NiJ9.eyJzdWIiOiJqb2IifQ." + MARKER,
            "https://user:" + MARKER + "@127.0.0.1:1/",
            "https://127.0.0.1:1/hooks/" + MARKER,
            "ghp_" + MARKER,
            "{\"auths\":{\"r\":{\"auth\":\"" + MARKER + "\"}}}");

    /** These reach hosts or an engine without the connector, so an unknown flag stops them after parsing. */
    private static final Pattern PARSE_ONLY =
            Pattern.compile("stackctl (cluster (?!backup).*|dial-stdio|import|node add|image push)");

    @TempDir
    private Path directory;

    @BeforeEach
    void writeProject() throws IOException {
        Files.writeString(directory.resolve("compose.yml"), "services: {web: {image: 'web:1'}}\n");
    }

    @Test
    void noOptionOrArgumentIsRepeated() {
        var leaks = new TreeSet<String>();
        int checked = 0;
        for (var path : Manual.commands()) {
            var command = Manual.commandLine(CommandContext.ofProcess(), path).getCommandSpec();
            for (var argument : command.args()) {
                if (argument.type() == boolean.class || (argument.inherited() && !path.equals(List.of("ls")))) {
                    continue;
                }
                for (var secret : secretsFor(argument, checked++)) {
                    var output = failure(Map.of(), line(path, command, argument, secret));
                    if (leaks(output)) {
                        leaks.add(path + " " + name(argument));
                    }
                }
            }
        }
        assertThat(leaks).isEmpty();
        assertThat(checked).isGreaterThan(400);
    }

    @Test
    void noVariableIsRepeated() throws IOException {
        var names = Pattern.compile("(?m)^\\| `([A-Z_]+)` ")
                .matcher(Files.readString(Path.of("../docs/cli/README.md")))
                .results()
                .map(match -> match.group(1))
                .toList();
        assertThat(names).contains("STACKCTL_HOST", "COMPOSE_ENV_FILES");
        for (var name : names) {
            for (var secret : SECRETS) {
                assertThat(failure(Map.of(name, secret), List.of("ps")))
                        .as(name)
                        .matches(output -> !leaks(output));
            }
        }
    }

    @Test
    void aPlainSecretInPlaceOfItsFileIsNotRepeated() {
        var commands = List.of(
                "secret create db",
                "notify add pager",
                "cluster backup -o " + directory.resolve("out") + " --passphrase-file",
                "backup repository add far /b --credentials-file");
        for (var command : commands) {
            // The last is too long for a file name, which is a different error.
            for (var secret : List.of(MARKER, "/" + MARKER, "a/" + MARKER, MARKER.repeat(20))) {
                var run = CommandRun.of(new FakeCluster(), (command + " " + secret).split(" ", -1));
                assertThat(run.err()).contains("cannot read the file with the ").doesNotContain(MARKER);
            }
        }
    }

    @Test
    void reportsDoNotRepeatASecret() {
        var report = directory.resolve("report.xml");
        for (var command : List.of(
                "validate -o json -c",
                "validate -o lines -c",
                "doctor -H tcp://127.0.0.1:1 --certificate",
                "deploy shop --progress json --report junit=" + report + " -c")) {
            var line = List.of((command + " ghp_" + MARKER).split(" ", -1));
            assertThat(failure(Map.of(), line)).contains("[hidden]").doesNotContain(MARKER);
        }
        assertThat(report).content().contains("[hidden]").doesNotContain(MARKER);
    }

    @Test
    void theRestOfTheMessageStays() {
        assertThat(failure(Map.of(), List.of("-H", "ssh://root:host@m1", "ls")))
                .startsWith("invalid host ssh://root[hidden]m1: expected");
        var bucket = "https://127.0.0.1:1/company-backups-2026-europe";
        assertThat(failure(Map.of(), List.of("-H", bucket, "ls"))).contains(bucket);
    }

    @Test
    void ordinaryAddressesAndDigestsAreNotHidden() {
        for (var value : List.of(
                "ssh://root@m1,ssh://root@m2",
                "ssh://root@m1:22,ssh://root@m2:22",
                "ssh://[::1]:22,ssh://root@m2",
                "https://registry.example:5000/app@sha256:" + "0a".repeat(32),
                "https://git.example/shop/commit/" + "0a".repeat(20))) {
            assertThat(PastedSecrets.hide(value, List.of(value))).isEqualTo(value);
        }
    }

    @Test
    void aMistypedPathIsNamed() {
        for (var path : List.of("absent.txt", "./absent", directory + "/absent")) {
            assertThat(CommandRun.of(new FakeCluster(), "secret", "create", "db", path)
                            .err())
                    .isEqualTo("cannot read " + path + ": no such file or directory\n");
        }
    }

    /** Paths and addresses get every secret. To keep the test short, the other arguments get one each, in turn. */
    private static List<String> secretsFor(ArgSpec argument, int number) {
        if (!argument.paramLabel().matches("(?i).*(FILE|DIR|PATH|URL|ADDRESS|TOKEN).*")) {
            return List.of(SECRETS.get(number % SECRETS.size()));
        }
        var secrets = new ArrayList<>(SECRETS);
        if (name(argument).matches("file\\|-|--.*((pass|key|token|secret|credential).*-file|-key)")) {
            secrets.add(MARKER);
        }
        return List.copyOf(secrets);
    }

    private static String name(ArgSpec argument) {
        return argument instanceof OptionSpec option ? option.longestName() : argument.paramLabel();
    }

    private List<String> line(List<String> path, CommandSpec command, ArgSpec tested, String secret) {
        var line = new ArrayList<>(path);
        if (PARSE_ONLY.matcher(command.qualifiedName()).matches()) {
            line.add("--parse-only");
        }
        boolean written = name(tested).equals("--output") || tested.paramLabel().equals("DIR");
        for (var option : command.options()) {
            if (option.equals(tested)) {
                line.add(name(option) + "=" + (written ? directory + "/compose.yml/=" : "") + secret);
            } else if (option.required()) {
                line.add(name(option) + "=" + OptionValuesTest.anyValue(option));
            } else if (name(option).equals("--compose-file")) {
                line.add("--compose-file=" + directory.resolve("compose.yml"));
            } else if (name(option).equals("--output") && option.paramLabel().equals("FILE")) {
                line.add("--output=" + directory.resolve("output"));
            }
        }
        for (var parameter : command.positionalParameters()) {
            line.add(parameter.equals(tested) ? secret : OptionValuesTest.anyValue(parameter));
        }
        return line;
    }

    private static boolean leaks(String output) {
        return output.toLowerCase(Locale.ROOT).contains("7marker0") || output.contains(ENCODED.substring(56, 68));
    }

    /** Returns stderr, and stdout too if the command fails. The daemon quotes every recognizable secret. */
    private String failure(Map<String, String> variables, List<String> line) {
        var out = new ByteArrayOutputStream();
        var err = new ByteArrayOutputStream();
        var environment = new HashMap<>(Map.of(
                "HOME",
                directory.toString(),
                "GITHUB_ACTIONS",
                "true",
                "COMPOSE_FILE",
                directory.resolve("compose.yml").toString(),
                "DOCKER_HOST",
                "unix://" + directory.resolve("absent.sock"),
                "STACKCTL_HOST",
                "unix://" + directory.resolve("absent.sock")));
        environment.putAll(variables);
        var quoted = SECRETS.stream().filter(line.toString()::contains).toList();
        var context = new CommandContext(
                new Terminal(
                        new PrintStream(out, true, UTF_8),
                        new PrintStream(err, true, UTF_8),
                        new ByteArrayInputStream(new byte[0]),
                        false,
                        false),
                environment,
                InstantSource.fixed(Samples.START),
                _ -> {
                    throw new ClusterException(ClusterException.Reason.REFUSED, "refused " + quoted);
                },
                new GlobalOptions());
        int code = Stackctl.run(context, line.toArray(String[]::new));
        boolean printsTemplate = line.stream().anyMatch(word -> word.startsWith("--format="));
        return err.toString(UTF_8) + (code == 0 || printsTemplate ? "" : out.toString(UTF_8));
    }
}
