package io.stackctl.cli.commands.service;

import io.stackctl.compose.ShellWords;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Writes the user's {@code run} command line with {@code --build}. */
final class BuildAdvice {
    private static final String OMITTED = "...";
    private static final Pattern SECRET_NAME = Pattern.compile("(?i).*(auth|credential|key|pass|pwd|secret|token).*");
    private static final Pattern URL_PASSWORD = Pattern.compile("(://[^/@:\\s]*:)\\S+@");

    private BuildAdvice() {}

    /** {@code operands} counts the service and the words of its command. Values that may be secret are left out, for CI logs. */
    static String commandLine(List<String> arguments, int operands) {
        int position = Math.max(0, arguments.size() - operands);
        if (position > 0 && arguments.get(position - 1).equals("--")) {
            position--;
        }
        var words = new ArrayList<String>();
        String previous = "";
        for (String word : arguments) {
            words.add(takesSecret(previous) && words.size() > position ? OMITTED : withoutSecret(word));
            previous = word;
        }
        words.add(position, "--build");
        return "stackctl " + ShellWords.join(words);
    }

    private static boolean takesSecret(String word) {
        return word.startsWith("-")
                && !word.contains("=")
                && SECRET_NAME.matcher(word).matches();
    }

    private static String withoutSecret(String word) {
        for (int equals = word.indexOf('='); equals >= 0; equals = word.indexOf('=', equals + 1)) {
            if (SECRET_NAME.matcher(word.substring(0, equals)).find()) {
                return word.substring(0, equals + 1) + OMITTED;
            }
        }
        return URL_PASSWORD.matcher(word).replaceAll("$1" + OMITTED + "@");
    }
}
