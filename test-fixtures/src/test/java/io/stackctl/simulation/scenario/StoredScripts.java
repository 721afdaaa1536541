package io.stackctl.simulation.scenario;

import io.stackctl.simulation.operator.OperatorCommand;
import io.stackctl.simulation.operator.StackFile;
import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads the commands that {@link OperatorTest} prints, so that a regression test does not depend on the generator. */
final class StoredScripts {
    private static final Pattern FILE = Pattern.compile("(\\w+) \\{(.*)}(?: password=(\\d+))?( internal)?");

    private StoredScripts() {}

    static List<OperatorCommand> read(String name) throws IOException {
        try (var in = Objects.requireNonNull(
                StoredScripts.class.getResourceAsStream("/operator-scripts/" + name + ".txt"), name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .map(String::strip)
                    .map(StoredScripts::parse)
                    .toList();
        }
    }

    static OperatorCommand parse(String line) {
        try {
            String name = line.substring(0, line.indexOf('['));
            return (OperatorCommand) record(Class.forName(OperatorCommand.class.getName() + "$" + name), line);
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException("not a command: " + line, e);
        }
    }

    private static Object record(Class<?> type, String text) throws ReflectiveOperationException {
        List<RecordComponent> components = List.of(type.getRecordComponents());
        String pattern = components.stream()
                .map(component -> component.getName() + "=(.*)")
                .collect(Collectors.joining(", ", "\\w+\\[", "]"));
        Matcher values = match(Pattern.compile(pattern), text);
        var arguments = new ArrayList<Object>();
        for (RecordComponent component : components) {
            arguments.add(value(component.getGenericType(), values.group(arguments.size() + 1)));
        }
        return type.getDeclaredConstructor(
                        components.stream().map(RecordComponent::getType).toArray(Class<?>[]::new))
                .newInstance(arguments.toArray());
    }

    private static Object value(Type type, String text) throws ReflectiveOperationException {
        if (type instanceof ParameterizedType generic) {
            var elements = new ArrayList<Object>();
            for (String element : split(text.replaceAll("^Optional\\.empty|^\\w*\\[|]$", ""))) {
                elements.add(value(generic.getActualTypeArguments()[0], element));
            }
            return generic.getRawType().equals(Optional.class)
                    ? elements.stream().findFirst()
                    : elements;
        }
        Class<?> plain = (Class<?>) type;
        return switch (plain.getSimpleName()) {
            case "String" -> text;
            case "int" -> Integer.valueOf(text);
            case "boolean" -> Boolean.valueOf(text);
            case "StackFile" -> file(text);
            default -> plain.isEnum() ? plain.getField(text).get(plain) : record(plain, text);
        };
    }

    private static StackFile file(String text) {
        Matcher parts = match(FILE, text);
        String[] services = split(parts.group(2)).stream()
                .map(service -> service.replaceFirst("=", " ")
                        .replaceFirst(" x(\\d+)", " replicas=$1")
                        .replace("failure_action=rollback", "rolls-back"))
                .toArray(String[]::new);
        int password = Integer.parseInt(Objects.requireNonNullElse(parts.group(3), "0"));
        return new StackFile(
                parts.group(1),
                ReleaseSteps.file(parts.group(1), services).services(),
                password,
                parts.group(4) != null);
    }

    private static List<String> split(String text) {
        return text.isEmpty() ? List.of() : List.of(text.split(", ", -1));
    }

    private static Matcher match(Pattern pattern, String text) {
        Matcher matcher = pattern.matcher(text);
        if (!matcher.matches()) {
            throw new IllegalArgumentException(text + " does not match " + pattern);
        }
        return matcher;
    }
}
