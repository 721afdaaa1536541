package io.stackctl.cli;

import io.stackctl.cli.CommandIndexEntry.Part;
import io.stackctl.cli.framework.AliasAware;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.ProjectCommand;
import io.stackctl.cli.framework.TakesContainerCommand;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;

/**
 * A fast parser for command lines that contain only known options, no combined short flags such as {@code -it}, and a
 * valid number of arguments. All other lines, including invalid ones, fall back to picocli, which gives the same result
 * for a simple line but is slower.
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
    static Optional<Callable<?>> command(CommandContext context, Path indexFile, String... arguments)
            throws CommandException, NoProjectException {
        int start = 0;
        while (start + 1 < arguments.length && CommandTree.OPTIONS_WITH_VALUE.contains(arguments[start])) {
            start += 2;
        }
        var line = Arrays.copyOfRange(arguments, start, arguments.length);
        var entry = CommandIndexEntry.of(indexFile, line);
        if (entry.isEmpty()) {
            return Optional.empty();
        }
        // Global options mean the same before and after the command's name.
        var rest = new ArrayList<>(List.of(arguments));
        rest.subList(start, start + entry.get().nameArgumentCount()).clear();
        var type = entry.get().type();
        Optional<Callable<?>> command = type.isPresent()
                ? Optional.of(instantiate(type.get(), context))
                : CommandTree.findCommand(line).flatMap(branch -> branch.instantiate(context));
        if (command.orElse(null) instanceof AliasAware aware) {
            aware.invokedAs(line[entry.get().nameArgumentCount() - 1]);
        }
        boolean isTopLevel = entry.get().nameArgumentCount() == 1;
        return command.isPresent()
                        && new FastParser(command.get(), context, entry.get().parts()).parse(rest, isTopLevel)
                ? command
                : Optional.empty();
    }

    private static Callable<?> instantiate(String type, CommandContext context) {
        try {
            var constructor = Class.forName(type).getDeclaredConstructor(CommandContext.class);
            constructor.setAccessible(true);
            return (Callable<?>) constructor.newInstance(context);
        } catch (ReflectiveOperationException staleIndex) {
            throw new IllegalStateException("the command index belongs to a different build of stackctl", staleIndex);
        }
    }

    /** Assigns all values, or changes nothing and returns false. */
    private boolean parse(List<String> line, boolean isTopLevel) throws CommandException, NoProjectException {
        List<Binding> bindings = new ArrayList<>();
        List<String> arguments = new ArrayList<>();
        for (int index = 0; index < line.size(); index++) {
            var argument = line.get(index);
            if (argument.equals("--")) {
                return false;
            }
            if (!argument.startsWith("-") || (command instanceof TakesContainerCommand && !arguments.isEmpty())) {
                arguments.add(argument);
                continue;
            }
            int equals = argument.startsWith("--") ? argument.indexOf('=') : -1;
            var option = option(equals < 0 ? argument : argument.substring(0, equals));
            if (option.isEmpty()) {
                return false;
            }
            if (option.get().kind().equals(CommandIndexWriter.FLAG)) {
                // Leave boolean flags with an explicit value to picocli.
                if (equals >= 0 || (index + 1 < line.size() && isBooleanLiteral(line.get(index + 1)))) {
                    return false;
                }
                bindings.add(new Binding(option.get(), ""));
            } else if (equals >= 0) {
                bindings.add(new Binding(option.get(), argument.substring(equals + 1)));
            } else if (index + 1 < line.size()) {
                index++;
                bindings.add(new Binding(option.get(), line.get(index)));
            } else {
                return false;
            }
        }
        if (arguments.isEmpty() && isTopLevel && command instanceof ProjectCommand inProject) {
            bindings.forEach(this::assign);
            if (!inProject.defaultToProjectStack()) {
                throw new NoProjectException();
            }
            return true;
        }
        if (!bindPositionals(arguments, bindings)) {
            return false;
        }
        bindings.forEach(this::assign);
        return true;
    }

    /** An option or parameter with its value from the command line. */
    private record Binding(Part part, String value) {}

    private static boolean isBooleanLiteral(String argument) {
        return argument.equalsIgnoreCase("true") || argument.equalsIgnoreCase("false");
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
    private boolean bindPositionals(List<String> arguments, List<Binding> bindings) {
        int consumed = 0;
        for (var part : parts) {
            switch (part.kind()) {
                case CommandIndexWriter.ARGUMENT, CommandIndexWriter.OPTIONAL_ARGUMENT -> {
                    if (consumed < arguments.size()) {
                        bindings.add(new Binding(part, arguments.get(consumed)));
                        consumed++;
                    } else if (part.kind().equals(CommandIndexWriter.ARGUMENT)) {
                        return false;
                    }
                }
                case CommandIndexWriter.ARGUMENTS, CommandIndexWriter.REQUIRED_ARGUMENTS -> {
                    if (consumed == arguments.size() && part.kind().equals(CommandIndexWriter.REQUIRED_ARGUMENTS)) {
                        return false;
                    }
                    arguments
                            .subList(consumed, arguments.size())
                            .forEach(value -> bindings.add(new Binding(part, value)));
                    consumed = arguments.size();
                }
                default -> {
                    // An option.
                }
            }
        }
        return consumed == arguments.size();
    }

    private void assign(Binding binding) {
        if (binding.part().isOption()) {
            boolean flag = binding.part().kind().equals(CommandIndexWriter.FLAG);
            context.globals().onOption(binding.part().names(), flag ? "true" : binding.value());
        }
        var names = binding.part().path().split("\\.", -1);
        boolean global = names[0].equals(CommandIndexWriter.GLOBALS);
        Object owner = global ? context.globals() : command;
        for (int index = global ? 1 : 0; index < names.length - 1; index++) {
            owner = isMethod(names[index]) ? call(owner, names[index]) : value(owner, field(owner, names[index]));
        }
        var last = names[names.length - 1];
        if (isMethod(last)) {
            setValue(owner, last, binding);
        } else {
            set(owner, field(owner, last), binding);
        }
    }

    private static boolean isMethod(String name) {
        return name.endsWith(CommandIndexWriter.METHOD);
    }

    @SuppressWarnings("unchecked") // List parts are always lists of strings.
    private static void setValue(Object owner, String method, Binding binding) {
        if (binding.part().isList()) {
            ((List<String>) call(owner, method)).add(binding.value());
        } else {
            call(owner, method, binding.value());
        }
    }

    @SuppressWarnings("unchecked") // List parts are always lists of strings.
    private static void set(Object owner, Field field, Binding binding) {
        try {
            if (binding.part().isList()) {
                var values = (List<String>) field.get(owner);
                if (!Modifier.isFinal(field.getModifiers())) {
                    values = new ArrayList<>(values);
                    field.set(owner, values);
                }
                values.add(binding.value());
            } else if (binding.part().kind().equals(CommandIndexWriter.FLAG)) {
                field.set(owner, true);
            } else {
                field.set(owner, binding.value());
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
        } catch (ReflectiveOperationException staleIndex) {
            throw new IllegalStateException("the command index belongs to a different build of stackctl", staleIndex);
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
        } catch (NoSuchFieldException staleIndex) {
            throw new IllegalStateException("the command index belongs to a different build of stackctl", staleIndex);
        }
    }
}
