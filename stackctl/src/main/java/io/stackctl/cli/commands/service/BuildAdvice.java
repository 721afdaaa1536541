package io.stackctl.cli.commands.service;

import io.stackctl.compose.ShellWords;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Writes the user's {@code run} command line with {@code --build}. */
final class BuildAdvice {
    private static final String OMITTED = "...";
    private static final Pattern SECRET_NAME = Pattern.compile("(?i).*(auth|credential|key|pass|pwd|secret|token).*");
    private static final Pattern URL_PASSWORD =
            Pattern.compile("(://[^/@:\\s]*:|(?<![^\\s='\"])\\w+:(?=\\S+@(?:tcp|unix)\\())\\S+@");

    /** Matches up to the value of a secret option within a shell command. */
    private static final Pattern SECRET_OPTION =
            Pattern.compile("(?i)\\s-[\\w-]*(auth|credential|key|pass|pwd|secret|token)[\\w-]*\\s+");

    /** Matches up to the password of a client whose short option for it means something else to most programs. */
    private static final Pattern CLIENT_PASSWORD =
            Pattern.compile("(?s)\\b((mysql|mariadb|mongo).*?\\s-p|(redis|valkey)-cli.*?\\s-a)\\s*");

    private BuildAdvice() {}

    /** {@code operands} counts the service and the words of its command. Values that may be secret are left out, for CI logs. */
    static String commandLine(List<String> arguments, int operands) {
        int position = Math.max(0, arguments.size() - operands);
        if (position > 0 && arguments.get(position - 1).equals("--")) {
            position--;
        }
        var words = new ArrayList<String>();
        String previous = "";
        String command =
                String.join(" ", arguments.subList(Math.min(position + 1, arguments.size()), arguments.size()));
        var client = CLIENT_PASSWORD.matcher(command);
        int password = client.find() ? client.end() : -1;
        int offset = 0;
        for (String word : arguments) {
            boolean inCommand = words.size() > position;
            boolean holdsPassword = inCommand && password >= offset && password < offset + word.length();
            String shown = holdsPassword ? word.substring(0, password - offset) + OMITTED : word;
            words.add(takesSecret(previous) && inCommand ? OMITTED : withoutSecret(shown));
            offset += inCommand ? word.length() + 1 : 0;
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

    private static String withoutSecret(String original) {
        String word = URL_PASSWORD.matcher(original).replaceAll("$1" + OMITTED + "@");
        var option = SECRET_OPTION.matcher(word);
        return withoutAssignedSecret(option.find() ? word.substring(0, option.end()) + OMITTED : word);
    }

    private static String withoutAssignedSecret(String word) {
        for (int equals = word.indexOf('='); equals >= 0; equals = word.indexOf('=', equals + 1)) {
            if (SECRET_NAME.matcher(word.substring(0, equals)).find()) {
                return word.substring(0, equals + 1) + OMITTED;
            }
        }
        return word;
    }
}
