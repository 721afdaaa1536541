package io.stackctl.cluster;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What a client may do.
 *
 * @param stacks patterns for the names of the stacks that the role applies to, in which {@code *} matches any text; empty
 *     for an admin
 * @param allowances an admin's exceptions to the restrictions on what the deploy role may run, as {@code KIND=VALUE}
 */
public record Grant(Role role, List<String> stacks, List<String> allowances) {
    public static final Grant ADMIN = new Grant(Role.ADMIN, List.of(), List.of());

    private static final int MAX_ENTRIES = 100;
    private static final int MAX_ALLOWANCE_LENGTH = 512;
    private static final Pattern STACK = Pattern.compile("[a-zA-Z0-9_.*-]{1,128}");

    /** Each role includes the roles before it. */
    public enum Role {
        VIEW,
        DEPLOY,
        ADMIN;

        public boolean includes(Role other) {
            return compareTo(other) >= 0;
        }

        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public Grant {
        stacks = List.copyOf(stacks);
        allowances = List.copyOf(allowances);
    }

    public boolean isAdmin() {
        return role == Role.ADMIN;
    }

    /**
     * Whether the grant applies to the stack. An empty name means the objects that belong to no stack, which only the
     * pattern {@code *} matches.
     */
    public boolean covers(String stack) {
        return isAdmin() || stacks.stream().anyMatch(pattern -> matches(pattern, stack));
    }

    /**
     * Matches a glob pattern. Each literal part between wildcards is matched at its first occurrence, so no pattern
     * causes backtracking.
     */
    public static boolean matches(String pattern, String name) {
        var parts = pattern.split("\\*", -1);
        if (parts.length == 1) {
            return pattern.equals(name);
        }
        if (!name.startsWith(parts[0])) {
            return false;
        }
        int end = parts[0].length();
        for (int i = 1; i < parts.length - 1; i++) {
            int found = name.indexOf(parts[i], end);
            if (found < 0) {
                return false;
            }
            end = found + parts[i].length();
        }
        return name.substring(end).endsWith(parts[parts.length - 1]);
    }

    /** Returns why this grant cannot be given, or empty if it can. */
    public Optional<String> problem() {
        if (isAdmin() && !stacks.isEmpty()) {
            return Optional.of("the admin role cannot be limited to stacks: use --role deploy or --role view");
        }
        if (!isAdmin() && stacks.isEmpty()) {
            return Optional.of("the " + role.text() + " role needs at least one --stack; '*' matches all stacks");
        }
        if (role != Role.DEPLOY && !allowances.isEmpty()) {
            return Optional.of("--allow applies only to --role deploy");
        }
        if (stacks.size() > MAX_ENTRIES || allowances.size() > MAX_ENTRIES) {
            return Optional.of("--stack and --allow can each be given at most " + MAX_ENTRIES + " times");
        }
        if (allowances.stream().anyMatch(allowance -> allowance.length() > MAX_ALLOWANCE_LENGTH)) {
            return Optional.of("a value of --allow can have at most " + MAX_ALLOWANCE_LENGTH + " characters");
        }
        return stacks.stream()
                .filter(pattern -> !STACK.matcher(pattern).matches())
                .findFirst()
                .map(pattern -> "invalid stack pattern \"" + pattern
                        + "\": use up to 128 letters, digits, '_', '.' and '-', with '*' for any text");
    }

    /** For example {@code role deploy for stacks shop*, blog}. */
    public String text() {
        return "role " + role.text() + (stacks.isEmpty() ? "" : " for stacks " + String.join(", ", stacks));
    }
}
