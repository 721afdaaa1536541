package io.stackctl.plan;

import java.util.List;
import java.util.Locale;

/**
 * Harm that a change would do, and that may or may not be intended. The manager refuses the change until its {@link
 * #token} is accepted. A hazard describes a transition, so repeating an accepted change does not meet it again.
 *
 * @param subject what is harmed, such as a volume's name; characters that a token cannot hold are replaced
 * @param harm what would happen, as one line that contains no secret
 * @param remedies the ways to avoid the harm, one line each. The first command or line to paste is a harmless one
 */
public record Hazard(Kind kind, String subject, String harm, List<String> remedies) {
    /** The kinds of harm. Their names are part of the tokens, which users keep in scripts and files. */
    public enum Kind {
        INPUT,
        EMPTY,
        DETACH,
        SPLIT,
        DOWNTIME,
        STOPPED,
        TAKEOVER,
        EXPOSE,
        SECRET,
        OVERLAP,
        BACKUP,
        CANARY,
        RERUN;

        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public Hazard {
        subject = subject.replaceAll("[^\\p{L}\\p{N}_./:@+-]", "_");
        remedies = List.copyOf(remedies);
    }

    /** What accepts this harm and no other. It needs no quotes in a shell, and has no comma. */
    public String token() {
        return kind.text() + ":" + subject;
    }
}
