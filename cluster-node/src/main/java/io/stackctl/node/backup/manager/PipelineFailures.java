package io.stackctl.node.backup.manager;

import java.text.ParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Rewrites a shell command so that a pipeline fails if any of its stages does. {@code set -o pipefail} is only the
 * fallback: dash lacks it, and it also fails a stage whose reader has merely stopped reading, as in {@code yes | dump}.
 */
final class PipelineFailures {
    private static final int MAX_DEPTH = 20;

    /** {@code set -e} applies only inside the stage. An EXIT trap would be shorter, but BusyBox closes descriptor 9 before it runs. */
    private static final String STAGE =
            "{ set +e; ( case $stackctl_options in (*e*) set -e;; esac; %s ) 8>&- 9>&-; echo $? >&9; }";

    /** Here-documents, arithmetic, bash's syntax, and whatever would interfere with {@link #pipeline}. */
    private static final Pattern UNSUPPORTED = Pattern.compile(
            "<<|\\(\\(|\\[\\[|\\|&|&>|[<>=]\\(|(?<!\\S)\\$'|\\b[89][<>]|&[89]|\\$\\?|\\b(esac|IFS|PIPESTATUS)\\b");

    /** A shell with a literal script, as {@code command: [sh, -c, SCRIPT]} produces it. */
    private static final Pattern NESTED_SHELL = Pattern.compile(
            "(\\s*(?:/usr)?(?:/bin/)?(?:ba|da|a)?sh +-[a-z]*c +)(?:'((?:[^']++|'\\\\'')*+)'|\"([^\"$`\\\\]*)\")\\s*");

    private static final Map<String, String> CLOSERS =
            Map.of("(", ")", "{", "}", "if", "fi", "for", "done", "while", "done", "until", "done");
    private static final Set<String> CONDITIONS = Set.of("if", "elif", "while", "until");
    private static final Set<String> CLAUSES = Set.of("then", "elif", "else", "do");
    private static final Set<String> SEPARATORS = Set.of(";", "&", "&&", "||", "\n");

    private final String script;
    private int position;

    private PipelineFailures(String script) {
        this.script = script;
    }

    /** Leaves a command alone if it has no pipe, or sets {@code pipefail} itself. */
    static String detectIn(String command) {
        if (!command.replace("||", "").contains("|") || command.contains("pipefail")) {
            return command;
        }
        Matcher nested = NESTED_SHELL.matcher(command);
        if (nested.matches()) {
            String inner =
                    nested.group(2) == null ? nested.group(3) : nested.group(2).replace("'\\''", "'");
            return nested.group(1) + quote(rewrite(inner));
        }
        return rewrite(command);
    }

    private static String rewrite(String command) {
        var parser = new PipelineFailures(command);
        try {
            parser.require(!UNSUPPORTED.matcher(command).find());
            return parser.commands("", 0);
        } catch (ParseException _) {
            // With these options, bash treats a command as dash does.
            return "if (set -o pipefail) 2>/dev/null; then set -o pipefail; elif command -v bash >/dev/null; then exec bash --posix +B -O xpg_echo -o pipefail -c %s; fi\n%s"
                    .formatted(quote(command), command);
        }
    }

    private static String quote(String text) {
        return "'" + text.replace("'", "'\\''") + "'";
    }

    /** Rewrites the commands that follow {@code opener}, up to and including its closing token. */
    private String commands(String opener, int depth) throws ParseException {
        require(depth < MAX_DEPTH);
        String closer = CLOSERS.getOrDefault(opener, "");
        var result = new StringBuilder(opener + " ");
        List<String> stages = new ArrayList<>();
        var stage = new StringBuilder();
        boolean inCondition = CONDITIONS.contains(opener);
        boolean keywordAllowed = true;
        while (true) {
            String token = token(depth);
            boolean ends = token.isEmpty() || token.equals(")") || (keywordAllowed && CLOSERS.containsValue(token));
            boolean clause = keywordAllowed && CLAUSES.contains(token);
            if (token.equals("\n") && stage.isEmpty() && !stages.isEmpty()) {
                continue;
            }
            if (token.equals("|")) {
                stages.add(stage.toString());
                stage.setLength(0);
                keywordAllowed = true;
            } else if (ends || clause || SEPARATORS.contains(token)) {
                stages.add(stage.toString());
                result.append(pipeline(stages, inCondition)).append(token).append(' ');
                if (ends) {
                    require(token.equals(closer));
                    return result.toString();
                }
                stages.clear();
                stage.setLength(0);
                inCondition = clause ? CONDITIONS.contains(token) : inCondition;
                keywordAllowed = true;
            } else if (token.equals("(") || (keywordAllowed && CLOSERS.containsKey(token))) {
                stage.append(commands(token, depth + 1));
                keywordAllowed = true;
            } else {
                stage.append(token).append(' ');
                keywordAllowed = false;
            }
        }
    }

    /** A pipeline that is tested or negated keeps its meaning. */
    private static String pipeline(List<String> stages, boolean inCondition) {
        if (stages.size() == 1 || inCondition || stages.getFirst().startsWith("! ")) {
            return String.join("| ", stages);
        }
        // Each stage writes its exit code to descriptor 9, while 8 keeps the standard output. 141 is SIGPIPE.
        return " ( stackctl_options=$-; exec 8>&1; for code in $( { %s; } 9>&1 >&8 ); do case $code in 0|141) ;; *) exit $code;; esac; done ) "
                .formatted(stages.stream().map(STAGE::formatted).collect(Collectors.joining(" | ")));
    }

    /** The next operator or word, with its quotes; empty at the end. */
    private String token(int depth) throws ParseException {
        while (skip(" ") || skip("\t") || skip("\\\n")) {
            // Blanks and line continuations only separate tokens.
        }
        if (skip("#")) {
            int end = script.indexOf('\n', position);
            position = end < 0 ? script.length() : end;
        }
        for (String operator : List.of("&&", "||", "|", "&", ";", "\n", "(", ")")) {
            if (skip(operator)) {
                return operator;
            }
        }
        int start = position;
        while (position < script.length() && " \t\n|&;()".indexOf(script.charAt(position)) < 0) {
            if (!skip(">&") && !skip("<&") && !skip(">|")) {
                skipWordPart(false, depth);
            }
        }
        return script.substring(start, position);
    }

    private void skipWordPart(boolean quoted, int depth) throws ParseException {
        require(position < script.length() && depth < MAX_DEPTH);
        if (skip("$(")) {
            var _ = commands("(", depth + 1);
        } else if (skip("${")) {
            skipUntil("}", quoted, depth);
        } else if (skip("`")) {
            skipUntil("`", false, depth);
        } else if (skip("\"")) {
            skipUntil("\"", true, depth);
        } else if (!quoted && skip("'")) {
            position = script.indexOf('\'', position) + 1;
            require(position > 0);
        } else {
            position += script.charAt(position) == '\\' ? 2 : 1;
            require(position <= script.length());
        }
    }

    private void skipUntil(String end, boolean quoted, int depth) throws ParseException {
        while (!skip(end)) {
            skipWordPart(quoted, depth + 1);
        }
    }

    private boolean skip(String text) {
        boolean found = script.startsWith(text, position);
        position += found ? text.length() : 0;
        return found;
    }

    private void require(boolean understood) throws ParseException {
        if (!understood) {
            throw new ParseException("unsupported shell syntax", position);
        }
    }
}
