package io.stackctl.cli.commands.service;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Resolves environment variables as Docker does: {@code NAME=VALUE} is kept, and a bare {@code NAME} takes the local
 * value if there is one.
 */
final class LocalVariables {
    private LocalVariables() {}

    static List<String> resolve(List<String> arguments, Map<String, String> environment) {
        var variables = new ArrayList<String>();
        for (var variable : arguments) {
            if (variable.contains("=")) {
                variables.add(variable);
            } else if (environment.containsKey(variable)) {
                variables.add(variable + "=" + environment.get(variable));
            }
        }
        return variables;
    }
}
