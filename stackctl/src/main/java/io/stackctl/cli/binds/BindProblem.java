package io.stackctl.cli.binds;

import io.stackctl.diagnostic.Code;
import io.stackctl.diagnostic.Diagnostic;
import io.stackctl.yaml.Span;
import java.io.Serial;

/** The reason why a bind cannot be deployed, with its remedy. */
final class BindProblem extends Exception {
    @Serial
    private static final long serialVersionUID = 1L;

    private final Code code;
    private final String remedy;

    private BindProblem(Code code, String message, String remedy) {
        super(message);
        this.code = code;
        this.remedy = remedy;
    }

    static BindProblem invalid(String message, String remedy) {
        return new BindProblem(Code.INVALID_BIND, message, remedy);
    }

    static BindProblem ambiguous(String source, String reason, boolean directory) {
        return new BindProblem(
                Code.UNCLEAR_BIND,
                "cannot tell whether `" + source + "` should be uploaded: " + reason,
                directory
                        ? "use the long syntax with `x-bind: sync` to send its files and keep what tasks write, `x-bind: upload` to only send them, or `x-bind: data` to start with an empty volume"
                        : "use the long syntax with `x-bind: sync` to send it and keep what tasks write, `x-bind: upload` to only send it, or `x-bind: data` to start with an empty file");
    }

    static BindProblem databaseFile(String source) {
        return new BindProblem(
                Code.UNCLEAR_BIND,
                "`" + source
                        + "` looks like an SQLite database, which loses commits in a crash unless the -wal and -journal files beside it are kept too",
                "bind the directory that contains it; to keep only the file, use the long syntax with `x-bind: data` to start empty, or `x-bind: sync` to send it");
    }

    Diagnostic at(Span span) {
        return Diagnostic.at(span, code, String.valueOf(getMessage())).withLabel(remedy);
    }
}
