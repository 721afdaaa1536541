package io.stackctl.compose;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The variables available for interpolation. Values may be secret, so {@code toString} shows only names. */
public record Environment(SortedMap<String, Variable> variables) {
    private static final String PROCESS_ORIGIN = "the environment";

    public Environment {
        variables = Collections.unmodifiableSortedMap(new TreeMap<>(variables));
    }

    /**
     * A variable's value and where it was set.
     *
     * @param origin a description for the user, such as {@code the environment} or {@code .env:3}
     * @param file the absolute path of the env file that set it
     * @param references the variables from which that file composed the value
     */
    public record Variable(String value, String origin, Optional<String> file, List<String> references) {
        /** Creates a variable that comes from no file. */
        public Variable(String value, String origin) {
            this(value, origin, Optional.empty(), List.of());
        }

        @Override
        public String toString() {
            return "from " + origin;
        }
    }

    /** Creates an environment from the variables of the CLI process. */
    public static Environment of(Map<String, String> variables) {
        SortedMap<String, Variable> byName = new TreeMap<>();
        variables.forEach((name, value) -> byName.put(name, new Variable(value, PROCESS_ORIGIN)));
        return new Environment(byName);
    }

    public Optional<String> get(String name) {
        return variable(name).map(Variable::value);
    }

    /** Returns the value only if it comes from the process environment rather than an env file. */
    Optional<String> getFromProcess(String name) {
        return variable(name)
                .filter(variable -> variable.origin().equals(PROCESS_ORIGIN))
                .map(Variable::value);
    }

    public Optional<Variable> variable(String name) {
        return Optional.ofNullable(variables.get(name));
    }

    @Override
    public String toString() {
        return "Environment" + variables.keySet();
    }
}
