package io.stackctl.spec.project;

import java.util.regex.Pattern;

/** The files that only keep an otherwise empty directory in Git. */
public final class Placeholders {
    private static final Pattern NAME =
            Pattern.compile("(?i)\\.(gitkeep|keep|gitignore|empty|placeholder)|readme(\\.md|\\.txt)?");

    private Placeholders() {}

    public static boolean includes(String fileName) {
        return NAME.matcher(fileName).matches();
    }
}
