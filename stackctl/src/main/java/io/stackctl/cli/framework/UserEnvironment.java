package io.stackctl.cli.framework;

import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Recovers the user's original environment. The launcher script restores the variables that its shell changed, but
 * overrides LC_ALL so that the JVM decodes UTF-8, and passes the user's value in a separate variable.
 */
public final class UserEnvironment {
    private static final String LOCALE_VARIABLE = "LC_ALL";
    private static final String USER_LOCALE_VARIABLE = "STACKCTL_USER_LC_ALL";

    private UserEnvironment() {}

    public static SortedMap<String, String> variables(Map<String, String> process) {
        var variables = new TreeMap<>(process);
        String userLocale = variables.remove(USER_LOCALE_VARIABLE);
        if (userLocale != null) {
            variables.remove(LOCALE_VARIABLE);
            if (userLocale.startsWith("=")) {
                variables.put(LOCALE_VARIABLE, userLocale.substring(1));
            }
        }
        return Collections.unmodifiableSortedMap(variables);
    }
}
