package io.stackctl.cli;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A page of the manual, a sample or a CI template, with its path from the root of the repository. */
record Document(String path, String text) {
    static final Path ROOT = Path.of("..");

    private static final Pattern BLOCK = Pattern.compile("(?ms)^ *```(\\w*)\n(.*?)^ *```");
    private static final Pattern CONTINUED_LINE = Pattern.compile("(?:.*\\\\\n)*.+");
    private static final Pattern PROMPT = Pattern.compile("^ *\\w*\\$ ");
    private static final Pattern INLINE_CODE = Pattern.compile("`([^`]+)`");

    /** A command with options but without the program. Words such as {@code rm} and {@code up} often mean Docker's. */
    private static final Pattern SHORT_FORM = Pattern.compile(
            "(backup|cluster|context|deploy|diff|image|network|node|notify|rollback|secret|service|swarm|validate|volume)(\\s+\\S+)*?\\s+-");

    /** A command in a sentence of a sample, a template or a command's output. */
    private static final Pattern HINT = Pattern.compile("(?:[\"']|Run |run: |of: )(stackctl (?:[^\"'`.,\n]|\\.\\w)+)");

    /** A fenced code block, with the offset of its code in the document. */
    record Block(String language, int offset, String code) {}

    /** A line of shell code with its continuation lines, and its offset in the document. */
    record Line(int offset, String text, boolean showsError) {}

    /** An {@code inline} command is part of a sentence, and may omit required arguments. */
    record Command(String location, List<String> arguments, boolean inline) {}

    static List<Document> all() throws IOException {
        List<Document> documents = new ArrayList<>();
        for (String source : List.of("README.md", "CHANGELOG.md", "SECURITY.md", "docs", "samples", "ci")) {
            // Deeper directories can hold the data of a sample that was run.
            try (var paths = Files.walk(ROOT.resolve(source), source.equals("samples") ? 2 : Integer.MAX_VALUE)) {
                for (Path file : paths.filter(Files::isRegularFile).sorted().toList()) {
                    if (!source.equals("docs") || file.toString().endsWith(".md")) {
                        String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
                        documents.add(new Document(ROOT.relativize(file).toString(), text));
                    }
                }
            }
        }
        return documents;
    }

    String location(int offset) {
        return path + ":" + text.substring(0, offset + 1).lines().count();
    }

    List<Block> blocks() {
        if (!path.endsWith(".md")) {
            // Samples and templates have commands in comments and in YAML lists.
            return List.of(new Block("sh", 0, blank(Pattern.compile("(?m)^ *[#-] "), text)));
        }
        return BLOCK.matcher(text)
                .results()
                .map(block -> new Block(block.group(1), block.start(2), block.group(2)))
                .toList();
    }

    /** Returns the lines of shell blocks, and the lines of other blocks that start with a prompt. */
    List<Line> shellLines() {
        List<Line> lines = new ArrayList<>();
        for (Block block : blocks()) {
            Matcher line = CONTINUED_LINE.matcher(block.code());
            while (line.find()) {
                if (block.language().equals("sh")
                        || PROMPT.matcher(line.group()).find()) {
                    boolean showsError = block.code().startsWith("\nerror[", line.end());
                    lines.add(new Line(block.offset() + line.start(), line.group(), showsError));
                }
            }
        }
        return lines;
    }

    List<Command> commands() {
        List<Command> commands = new ArrayList<>();
        shellLines().forEach(line -> commands.addAll(commandsIn(line.text(), line.offset(), line.showsError())));
        Matcher code = INLINE_CODE.matcher(blank(BLOCK, text));
        while (code.find()) {
            String line = SHORT_FORM.matcher(code.group(1)).lookingAt() ? "stackctl " + code.group(1) : code.group(1);
            commands.addAll(commandsIn(line, code.start(), true));
        }
        HINT.matcher(text).results().forEach(hint -> commands.addAll(commandsIn(hint.group(1), hint.start(), true)));
        return commands;
    }

    private List<Command> commandsIn(String line, int offset, boolean inline) {
        if (!line.contains("stackctl")) {
            return List.of();
        }
        return ShellLine.stackctlCommands(line.replace("\\\n", " ").replace("\\|", "|")).stream()
                .map(arguments -> new Command(location(offset), arguments, inline))
                .toList();
    }

    /** Replaces the matches with spaces, which preserves offsets. */
    private static String blank(Pattern pattern, String text) {
        return pattern.matcher(text)
                .replaceAll(match -> " ".repeat(match.group().length()));
    }
}
