package io.stackctl.cli.commands.stack;

import io.stackctl.plan.FieldChange;
import io.stackctl.text.SecretMasking;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The lines of a file, masked by the rules for environment values. Any word of a line may name what follows it. */
final class MaskedLines {
    /** No more of a line is shown, and the part that is searched reaches well beyond it. */
    private static final int SHOWN_LENGTH = 200;

    private static final int SEARCHED_LENGTH = 1_000;

    private static final Pattern WORD = Pattern.compile("[\\w.-]++");

    /** The start of a setting in the common formats, up to its value. */
    private static final Pattern SETTING =
            Pattern.compile("[\\s\"'<#;$-]*+(?<name>[A-Za-z_][\\w.-]*+)[\"']?(\\s*+[:>(]\\s*+|\\s*+=\\s*+(?!=)|\\s++)");

    /** What stands in the place of a value that follows on further lines. */
    private static final Pattern BLOCK_START = Pattern.compile("([|>][-+0-9]*+|[\\[{(\\\\])?\\s*+(#.*)?");

    /** These nginx directives name an upstream server, and are among the lines that change most often. */
    private static final Pattern UPSTREAM = Pattern.compile("(proxy|fastcgi|grpc|uwsgi|scgi|memcached)_pass");

    private final List<String> lines;
    private final KnownSecrets secrets;
    private final BitSet continuations = new BitSet();
    private final Map<Integer, Boolean> verdicts = new HashMap<>();

    MaskedLines(List<String> lines, KnownSecrets secrets) {
        this.lines = lines;
        this.secrets = secrets;
        markDelimitedValues();
        markIndentedValues();
    }

    boolean looksSecret(int index) {
        return verdicts.computeIfAbsent(index, this::judge);
    }

    private boolean judge(int index) {
        var line = searched(index);
        return continuations.get(index)
                || secrets.occurIn(line)
                || SecretMasking.shouldMask("", line)
                || hasSecretName(line)
                // Lists of pairs have the name on one line and the value on the next.
                || (index > 0 && name(index).equals("value") && hasSecretName(searched(index - 1)));
    }

    /** Returns the name that the line sets, or an empty string. */
    String name(int index) {
        var setting = SETTING.matcher(searched(index));
        return setting.lookingAt() ? setting.group("name") : "";
    }

    String plain(int index) {
        return shortened(lines.get(index));
    }

    /** Keeps the name of a setting, unless that may itself be part of the secret. */
    String masked(int index) {
        var line = searched(index);
        var setting = SETTING.matcher(line);
        boolean keepsName = setting.lookingAt()
                && !continuations.get(index)
                && !secrets.occurIn(setting.group())
                && !SecretMasking.shouldMask("", setting.group("name"));
        if (!keepsName) {
            return shortened(line.substring(0, indentation(line)) + FieldChange.HIDDEN);
        }
        boolean isHeading = setting.end() == line.length() && line.strip().endsWith(":");
        return shortened(isHeading ? line : setting.group() + FieldChange.HIDDEN);
    }

    /** Marks PEM blocks, and the values of secret names in quotes that span lines. */
    private void markDelimitedValues() {
        var end = "";
        for (int index = 0; index < lines.size(); index++) {
            var line = lines.get(index);
            if (end.isEmpty()) {
                end = awaitedDelimiter(line);
            } else {
                continuations.set(index);
                end = line.contains(end) ? "" : end;
            }
        }
    }

    private static String awaitedDelimiter(String line) {
        if (line.contains("-----BEGIN ") && !line.contains("-----END ")) {
            return "-----END ";
        }
        var setting = SETTING.matcher(line);
        if (!setting.lookingAt()) {
            return "";
        }
        var value = line.substring(setting.end());
        return List.of("\"\"\"", "'''", "\"", "'").stream()
                .filter(value::startsWith)
                .findFirst()
                .filter(quote -> value.indexOf(quote, quote.length()) < 0 && isSecretName(setting.group("name")))
                .orElse("");
    }

    /** Marks what is nested below a secret name, such as a YAML block scalar or a list of tokens. */
    private void markIndentedValues() {
        int parent = -1;
        for (int index = 0; index < lines.size(); index++) {
            var line = searched(index);
            if (line.isBlank()) {
                continue;
            }
            int indentation = indentation(line);
            // YAML allows the items of a list at the indentation of its key.
            boolean nested = indentation > parent || (indentation == parent && line.startsWith("- ", indentation));
            if (parent >= 0 && nested) {
                continuations.set(index);
            } else {
                parent = opensSecretBlock(line) ? indentation : -1;
            }
        }
    }

    private static boolean opensSecretBlock(String line) {
        var setting = SETTING.matcher(line);
        return setting.lookingAt()
                && BLOCK_START.matcher(line.substring(setting.end())).matches()
                && isSecretName(setting.group("name"));
    }

    private static boolean hasSecretName(String line) {
        return WORD.matcher(line).results().map(MatchResult::group).anyMatch(MaskedLines::isSecretName);
    }

    private static boolean isSecretName(String word) {
        return !UPSTREAM.matcher(word).matches() && SecretMasking.shouldMask(word, "");
    }

    private String searched(int index) {
        var line = lines.get(index);
        return line.substring(0, Math.min(line.length(), SEARCHED_LENGTH));
    }

    private static int indentation(String line) {
        return line.length() - line.stripLeading().length();
    }

    private static String shortened(String line) {
        var shown = line.codePointCount(0, line.length()) <= SHOWN_LENGTH
                ? line
                : line.substring(0, line.offsetByCodePoints(0, SHOWN_LENGTH)) + "...";
        return shown.replace("\t", "    ").replace("\ufeff", "\\ufeff");
    }
}
