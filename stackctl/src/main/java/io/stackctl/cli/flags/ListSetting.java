package io.stackctl.cli.flags;

import java.util.List;

/**
 * A list-valued setting that {@code create} sets with one flag ({@code --env}) and {@code update} changes with two
 * ({@code --env-add} and {@code --env-rm}). Removals are applied before additions.
 *
 * @param name the flag's name, without dashes
 * @param shortName the short name of the {@code create} flag, or empty
 * @param what the list's contents, as a plural noun for help
 * @param example a sample value for help, or empty
 */
record ListSetting(
        String name,
        String shortName,
        String label,
        String what,
        Flag.Edit add,
        String removed,
        Flag.Edit remove,
        String example) {
    ListSetting(
            String name, String shortName, String label, String what, Flag.Edit add, String removed, Flag.Edit remove) {
        this(name, shortName, label, what, add, removed, remove, "");
    }

    ListSetting(String name, String label, String what, Flag.Edit add, String removed, Flag.Edit remove) {
        this(name, "", label, what, add, removed, remove);
    }

    ListSetting withExample(String value) {
        return new ListSetting(name, shortName, label, what, add, removed, remove, value);
    }

    Flag create() {
        var flag = Flag.list("--" + name, label, capital(whatWithExample()), add);
        return shortName.isEmpty() ? flag : flag.alias(shortName);
    }

    List<Flag> update() {
        return List.of(
                Flag.list("--" + name + "-rm", removed, "Remove " + what, remove),
                Flag.list("--" + name + "-add", label, "Add or update " + whatWithExample(), add));
    }

    private String whatWithExample() {
        return example.isEmpty() ? what : what + ", e.g. " + example;
    }

    private static String capital(String text) {
        return text.substring(0, 1).toUpperCase(java.util.Locale.ROOT) + text.substring(1);
    }
}
