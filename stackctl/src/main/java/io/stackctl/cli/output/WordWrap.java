package io.stackctl.cli.output;

import java.util.ArrayList;
import java.util.List;

/** Wraps text at spaces only, so that addresses, paths and option names stay whole and can be copied. */
public final class WordWrap {
    private WordWrap() {}

    /**
     * Returns {@code prefix} followed by the text, with continuation lines indented to the end of the prefix. A word
     * that does not fit gets a line of its own.
     */
    public static List<String> hanging(String prefix, String text, int width) {
        var lines = new ArrayList<String>();
        var line = new StringBuilder(prefix);
        for (var word : text.strip().split("\\s+", -1)) {
            boolean started = line.length() > prefix.length();
            if (started && line.length() + 1 + word.length() > width) {
                lines.add(line.toString());
                line = new StringBuilder(" ".repeat(prefix.length()));
            } else if (started) {
                line.append(' ');
            }
            line.append(word);
        }
        lines.add(line.toString().stripTrailing());
        return lines;
    }
}
