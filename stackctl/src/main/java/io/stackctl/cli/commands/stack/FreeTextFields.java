package io.stackctl.cli.commands.stack;

import io.stackctl.plan.FieldChange;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Hides the values of a plan's free-text fields, where users may put passwords, whether or not they look like secrets.
 */
final class FreeTextFields {
    /** Matched against the first word of a field's path. */
    private static final List<String> FREE_TEXT_ATTRIBUTES = List.of(
            "environment",
            "command",
            "entrypoint",
            "x-pre-deploy",
            "pre_start",
            "post_start",
            "pre_stop",
            "healthcheck.test",
            "labels",
            "deploy.labels",
            // A config's version is a plain hash, against which a password in its content could be guessed.
            "configs",
            "logging.options",
            "driver_opts");

    /** This label is not hidden, because the CLI sets it to the image name. */
    static final String IMAGE_LABEL = "deploy.labels com.docker.stack.image";

    private FreeTextFields() {}

    /** Values that look like secrets were masked before, and stay masked in either case. */
    static UnaryOperator<FieldChange> redaction(boolean showValues) {
        return showValues ? UnaryOperator.identity() : FreeTextFields::hide;
    }

    private static FieldChange hide(FieldChange field) {
        if (!isFreeText(field)) {
            return field;
        }
        return new FieldChange(
                field.path(),
                field.before().map(_ -> FieldChange.HIDDEN),
                field.after().map(_ -> FieldChange.HIDDEN),
                true,
                field.replacesTasks());
    }

    private static boolean isFreeText(FieldChange field) {
        var attribute = field.path().split(" ", 2)[0];
        // A mount or a network attachment prints its labels and driver options in braces.
        boolean options = (attribute.equals("volumes") || attribute.equals("networks"))
                && (hasOptions(field.before().orElse(""))
                        || hasOptions(field.after().orElse("")));
        return options
                || (FREE_TEXT_ATTRIBUTES.contains(attribute) && !field.path().equals(IMAGE_LABEL));
    }

    private static boolean hasOptions(String text) {
        return text.replaceAll("\\{com\\.docker\\.stack\\.namespace=[\\w.-]*+}|\\{}", "")
                .contains("{");
    }
}
