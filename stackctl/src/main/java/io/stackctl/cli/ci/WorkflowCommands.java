package io.stackctl.cli.ci;

import io.stackctl.template.TerminalText;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Writes GitHub Actions workflow commands, as described in GitHub's reference. Command processing is switched off
 * around container output, so that a log cannot inject commands.
 */
public final class WorkflowCommands {
    private static final String VARIABLE = "GITHUB_ACTIONS";
    private static final String WORKSPACE = "GITHUB_WORKSPACE";

    private final PrintStream out;
    private final Optional<Path> workspace;
    private final Supplier<String> tokens;
    private final UnaryOperator<String> hideSecrets;

    /** {@code tokens} generates unguessable tokens. */
    public WorkflowCommands(
            PrintStream out,
            Map<String, String> environment,
            Supplier<String> tokens,
            UnaryOperator<String> hideSecrets) {
        this.hideSecrets = hideSecrets;
        this.out = out;
        this.workspace = Optional.ofNullable(environment.get(WORKSPACE)).map(Path::of);
        this.tokens = tokens;
    }

    /** Returns whether the CLI is running in GitHub Actions. */
    public static boolean isGitHubActions(Map<String, String> environment) {
        return "true".equals(environment.get(VARIABLE));
    }

    public void group(String title) {
        write("::group::" + escapeData(title));
    }

    public void endGroup() {
        write("::endgroup::");
    }

    /** Writes an annotation. {@code level} is {@code error} or {@code warning}. */
    public void annotate(String level, Optional<SourceLocation> location, String title, String message) {
        var position = location.map(found -> "file=" + escapeProperty(file(found.file())) + ",line=" + found.line()
                        + ",col=" + found.column() + ",")
                .orElse("");
        write("::" + level + " " + position + "title=" + escapeProperty(hideSecrets.apply(title)) + "::"
                + escapeData(hideSecrets.apply(message)));
    }

    /** Writes lines that the runner displays without interpreting them. */
    public void verbatim(List<String> lines) {
        var token = tokens.get();
        write("::stop-commands::" + token);
        lines.forEach(this::write);
        write("::" + token + "::");
    }

    /** Writes the line as raw bytes, because the stream's text methods would escape the workflow command. */
    private void write(String line) {
        out.writeBytes((TerminalText.escapeControls(line) + "\n").getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the path relative to the workspace root, as the runner expects. */
    private String file(String name) {
        try {
            var path = Path.of(name).toAbsolutePath().normalize();
            return workspace
                    .filter(path::startsWith)
                    .map(root -> root.relativize(path).toString())
                    .orElse(name);
        } catch (InvalidPathException notFile) {
            return name;
        }
    }

    private static String escapeData(String text) {
        return text.replace("%", "%25").replace("\r", "%0D").replace("\n", "%0A");
    }

    private static String escapeProperty(String text) {
        return escapeData(text).replace(":", "%3A").replace(",", "%2C");
    }
}
