package io.stackctl.cli;

import io.stackctl.cli.CommandIndexEntry.Part;
import io.stackctl.cli.framework.CommandContext;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;

/**
 * A fast parser for command lines that contain only known, unclustered options and a valid number of arguments. All
 * other lines, including invalid ones, fall back to picocli, which gives the same result for a simple line but is
 * slower.
 */
final class FastParser {
    /** The system property that names the file written by {@link CommandIndexWriter} for this build. */
    static final String PROPERTY = "stackctl.forms";

    private final Object command;
    private final CommandContext context;
    private final List<Part> parts;

    private FastParser(Object command, CommandContext context, List<Part> parts) {
        this.command = command;
        this.context = context;
        this.parts = parts;
    }

    /** Returns the command with its options and arguments set; empty if picocli must parse the line. */
    static Optional<Callable<?>> command(CommandContext context, Path forms, String... line) {
        var form = CommandIndexEntry.of(forms, line);
        if (form.isEmpty()) {
            return Optional.empty();
        }
        var rest = List.of(line).subList(form.get().count(), line.length);
        var type = form.get().type();
        Optional<Callable<?>> command = type.isPresent()
                ? Optional.of(instantiate(type.get(), context))
                : CommandTree.named(line).flatMap(branch -> branch.instantiate(context));
        return command.filter(
                instance -> new FastParser(instance, context, form.get().parts()).read(rest));
    }

    private static Callable<?> instantiate(String type, CommandContext context) {
        try {
            var constructor = Class.forName(type).getDeclaredConstructor(CommandContext.class);
            constructor.setAccessible(true);
            return (Callable<?>) constructor.newInstance(context);
        } catch (ReflectiveOperationException otherProgram) {
            throw new IllegalStateException("the command index belongs to a different build of stackctl", otherProgram);
        }
    }

    /** Assigns all values, or changes nothing and returns false. */
    private boolean read(List<String> line) {
        List<Given> given = new ArrayList<>();
        List<String> arguments = new ArrayList<>();
        for (int at = 0; at < line.size(); at++) {
            var word = line.get(at);
            if (!word.startsWith("-")) {
                arguments.add(word);
                continue;
            }
            int equals = word.startsWith("--") ? word.indexOf('=') : -1;
            var option = option(equals < 0 ? word : word.substring(0, equals));
            if (option.isEmpty()) {
                return false;
            }
            if (option.get().kind().equals(CommandIndexWriter.FLAG)) {
                // Leave boolean flags with an explicit value to picocli.
                if (equals >= 0 || (at + 1 < line.size() && isValue(line.get(at + 1)))) {
                    return false;
                }
                given.add(new Given(option.get(), ""));
            } else if (equals >= 0) {
                given.add(new Given(option.get(), word.substring(equals + 1)));
            } else if (at + 1 < line.size()) {
                at++;
                given.add(new Given(option.get(), line.get(at)));
            } else {
                return false;
            }
        }
        if (!take(arguments, given)) {
            return false;
        }
        given.forEach(this::put);
        return true;
    }

    /** An option or parameter with its value from the command line. */
    private record Given(Part part, String value) {}

    private static boolean isValue(String word) {
        return word.equalsIgnoreCase("true") || word.equalsIgnoreCase("false");
    }

    private Optional<Part> option(String name) {
        for (var part : parts) {
            if (part.isOption() && part.names().contains(name)) {
                return Optional.of(part);
            }
        }
        return Optional.empty();
    }

    /** Returns false if there are too many or too few arguments. */
    private boolean take(List<String> arguments, List<Given> given) {
        int taken = 0;
        for (var part : parts) {
            switch (part.kind()) {
                case CommandIndexWriter.ARGUMENT -> {
                    if (taken == arguments.size()) {
                        return false;
                    }
                    given.add(new Given(part, arguments.get(taken)));
                    taken++;
                }
                case CommandIndexWriter.ARGUMENTS, CommandIndexWriter.SOME_ARGUMENTS -> {
                    if (taken == arguments.size() && part.kind().equals(CommandIndexWriter.SOME_ARGUMENTS)) {
                        return false;
                    }
                    arguments.subList(taken, arguments.size()).forEach(value -> given.add(new Given(part, value)));
                    taken = arguments.size();
                }
                default -> {
                    // An option.
                }
            }
        }
        return taken == arguments.size();
    }

    private void put(Given given) {
        var names = given.part().path().split("\\.", -1);
        boolean global = names[0].equals(CommandIndexWriter.GLOBALS);
        Object owner = global ? context.globals() : command;
        for (int at = global ? 1 : 0; at < names.length - 1; at++) {
            owner = isMethod(names[at]) ? call(owner, names[at]) : value(owner, field(owner, names[at]));
        }
        var last = names[names.length - 1];
        if (isMethod(last)) {
            setValue(owner, last, given);
        } else {
            set(owner, field(owner, last), given);
        }
    }

    private static boolean isMethod(String name) {
        return name.endsWith(CommandIndexWriter.METHOD);
    }

    @SuppressWarnings("unchecked") // List parts are always lists of strings.
    private static void setValue(Object owner, String method, Given given) {
        if (given.part().isList()) {
            ((List<String>) call(owner, method)).add(given.value());
        } else {
            call(owner, method, given.value());
        }
    }

    @SuppressWarnings("unchecked") // List parts are always lists of strings.
    private static void set(Object owner, Field field, Given given) {
        try {
            if (given.part().isList()) {
                var values = (List<String>) field.get(owner);
                if (!Modifier.isFinal(field.getModifiers())) {
                    values = new ArrayList<>(values);
                    field.set(owner, values);
                }
                values.add(given.value());
            } else if (given.part().kind().equals(CommandIndexWriter.FLAG)) {
                field.setBoolean(owner, true);
            } else {
                field.set(owner, given.value());
            }
        } catch (IllegalAccessException impossible) {
            throw new IllegalStateException("the field " + field + " cannot be set", impossible);
        }
    }

    private static Object call(Object owner, String name, String... values) {
        try {
            var method = owner.getClass()
                    .getDeclaredMethod(
                            name.substring(0, name.length() - CommandIndexWriter.METHOD.length()),
                            values.length == 0 ? new Class<?>[0] : new Class<?>[] {String.class});
            method.setAccessible(true);
            return method.invoke(owner, (Object[]) values);
        } catch (ReflectiveOperationException otherProgram) {
            throw new IllegalStateException("the command index belongs to a different build of stackctl", otherProgram);
        }
    }

    static Object value(Object owner, Field field) {
        try {
            field.setAccessible(true);
            return field.get(owner);
        } catch (IllegalAccessException impossible) {
            throw new IllegalStateException("the field " + field + " cannot be read", impossible);
        }
    }

    private static Field field(Object owner, String name) {
        try {
            var field = owner.getClass().getDeclaredField(name);
            field.setAccessible(true);
            return field;
        } catch (NoSuchFieldException otherProgram) {
            throw new IllegalStateException("the command index belongs to a different build of stackctl", otherProgram);
        }
    }
}
