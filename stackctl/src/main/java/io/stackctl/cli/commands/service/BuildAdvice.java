package io.stackctl.cli.commands.service;

import io.stackctl.compose.ShellWords;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Writes the user's {@code run} command line with {@code --build}. The container's command and the values of variables
 * become placeholders, because any of them may be a password, and the advice ends up in CI logs.
 */
final class BuildAdvice {
    private static final Pattern ENV_OPTION = Pattern.compile("--env|-[a-zA-Z]*e");
    private static final Pattern ATTACHED_VARIABLE = Pattern.compile("(?s)^((?:--env=|-[a-zA-Z]*?e=?)[^=]+)=.*");

    private BuildAdvice() {}

    /** {@code operands} counts the service and the words of its command. */
    static String commandLine(List<String> arguments, int operands) {
        int service = Math.max(0, arguments.size() - operands);
        var words = new ArrayList<String>();
        String previous = "";
        for (String word : arguments.subList(0, service)) {
            words.add(withoutValue(previous, word));
            previous = word;
        }
        words.add(previous.equals("--") ? service - 1 : service, "--build");
        arguments.stream().skip(service).findFirst().ifPresent(words::add);
        if (operands > 1) {
            words.add("COMMAND");
        }
        return "stackctl " + ShellWords.join(words);
    }

    private static String withoutValue(String previous, String word) {
        if (ENV_OPTION.matcher(previous).matches() && !word.startsWith("-")) {
            return word.replaceFirst("(?s)=.*", "=VALUE");
        }
        return ATTACHED_VARIABLE.matcher(word).replaceFirst("$1=VALUE");
    }
}
