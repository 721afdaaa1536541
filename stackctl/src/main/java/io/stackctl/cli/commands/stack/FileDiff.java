package io.stackctl.cli.commands.stack;

import com.github.difflib.DiffUtils;
import com.github.difflib.algorithm.DiffAlgorithmListener;
import com.github.difflib.patch.AbstractDelta;
import com.github.difflib.patch.Chunk;
import io.stackctl.text.SecretMasking;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** A bounded unified diff of two versions of a file. The lines are compared before they are masked, so no change is lost. */
final class FileDiff {
    static final int MAX_BYTES = 1 << 20;

    private static final String TOO_LARGE = "(not shown: the file is too large to compare)";

    private static final int MAX_LINES = 20_000;
    private static final int MAX_EDITS = 1_000;
    private static final int MAX_SHOWN_LINES = 100;
    private static final int CONTEXT = 3;

    private final MaskedLines before;
    private final MaskedLines after;
    private final int linesBefore;
    private final List<String> shown = new ArrayList<>();
    private int omitted;

    private FileDiff(List<String> before, List<String> after, KnownSecrets secrets) {
        this.before = new MaskedLines(before, secrets);
        this.after = new MaskedLines(after, secrets);
        this.linesBefore = before.size();
    }

    /** Returns the hunks, or a line that says why there are none. The caller escapes control characters. */
    static List<String> between(String fileName, byte[] before, byte[] after, KnownSecrets secrets) {
        if (Math.max(before.length, after.length) > MAX_BYTES) {
            return List.of(TOO_LARGE);
        }
        var oldText = text(before);
        var newText = text(after);
        if (oldText.isEmpty() || newText.isEmpty()) {
            return List.of("(not shown: the file is binary, or is not UTF-8 text)");
        }
        if (secrets.include(oldText.get()) || secrets.include(newText.get())) {
            return List.of("(not shown: the file is also a secret)");
        }
        if (SecretMasking.shouldMask(fileName, "")) {
            return List.of("(not shown: the file's name suggests a secret)");
        }
        return between(oldText.get(), newText.get(), secrets);
    }

    private static List<String> between(String oldText, String newText, KnownSecrets secrets) {
        if (oldText.equals(newText)) {
            return List.of("(the text is the same)");
        }
        var oldLines = oldText.lines().limit(MAX_LINES + 1).toList();
        var newLines = newText.lines().limit(MAX_LINES + 1).toList();
        if (Math.max(oldLines.size(), newLines.size()) > MAX_LINES) {
            return List.of(TOO_LARGE);
        }
        if (oldLines.equals(newLines)) {
            return List.of("(only line endings changed)");
        }
        try {
            var deltas = DiffUtils.diff(oldLines, newLines, new EditLimit()).getDeltas();
            var lines = new FileDiff(oldLines, newLines, secrets).print(deltas);
            if (oldText.contains("\r\n") != newText.contains("\r\n")) {
                lines.add("(line endings also changed, to " + (newText.contains("\r\n") ? "CRLF" : "LF") + ")");
            }
            return lines;
        } catch (TooManyEdits _) {
            return List.of("(not shown: more than " + MAX_EDITS + " lines were added or removed)");
        }
    }

    private static Optional<String> text(byte[] content) {
        try {
            var text = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(content));
            return Optional.of(text.toString()).filter(decoded -> decoded.indexOf(0) < 0);
        } catch (CharacterCodingException _) {
            return Optional.empty();
        }
    }

    private List<String> print(List<AbstractDelta<String>> deltas) {
        int first = 0;
        for (int next = 1; next <= deltas.size(); next++) {
            if (next == deltas.size() || areApart(deltas.get(next - 1), deltas.get(next))) {
                addHunk(deltas.subList(first, next));
                first = next;
            }
        }
        if (omitted > 0) {
            shown.add("(" + omitted + " more changed " + (omitted == 1 ? "line is" : "lines are") + " not shown)");
        }
        return shown;
    }

    private static boolean areApart(AbstractDelta<String> first, AbstractDelta<String> second) {
        return second.getSource().getPosition() - end(first.getSource()) > 2 * CONTEXT;
    }

    private void addHunk(List<AbstractDelta<String>> deltas) {
        var first = deltas.getFirst();
        var last = deltas.getLast();
        int leading = Math.min(CONTEXT, first.getSource().getPosition());
        int trailing = Math.min(CONTEXT, linesBefore - end(last.getSource()));
        int position = first.getSource().getPosition() - leading;
        if (hasRoom()) {
            shown.add("@@ -" + range(position, end(last.getSource()) + trailing) + " +"
                    + range(first.getTarget().getPosition() - leading, end(last.getTarget()) + trailing) + " @@");
        }
        for (var delta : deltas) {
            addContext(
                    position, delta.getSource().getPosition(), delta.getTarget().getPosition());
            addChange("-", before, delta.getSource(), after, delta.getTarget());
            addChange("+", after, delta.getTarget(), before, delta.getSource());
            position = end(delta.getSource());
        }
        addContext(position, position + trailing, end(last.getTarget()) + trailing);
    }

    /** Adds the old lines up to {@code to}, which are the new lines up to {@code newTo}. */
    private void addContext(int from, int to, int newTo) {
        for (int index = from; index < to && hasRoom(); index++) {
            boolean masked = before.looksSecret(index) || after.looksSecret(index + newTo - to);
            shown.add(" " + (masked ? before.masked(index) : before.plain(index)));
        }
    }

    private void addChange(
            String mark, MaskedLines file, Chunk<String> chunk, MaskedLines other, Chunk<String> replaced) {
        for (int index = chunk.getPosition(); index < end(chunk); index++) {
            if (hasRoom()) {
                boolean masked = file.looksSecret(index) || hasSecretCounterpart(file.name(index), other, replaced);
                shown.add(mark + (masked ? file.masked(index) : file.plain(index)));
            } else {
                omitted++;
            }
        }
    }

    /** As with a variable, both values are masked if one looks secret. The old value of a secret is known in no other way. */
    private static boolean hasSecretCounterpart(String name, MaskedLines other, Chunk<String> replaced) {
        return IntStream.range(replaced.getPosition(), end(replaced))
                .anyMatch(index -> other.name(index).equals(name) && other.looksSecret(index));
    }

    private boolean hasRoom() {
        return shown.size() < MAX_SHOWN_LINES;
    }

    private static int end(Chunk<String> chunk) {
        return chunk.getPosition() + chunk.size();
    }

    private static String range(int from, int to) {
        return (from == to ? from : from + 1) + "," + (to - from);
    }

    /** The comparison takes time and memory that grow with the square of the number of edits. */
    private static final class EditLimit implements DiffAlgorithmListener {
        @Override
        public void diffStart() {}

        @Override
        public void diffStep(int edits, int maximum) {
            if (edits > MAX_EDITS) {
                throw new TooManyEdits();
            }
        }

        @Override
        public void diffEnd() {}
    }

    private static final class TooManyEdits extends RuntimeException {
        private static final long serialVersionUID = 1;
    }
}
