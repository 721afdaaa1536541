package io.stackctl.spec;

import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name given to an anonymous volume that is preserved when its task is replaced, such as {@code
 * shop_db.1.var.lib.mysql}, or {@code shop_db.1-v2.var.lib.mysql} after {@code --renew-anon-volumes}. It contains the
 * mount path, because only the name remains after the service is removed. Do not change the naming scheme: existing
 * volumes are found by these names.
 *
 * @param path empty if the path is too long for a name
 */
public record AnonymousVolumeName(int generation, Optional<String> path) {
    /** Leaves room for the service's name in a file name of 255 bytes. */
    private static final int MAX_PATH_LENGTH = 150;

    private static final String TRUNCATION_MARKER = "--x";
    private static final Pattern SUFFIX_PATTERN = Pattern.compile("(?:[0-9]+|global)(?:-v([1-9][0-9]{0,7}))?\\.(.+)");
    private static final Pattern ESCAPE = Pattern.compile("--([0-9a-f]{2})|--u([0-9a-f]{4})");

    /** Empty if the volume is not a preserved anonymous volume of this service. */
    public static Optional<AnonymousVolumeName> parse(String service, String volume) {
        if (!volume.startsWith(service) || !volume.startsWith(".", service.length())) {
            return Optional.empty();
        }
        var name = SUFFIX_PATTERN.matcher(volume.substring(service.length() + 1));
        if (!name.matches()) {
            return Optional.empty();
        }
        return Optional.of(new AnonymousVolumeName(
                name.group(1) == null ? AnonymousVolumes.FIRST_GENERATION : Integer.parseInt(name.group(1)),
                Optional.of(name.group(2))
                        .filter(text -> !text.contains(TRUNCATION_MARKER))
                        .map(AnonymousVolumeName::decode)));
    }

    static String template(ServiceSpec spec, int generation, String path) {
        return spec.name() + (spec.mode().onEachNode() ? ".global" : ".{{.Task.Slot}}")
                + (generation == AnonymousVolumes.FIRST_GENERATION ? "" : "-v" + generation) + "." + encode(path);
    }

    /**
     * Encodes a path for use in a volume name. A slash becomes a dot. Other characters that a name cannot contain, or
     * that would be ambiguous, become a code such as {@code --2e} or {@code --u20ac}.
     */
    static String encode(String path) {
        var characters = path.toCharArray();
        var text = new StringBuilder();
        for (int index = 1; index < characters.length; index++) {
            if (characters[index] == '/') {
                text.append('.');
            } else if (isPlain(characters[index])
                    || (characters[index] == '-' && index + 1 < characters.length && isPlain(characters[index + 1]))) {
                text.append(characters[index]);
            } else if (characters[index] <= Byte.MAX_VALUE) {
                text.append("--").append(HexFormat.of().toHexDigits((byte) characters[index]));
            } else {
                text.append("--u").append(HexFormat.of().toHexDigits(characters[index]));
            }
        }
        // String.hashCode is specified, so the name is the same in every version.
        return text.length() <= MAX_PATH_LENGTH
                ? text.toString()
                : text.substring(0, MAX_PATH_LENGTH)
                        + TRUNCATION_MARKER
                        + HexFormat.of().toHexDigits(path.hashCode());
    }

    private static boolean isPlain(char character) {
        return (character >= 'a' && character <= 'z')
                || (character >= 'A' && character <= 'Z')
                || (character >= '0' && character <= '9')
                || character == '_';
    }

    private static String decode(String text) {
        return ESCAPE.matcher("/" + text.replace('.', '/'))
                .replaceAll(escape -> Matcher.quoteReplacement(Character.toString(
                        HexFormat.fromHexDigits(escape.group(1) == null ? escape.group(2) : escape.group(1)))));
    }
}
