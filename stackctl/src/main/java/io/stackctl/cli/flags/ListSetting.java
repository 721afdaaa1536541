package io.stackctl.cli.flags;

import java.util.List;

/**
 * A list-valued setting that {@code create} sets with one flag ({@code --env}) and {@code update} changes with two
 * ({@code --env-add} and {@code --env-rm}). Removals are applied before additions.
 *
 * @param name the flag's name, without dashes
 * @param shortName the short name of the {@code create} flag, or empty
 * @param noun the list's contents, as a plural noun for help
 * @param example a sample value for help, or empty
 */
record ListSetting(
        String name,
        String shortName,
        String label,
        String noun,
        Flag.Edit add,
        String removeLabel,
        Flag.Edit remove,
        String example) {
    ListSetting(
            String name,
            String shortName,
            String label,
            String noun,
            Flag.Edit add,
            String removeLabel,
            Flag.Edit remove) {
        this(name, shortName, label, noun, add, removeLabel, remove, "");
    }

    ListSetting(String name, String label, String noun, Flag.Edit add, String removeLabel, Flag.Edit remove) {
        this(name, "", label, noun, add, removeLabel, remove);
    }

    ListSetting withExample(String value) {
        return new ListSetting(name, shortName, label, noun, add, removeLabel, remove, value);
    }

    Flag createFlag() {
        var flag = Flag.list("--" + name, label, capitalize(nounWithExample()), add);
        return shortName.isEmpty() ? flag : flag.alias(shortName);
    }

    List<Flag> updateFlags() {
        return List.of(
                Flag.list("--" + name + "-rm", removeLabel, "Remove " + noun, remove),
                Flag.list("--" + name + "-add", label, "Add or update " + nounWithExample(), add));
    }

    private String nounWithExample() {
        return example.isEmpty() ? noun : noun + ", e.g. " + example;
    }

    private static String capitalize(String text) {
        return text.substring(0, 1).toUpperCase(java.util.Locale.ROOT) + text.substring(1);
    }
}
