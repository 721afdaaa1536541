package io.stackctl.compose;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.diagnostic.Code;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The rules of {@code .env} files, each by a line or two; {@code docker compose} reads all of them so. */
class DotEnvTest {
    private static final String PEM = "-----BEGIN KEY-----\nMIIE+/x=\n-----END KEY-----";

    record Rule(String name, String text, String variables) {
        @Override
        public String toString() {
            return name;
        }
    }

    static Stream<Rule> rules() {
        return Stream.of(
                rule("plain", "A=b", "A=b"),
                rule("blanks around the sign", " A = b c \t", "A=b c"),
                rule("colon", "A: b\nB:c=d\nC=e:f", "A=b|B=c=d|C=e:f"),
                rule("export", "export A=b\n\texport\tB=c\nexportC=d\nexport.D=e", "A=b|B=c|exportC=d|export.D=e"),
                rule("names", "a.b-c[1]=d\nárvíz=tűrő\n1A=x", "a.b-c[1]=d|árvíz=tűrő|1A=x"),
                rule(
                        "a name alone takes the value from elsewhere",
                        "HOME\nNOWHERE\nA=b\nHOME",
                        "HOME=/home/me|A=b|HOME=/home/me"),
                rule("nothing", "A=\nB=''\nC=\"\"", "A=|B=|C="),
                rule("comments", "# A=b\n  #\nA=b # c\nB=b #c\nC=b#c\nD=#ff0000\n", "A=b|B=b|C=b#c|D=#ff0000"),
                rule("a comment where the value begins is the value", "A= # b", "A=# b"),
                rule("comments behind quotes", "A='b#c' # d\nB=\"b #c\"# d\nC=e", "A=b#c|B=b #c|C=e"),
                rule("single quotes", "A='Let\\'s go!'\nB='$X \\n \"'", "A=Let's go!|B=$X \\n \""),
                rule(
                        "a backslash that is none of an escape",
                        "A=\"C:\\data\"\nB='C:\\data'\nC=C:\\new",
                        "A=C:\\data|B=C:\\data|C=C:\\new"),
                rule("double quotes", "A=\"a \\\"b\\\" 'c'\\n\\t\\\\d\"", "A=a \"b\" 'c'\n\t\\d"),
                rule("numbers of characters", "A=\"\\0123 \\012 \\0400 \\x41\"", "A=S \\012 \\0400 \\x41"),
                rule("several lines", "A='" + PEM + "'\nB=\"x\ny\"\nC=z", "A=" + PEM + "|B=x\ny|C=z"),
                rule("quotes within a value", "A=b\"c\"d", "A=b\"c\"d"),
                rule("variables", "A=b\nB=$A-c ${A}c\nC=\"$A\"\nD=${HOME}/x", "A=b|B=b-c bc|C=b|D=/home/me/x"),
                rule("variables from elsewhere win", "HOME=/here\nA=$HOME", "HOME=/here|A=/home/me"),
                rule("a dollar", "A=a$$b\nB=\"a\\$b\"\nC='a$b'\nD='$$'", "A=a$b|B=a$b|C=a$b|D=$$"),
                rule(
                        "defaults",
                        "A=${N:-x}\nB=${E-x}\nC=${E:-x}\nD=${N:-${HOME}}\nE=${N-a-b:-c}",
                        "A=x|B=|C=x|D=/home/me|E=a-b:-c"),
                rule(
                        "text in place of a variable",
                        "A=${HOME:+x}\nB=${N+x}\nC=${E:+x}\nD=${E+$HOME}",
                        "A=x|B=|C=|D=/home/me"),
                rule("required variables that are there", "A=${HOME:?no-home}\nB=${E?empty}", "A=/home/me|B="),
                rule("the last one counts where a name stands twice", "A=b\nA=c\nB=$A", "A=b|A=c|B=c"));
    }

