package io.stackctl.cli;

import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandTreeNode;
import io.stackctl.cli.framework.ProjectCommand;
import io.stackctl.cli.framework.SpecCustomizer;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Writes an index of each command's simple options and parameters. With it, {@link FastParser} parses most command lines
 * without building the picocli model, which takes longer than the command itself. Run by {@code packaging/train}.
 *
 * <p>Each command starts with a line that lists its names. Each following tab-indented line describes an option or
 * parameter: its kind, its names or {@code -}, and the field or method that receives the value. Method names end with
 * {@link #METHOD}.
 */
public final class CommandIndexWriter {
    static final String FLAG = "flag";
    static final String TEXT = "text";
    static final String LIST = "list";
    static final String ARGUMENT = "argument";
    static final String OPTIONAL_ARGUMENT = "optional-argument";
    static final String ARGUMENTS = "arguments";
    static final String REQUIRED_ARGUMENTS = "some-arguments";

    /** The class of the command. */
    static final String TYPE = "type";

    /** Marks a command that only picocli can parse. Its entry has no other indented lines. */
    static final String NEEDS_PICOCLI = "parser";

    /** The path prefix for fields of the global options. */
    static final String GLOBALS = "globals";

    static final String METHOD = "()";

    private CommandIndexWriter() {}

    /** Takes one argument: the output file. */
    public static void main(String[] arguments) throws IOException {
        var lines = new ArrayList<String>();
        for (var commandPath : commands()) {
            var branch =
                    CommandTree.findCommand(commandPath.toArray(String[]::new)).orElseThrow();
            lines.add(names(commandPath, branch));
            entryLines(commandPath, branch).forEach(part -> lines.add("\t" + part));
        }
        Files.write(Path.of(arguments[0]), lines);
    }

    /**
     * Sorts groups last, with nested groups before their parents, because the reader uses the first name that matches.
     */
    private static List<List<String>> commands() {
        return Manual.commands().stream()
                .filter(commandPath -> !commandPath.isEmpty())
                .sorted(Comparator.comparingInt(
                        commandPath -> isGroup(commandPath) ? -commandPath.size() : Integer.MIN_VALUE))
                .toList();
    }

    private static boolean isGroup(List<String> commandPath) {
        return !CommandTree.findCommand(commandPath.toArray(String[]::new))
                .orElseThrow()
                .children()
                .isEmpty();
    }

    private static String names(List<String> commandPath, CommandTreeNode branch) {
        var group = commandPath.subList(0, commandPath.size() - 1);
        return branch.names().stream()
                .map(name -> Stream.concat(group.stream(), Stream.of(name)).collect(Collectors.joining(" ")))
                .collect(Collectors.joining("\t"));
    }

    private static List<String> entryLines(List<String> commandPath, CommandTreeNode branch) {
        var context = CommandContext.ofProcess();
        var command = branch.instantiate(context);
        var parts = command.flatMap(
                _ -> parts(context, Manual.commandLine(context, commandPath).getCommandSpec()));
        if (parts.isEmpty()) {
            return List.of(NEEDS_PICOCLI + "\t-\t-");
        }
        var lines = new ArrayList<>(parts.get());
        var type = command.orElseThrow().getClass();
        if (Arrays.stream(type.getDeclaredConstructors())
                .anyMatch(constructor ->
                        List.of(constructor.getParameterTypes()).equals(List.of(CommandContext.class)))) {
            lines.addFirst(TYPE + "\t-\t" + type.getName());
        }
        return List.copyOf(lines);
    }

    /** Returns the index lines for the command's options and parameters, or empty if the command needs picocli. */
    private static Optional<List<String>> parts(CommandContext context, CommandSpec command) {
        var object = command.userObject();
        boolean hasDefaultOrRequired = command.args().stream()
                .anyMatch(part -> part.defaultValue() != null || (part.isOption() && part.required()));
        if (object instanceof SpecCustomizer
                || hasDefaultOrRequired
                || !fields(object.getClass()).stream().allMatch(CommandIndexWriter::isSupported)) {
            return Optional.empty();
        }
        var parts = new ArrayList<String>();
        for (var option : command.options()) {
            var kind = kind(option);
            if (kind.isPresent() && !option.usageHelp()) {
                parts.add(kind.get() + "\t" + String.join(" ", option.names()) + "\t"
                        + memberPath(context, object, option));
            }
        }
        for (var argument : command.positionalParameters()) {
            boolean list = argument.type() == List.class;
            // FastParser knows when a project may supply the argument.
            int minArity =
                    object instanceof ProjectCommand ? 1 : argument.arity().min();
            boolean single = argument.type() == String.class && argument.arity().max() == 1;
            if (!single && !list) {
                return Optional.empty();
            }
            var kind =
                    minArity == 0 ? (single ? OPTIONAL_ARGUMENT : ARGUMENTS) : (single ? ARGUMENT : REQUIRED_ARGUMENTS);
            parts.add(kind + "\t-\t" + memberPath(context, object, argument));
        }
        return Optional.of(parts);
    }

    /** Returns the option's kind, or empty if its value has to be converted. */
    private static Optional<String> kind(ArgSpec option) {
        if (option.type() == boolean.class || option.type() == Boolean.class) {
            return Optional.of(FLAG);
        }
        if (option.type() == String.class) {
            return Optional.of(TEXT);
        }
        boolean stringList = option.type() == List.class && option.auxiliaryTypes()[0] == String.class;
        return stringList && option.splitRegex().isEmpty() ? Optional.of(LIST) : Optional.empty();
    }

    private static String memberPath(CommandContext context, Object command, ArgSpec part) {
        if (part.userObject() instanceof Method method) {
            return method.getName() + METHOD;
        }
        var field = (Field) part.userObject();
        return path(command, field)
                .or(() -> path(context.globals(), field).map(path -> GLOBALS + "." + path))
                .orElseThrow(() -> new IllegalStateException("no command or mixin declares the field " + field));
    }

    /** Returns the dotted path to the field, through mixins. */
    private static Optional<String> path(Object owner, Field target) {
        for (var field : fields(owner.getClass())) {
            if (field.equals(target)) {
                return Optional.of(name(owner, field));
            }
            if (field.isAnnotationPresent(Mixin.class)) {
                var found = path(FastParser.value(owner, field), target);
                if (found.isPresent()) {
                    return found.map(path -> name(owner, field) + "." + path);
                }
            }
        }
        return Optional.empty();
    }

    /**
     * Prefers an accessor with the field's name, because reading a field reflectively makes the JDK generate a class.
     */
    private static String name(Object owner, Field field) {
        boolean hasAccessor = Arrays.stream(owner.getClass().getDeclaredMethods())
                .anyMatch(method -> method.getName().equals(field.getName())
                        && method.getParameterCount() == 0
                        && method.getReturnType() == field.getType()
                        && !field.getType().isPrimitive()
                        && field.getType() != String.class);
        return hasAccessor ? field.getName() + METHOD : field.getName();
    }

    private static List<Field> fields(Class<?> type) {
        return Arrays.stream(type.getDeclaredFields())
                .filter(field -> !Modifier.isStatic(field.getModifiers()))
                .toList();
    }

    /** Whether {@link FastParser} supports all picocli annotations on the field. */
    private static boolean isSupported(Field field) {
        return Arrays.stream(field.getAnnotations())
                .filter(annotation -> annotation.annotationType().getName().startsWith("picocli."))
                .allMatch(annotation -> annotation instanceof Option
                        || annotation instanceof Parameters
                        || annotation instanceof Mixin);
    }
}
