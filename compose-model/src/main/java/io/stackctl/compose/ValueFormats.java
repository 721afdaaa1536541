package io.stackctl.compose;

/** Checks the value formats that the schema refers to. */
final class ValueFormats {
    static final String DURATION = "duration";
    static final String PORTS = "ports";

    private ValueFormats() {}

    static boolean matches(String format, String text) {
        return switch (format) {
            case DURATION -> GoDurations.parse(text).isPresent();
            case PORTS -> PortSyntax.parse(text) instanceof PortSyntax.Parsed;
            default -> throw new IllegalArgumentException("the schema names an unknown format: " + format);
        };
    }
}