    @ParameterizedTest
    @MethodSource("rules")
    void aRuleHoldsWhateverTheEncodingAndTheLineEnds(Rule rule) {
        for (String lineEnd : List.of("\n", "\r\n", "\r")) {
            String text = rule.text().replace("\n", lineEnd);
            for (byte[] bytes : List.of(
                    text.getBytes(StandardCharsets.UTF_8),
                    marked(text, StandardCharsets.UTF_8),
                    marked(text, StandardCharsets.UTF_16LE),
                    marked(text, StandardCharsets.UTF_16BE),
                    text.getBytes(StandardCharsets.UTF_16LE))) {
                DotEnv.Parsed parsed = parse(bytes);

                assertThat(parsed.problems()).isEmpty();
                assertThat(parsed.lines().stream()
                                .map(line -> line.name() + "=" + line.value())
                                .collect(Collectors.joining("|")))
                        .isEqualTo(rule.variables());
            }
        }
    }

    @Test
    void aVariableThatIsNotSetGivesTheWarningOfComposeFiles() {
        DotEnv.Parsed parsed = parse("A=1\n\nPW=pa$sword!\n".getBytes(StandardCharsets.UTF_8));

        assertThat(parsed.lines().getLast().value()).isEqualTo("pa!");
        assertThat(parsed.problems()).singleElement().satisfies(note -> {
            assertThat(note.code()).isEqualTo(Code.UNSET_VARIABLE);
            assertThat(note.line()).isEqualTo(3);
            assertThat(note.message()).contains("`sword`");
        });
        assertThat(parsed.source().line(3)).isEqualTo("PW=");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "=b",
                "a b=c",
                "lol$wut",
                "MIIE+/x=",
                "A='b",
                "A=\"b\\\"",
                "A='b\\'",
                "A='b'c",
                "A=\"b\" c",
                "A=b${",
                "A=${b",
                "A=${1}",
                "A=${b c}",
                "A=${:-b}",
                "A=${N:?told}",
                "A=${N?told}",
                "A=${N:-${M?told}}"
            })
    void anErrorIsReportedWithItsLineAndTheRestIsRead(String line) {
        DotEnv.Parsed parsed = parse(("X=1\n" + line).getBytes(StandardCharsets.UTF_8));

        assertThat(parsed.problems()).singleElement().satisfies(note -> {
            assertThat(note.code()).isEqualTo(Code.INVALID_ENV_FILE);
            assertThat(note.line()).isEqualTo(2);
        });
        assertThat(parsed.lines()).extracting(DotEnv.Line::value).containsExactly("1");
    }

    @Test
    void textOfNoKnownEncodingIsRefusedWithItsLine() {
        DotEnv.Parsed parsed = parse("A=b\nB=ä\n".getBytes(StandardCharsets.ISO_8859_1));

        assertThat(parsed.problems()).singleElement().satisfies(note -> {
            assertThat(note.line()).isEqualTo(2);
            assertThat(note.message()).contains("0xE4", "save the file as UTF-8");
        });
    }

    @Test
    void hostileFilesAreReadInTimeAndTheirErrorsAreFew() {
        assertThat(parse("%\n".repeat(2_000_000).getBytes(StandardCharsets.UTF_8))
                        .problems())
                .hasSizeLessThanOrEqualTo(100);
        for (String part : List.of("A='\n", "A=\"\\", "A=${B:-", "#\n", "A=${", "$")) {
            DotEnv.Parsed _ = parse(part.repeat(300_000).getBytes(StandardCharsets.UTF_8));
        }
    }

    private static Rule rule(String name, String text, String variables) {
        return new Rule(name, text, variables);
    }

    private static byte[] marked(String text, Charset charset) {
        return ("\uFEFF" + text).getBytes(charset);
    }

    private static DotEnv.Parsed parse(byte[] bytes) {
        return DotEnv.parse(0, ".env", bytes, name -> switch (name) {
            case "HOME" -> Optional.of("/home/me");
            case "E" -> Optional.of("");
            default -> Optional.empty();
        });
    }
}
