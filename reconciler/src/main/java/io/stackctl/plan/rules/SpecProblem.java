package io.stackctl.plan.rules;

import java.util.List;

/**
 * A setting of a service that can never work.
 *
 * @param path the compose keys that lead to the setting from its service
 */
public record SpecProblem(List<String> path, String message, String remedy) {
    public SpecProblem {
        path = List.copyOf(path);
    }

    public String text() {
        return message + "; " + remedy;
    }
}
