package io.stackctl.template;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GoTemplateTest {
    private static final Value ROW = row();

    private static Value row() {
        SequencedMap<String, Value> fields = new LinkedHashMap<>();
        fields.put("Name", Value.of("demo_web"));
        fields.put("Empty", Value.of(""));
        fields.put("Count", Value.of(3));
        fields.put("Ratio", new Value.Decimal(0.5));
        fields.put("On", Value.of(true));
        fields.put("Tags", Value.of(List.of("a", "b", "c")));
        fields.put("Labels", Value.of(new TreeMap<>(Map.of("tier", "front", "zone", "<1>"))));
        var inner = new LinkedHashMap<String, Value>();
        inner.put("Driver", Value.of("json"));
        fields.put("Spec", new Value.Struct(inner));
        fields.put("Label", new Value.Method(name -> Value.of(name.equals("tier") ? "front" : "")));
        fields.put("Gone", Value.nothing());
        return new Value.Struct(fields);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '~',
            quoteCharacter = '!',
            value = {
                "{{.Name}} ~ demo_web",
                "a{{.Name}}b ~ ademo_webb",
                "{{ .Count }}/{{.Ratio}}/{{.On}} ~ 3/0.5/true",
                "{{.Tags}} {{.Labels}} {{.Spec}} ~ [a b c] map[tier:front zone:<1>] {json}",
                "{{.Spec.Driver}} ~ json",
                "{{.Labels.tier}} {{.Labels.none}} ~ front <no value>",
                "{{.Gone}} {{.Gone.Deep}} ~ <no value> <no value>",
                "{{json .Labels}} ~ {\"tier\":\"front\",\"zone\":\"<1>\"}",
                "{{json .Tags}}{{json .Gone}} ~ [\"a\",\"b\",\"c\"]null",
                "{{.Label \"tier\"}} ~ front",
                "{{if .Empty}}yes{{else}}no{{end}} ~ no",
                "{{if .Empty}}1{{else if eq .Count 3}}2{{else}}3{{end}} ~ 2",
                "{{if and .On (gt .Count 2)}}big{{end}} ~ big",
                "{{if or .Empty .Gone}}x{{else}}none{{end}} ~ none",
                "{{if not .Empty}}full{{end}} ~ full",
                "{{with .Spec}}{{.Driver}}{{$.Name}}{{end}} ~ jsondemo_web",
                "{{with .Gone}}x{{else}}nothing{{end}} ~ nothing",
                "{{range .Tags}}<{{.}}>{{end}} ~ <a><b><c>",
                "{{range $i, $t := .Tags}}{{if $i}},{{end}}{{$t}}{{end}} ~ a,b,c",
                "{{range $k, $v := .Labels}}{{$k}}={{$v}};{{end}} ~ tier=front;zone=<1>;",
                "{{range .Gone}}x{{else}}empty{{end}} ~ empty",
                "{{range .Tags}}{{if eq . \"b\"}}{{continue}}{{end}}{{.}}{{end}} ~ ac",
                "{{range .Tags}}{{if eq . \"b\"}}{{break}}{{end}}{{.}}{{end}} ~ a",
                "{{$x := .Name}}{{$x = \"new\"}}{{$x}} ~ new",
                "{{.Name | upper | printf \"%s!\"}} ~ DEMO_WEB!",
                "{{upper .Name}} {{lower \"ABC\"}} {{title \"abc\"}} ~ DEMO_WEB abc Abc",
                "{{join .Tags \"+\"}} {{split \"x:y\" \":\"}} ~ a+b+c [x y]",
                "{{truncate .Name 4}}|{{truncate .Name 99}} ~ demo|demo_web",
                "{{pad .Name 1 2}}| ~ ! demo_web  |!",
                "{{len .Name}} {{len .Tags}} {{index .Tags 1}} {{index .Labels \"tier\"}} ~ 8 3 b front",
                "{{slice .Name 0 4}} {{slice .Tags 1}} ~ demo [b c]",
                "{{printf \"%5d|%-4s|%q|%v\" .Count \"ab\" \"x\\ty\" .On}} ~ !    3|ab  |\"x\\ty\"|true!",
                "{{printf \"%.2f %% %x\" .Ratio 255}} ~ 0.50 % ff",
                "{{print \"a\" 1 2 \"b\"}} ~ a1 2b",
                "{{eq .Name \"x\" \"demo_web\"}} {{ne .Count 3}} {{le 1 2}} ~ true false true",
                "{{(index .Tags 0) | printf \"%s%s\" \"z\"}} ~ za",
                "a  {{- .Count -}}  b ~ a3b",
                "x{{/* a comment */}}y ~ xy",
                "{{`raw \\n`}} {{\"A\\u0042\"}} {{'a'}} ~ raw \\n AB 97",
            })
    void aTemplatePrintsWhatGoPrints(String template, String expected) {
        assertThat(GoTemplate.parse(template).apply(ROW)).isEqualTo(expected);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '~',
            quoteCharacter = '!',
            value = {
                "{{.Name ~ unclosed action",
                "{{if .Name}} ~ unexpected EOF",
                "{{end}} ~ unexpected {{end}}",
                "{{foo .Name}} ~ function \"foo\" not defined",
                "{{}} ~ missing value for command",
                "{{\"open}} ~ unterminated quoted string",
                "{{.Name | }} ~ missing value for command",
                "{{break}} ~ {{break}} outside {{range}}",
                "{{define \"x\"}}{{end}} ~ {{define}} is not supported",
                "{{if .A}}{{else}}{{else}}{{end}} ~ expected end; found {{else}}",
                "{{(.A}} ~ unexpected \"\" in parenthesized pipeline",
                "{{''}} ~ malformed character constant",
                "{{1x}} ~ bad number syntax",
            })
    void aTextThatIsNoTemplateIsRefusedWithTheReason(String template, String reason) {
        assertThatThrownBy(() -> GoTemplate.parse(template))
                .isInstanceOf(TemplateException.class)
                .hasMessageStartingWith("template parsing error: template: :1: ")
                .hasMessageContaining(reason);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '~',
            value = {
                "{{.Nam}} ~ can't evaluate field Nam; available fields: .Name, .Empty",
                "{{.Name.Deeper}} ~ can't evaluate field Deeper in type string",
                "{{index .Tags 7}} ~ index out of range: 7",
                "{{eq .Name 1}} ~ incompatible types for comparison",
                "{{range .Name}}{{end}} ~ range can't iterate over type string",
                "{{upper .Count}} ~ expected string",
                "{{upper}} ~ wrong number of args for upper",
                "{{$x}} ~ undefined variable",
                "{{.Name .Count}} ~ can't give argument to non-function",
            })
    void aTemplateThatRequestsTheImpossibleReportsWhat(String template, String reason) {
        assertThatThrownBy(() -> GoTemplate.parse(template).apply(ROW))
                .isInstanceOf(TemplateException.class)
                .hasMessageContaining(reason);
    }

    @Test
    void jsonKeepsTheOrderOfFieldsAndLeavesMethodsOut() {
        assertThat(Json.compact(ROW))
                .isEqualTo("{\"Name\":\"demo_web\",\"Empty\":\"\",\"Count\":3,\"Ratio\":0.5,\"On\":true,"
                        + "\"Tags\":[\"a\",\"b\",\"c\"],\"Labels\":{\"tier\":\"front\",\"zone\":\"<1>\"},"
                        + "\"Spec\":{\"Driver\":\"json\"},\"Gone\":null}");
    }

    @Test
    void indentedJsonAppearsAsDockerInspectPrintsIt() {
        assertThat(Json.indented(new Value.Items(List.of(Value.of(Map.of("Name", "a\"b\n"))))))
                .isEqualTo("""
                        [
                            {
                                "Name": "a\\"b\\n"
                            }
                        ]""");
        assertThat(Json.indented(new Value.Items(List.of()))).isEqualTo("[]");
    }

    @Test
    void headersKeepTheirLettersInEveryFunction() {
        var headers = new LinkedHashMap<String, Value>();
        headers.put("Name", Value.of("NAME"));
        assertThat(GoTemplate.parse("{{lower .Name}} {{json .Name}} {{truncate .Name 2}}")
                        .applyToHeaders(new Value.Struct(headers)))
                .isEqualTo("NAME NAME NAME");
    }

    @Test
    void aTemplateOfAFileReportsTheLineOfAnErrorAndNoValue() {
        TemplateFunction secret = _ -> Value.of("hunter2");
        for (String action : List.of(
                "{{ .Labels.none }}",
                "{{ .Nothing }}",
                "{{ index (secret) 3 }}",
                "{{ len 3 (secret) }}",
                "{{ (secret).Name }}",
                "{{ range (secret) }}{{ end }}",
                "{{ lt (secret) 3 }}")) {
            assertThatThrownBy(() -> GoTemplate.parse("a\n\n" + action, Map.of("secret", secret))
                            .applyStrictly(ROW, 1000))
                    .isInstanceOf(TemplateException.class)
                    .message()
                    .startsWith("template: :3: ")
                    .doesNotContain("hunter2");
        }
    }

    @Test
    void aTemplateThatProducesTooMuchIsGivenUp() {
        String doubling = "{{ $a := print .Name .Name }}" + "{{ $a = print $a $a }}".repeat(60) + "{{ len $a }}";
        String wide = "{{ printf \"" + "%9999s".repeat(200) + "\"" + " .Name".repeat(200) + " }}";
        String splitting = "{{ $a := printf \"%9999s\" \"\" }}" + "{{ range .Tags }}".repeat(50) + "{{ len $a }}"
                + "{{ end }}".repeat(50);
        for (String text : List.of(doubling, wide, splitting)) {
            assertThatThrownBy(() -> GoTemplate.parse(text, Map.of()).applyStrictly(ROW, 1_000_000))
                    .isInstanceOf(TemplateException.class);
        }
    }

    @Test
    void textIsMadeFitForOtherPlaces() {
        assertThat(GoTemplate.parse("{{ html \"<a&'b>\" }} {{ urlquery \"a b/ä*\" }} {{ js \"'<\" }}")
                        .apply(ROW))
                .isEqualTo("&lt;a&amp;&#39;b&gt; a+b%2F%C3%A4%2A \\'\\u003C");
    }

    @Test
    void anInvalidCodePointPrintsTheReplacementCharacter() {
        assertThat(GoTemplate.parse("{{printf `%c%c%c%c%c` 65 -1 0xD800 0x110000 0x100000041}}")
                        .apply(ROW))
                .isEqualTo("A" + "\uFFFD".repeat(4));
    }

    /** Managers and agents catch only this exception. */
    @Test
    void aFunctionFailsOnlyWithATemplateExceptionWhateverItsArguments() {
        var arguments = List.of(
                "", "-1", "0x7fffffffffffffff", "1e999", "nil", "``", "`%c%.f`", "`%q%x`", ".", ".Tags", ".Label");
        var calls = Functions.ROW_FUNCTIONS.keySet().stream();
        for (int i = 0; i < 3; i++) {
            calls = calls.flatMap(call -> arguments.stream().map(argument -> call + " " + argument));
        }

        assertThat(calls.filter(call -> {
                    try {
                        var _ = GoTemplate.parse("{{" + call + "}}").apply(ROW);
                        return false;
                    } catch (RuntimeException failure) {
                        return !(failure instanceof TemplateException);
                    }
                }))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"if, .Name", "with, ."})
    void aLongElseChainDoesNotOverflowTheStack(String keyword, String name) {
        var text = "{{if $x := 0}}" + "{{else if 0}}".repeat(50_000) + "{{else if .Name}}{{$x}}{{" + name + "}}{{end}}";

        assertThat(GoTemplate.parse(text.replace("if", keyword)).apply(ROW)).isEqualTo("0demo_web");
    }
}
