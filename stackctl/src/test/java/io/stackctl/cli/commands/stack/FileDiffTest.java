package io.stackctl.cli.commands.stack;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Bytes;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FileDiffTest {
    private static final KnownSecrets SECRETS = new KnownSecrets(List.of(Bytes.of("tr0ub4dor\n".getBytes(UTF_8))));

    private static List<String> diff(String before, String after) {
        return FileDiff.between("app.conf", before.getBytes(UTF_8), after.getBytes(UTF_8), SECRETS);
    }

    private static String numbered(String prefix, int count) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(line -> prefix + line + "\n")
                .collect(Collectors.joining());
    }

    @Test
    void distantChangesGetTheirOwnHunks() {
        var before = numbered("a", 14);
        assertThat(String.join(
                        "|", diff(before, before.replace("a2\n", "b\nc\n").replace("a13\n", ""))))
                .isEqualTo("@@ -1,5 +1,6 @@| a1|-a2|+b|+c| a3| a4| a5|@@ -10,5 +11,4 @@| a10| a11| a12|-a13| a14");
        assertThat(diff("", "a\n")).containsExactly("@@ -0,0 +1,1 @@", "+a");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "DB_PASSWORD=%s",
                "export API_KEY='%s'",
                "  \"token\": \"%s\",",
                "requirepass %s",
                "url = postgres://app:%s@db/app",
                "proxy_pass http://app:%s@db;",
                "<password>%s</password>",
                "define('DB_PASSWORD', '%s');",
                "password: |\n  first\n\n  %s",
                "tokens:\n- %s",
                "secret = \"\"\"\n%s\n\"\"\"",
                "- name: DB_PASSWORD\n  value: %s",
                "-----BEGIN PRIVATE KEY-----\n%s\n-----END PRIVATE KEY-----"
            })
    void aValueThatLooksSecretIsMaskedAsAChangeAndAsContext(String form) {
        var before = form.replace("%s", "hunter1") + "\nport 80\n";
        var changed = String.join("\n", diff(before, before.replace("hunter1", "hunter2")));
        var nearby = String.join("\n", diff(before, before.replace("port 80", "port 81")));

        assertThat(changed).doesNotContain("hunter").containsPattern("(?m)^-.*\\*\\*\\*\n\\+.*\\*\\*\\*$");
        assertThat(nearby).doesNotContain("hunter").contains("***", "-port 80\n+port 81");
    }

    @Test
    void aMaskedLineKeepsItsNameAndAnUpstreamIsNotMasked() {
        assertThat(diff("password = a\n\tproxy_pass http://a;\n", "password = b\n\tproxy_pass http://b;\n"))
                .contains("-password = ***", "+password = ***", "+    proxy_pass http://b;");
    }

    @Test
    void theValueOfASecretAndTheValueThatItReplacesAreNotShown() {
        assertThat(diff("login old\n", "login tr0ub4dor\n")).endsWith("-login ***", "+login ***");
        assertThat(diff("old\n", "tr0ub4dor")).containsExactly("(not shown: the file is also a secret)");
        assertThat(FileDiff.between("tls.key", new byte[] {'a'}, new byte[] {'b'}, SECRETS))
                .containsExactly("(not shown: the file's name suggests a secret)");
    }

    @Test
    void lineEndingsAreNamedInsteadOfShown() {
        assertThat(diff("a\r\nb\r\n", "a\r\nc\r\n")).containsExactly("@@ -1,2 +1,2 @@", " a", "-b", "+c");
        assertThat(diff("a\nb\n", "a\r\nb\r\n")).containsExactly("(only line endings changed)");
        assertThat(diff("a", "a\n")).containsExactly("(only line endings changed)");
        assertThat(diff("a\nb\n", "a\r\nc\r\n")).endsWith("+c", "(line endings also changed, to CRLF)");
    }

    @Test
    void onlyTextIsCompared() {
        var note = "(not shown: the file is binary, or is not UTF-8 text)";
        assertThat(diff("a", "a\0b")).containsExactly(note);
        assertThat(FileDiff.between("a", "caf\u00e9".getBytes(ISO_8859_1), new byte[0], SECRETS))
                .containsExactly(note);
    }

    @Test
    void theWorkAndTheOutputAreBounded() {
        assertThat(diff("a", "b".repeat(FileDiff.MAX_BYTES + 1)))
                .singleElement()
                .asString()
                .contains("too large");
        assertThat(diff("a", "\n".repeat(20_001))).singleElement().asString().contains("too large");
        assertThat(diff(numbered("a", 20_000), numbered("b", 20_000)))
                .containsExactly("(not shown: more than 1000 lines were added or removed)");
        assertThat(diff(numbered("a", 100), numbered("b", 100)))
                .hasSize(101)
                .endsWith("(101 more changed lines are not shown)");
        assertThat(diff("a", "b".repeat(FileDiff.MAX_BYTES))).endsWith("+" + "b".repeat(200) + "...");
    }
}
