package io.stackctl.compose;

import io.stackctl.yaml.TextDecoder;

/** Decodes an env file, normalizing its encoding and line endings. */
final class EnvText {
    private EnvText() {}

    sealed interface Result {}

    /** The decoded text, with LF line endings. */
    record Decoded(String text) implements Result {
        @Override
        public String toString() {
            return text.length() + " characters";
        }
    }

    /** A decoding error at a 1-based line number. */
    record Undecodable(int line, String reason) implements Result {}

    static Result decode(byte[] bytes) {
        return switch (TextDecoder.decode(0, "", bytes)) {
            case TextDecoder.Undecodable(var _, var problem) ->
                new Undecodable(problem.span().line(), problem.message() + "; save the file as UTF-8");
            case TextDecoder.Decoded(var _, var text) ->
                new Decoded(text.indexOf('\n') < 0 ? text.replace('\r', '\n') : text.replace("\r\n", "\n"));
        };
    }
}
