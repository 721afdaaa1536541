package io.stackctl.architecture;

import java.io.IOException;
import java.lang.module.ModuleDescriptor;
import java.lang.reflect.Executable;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists a module's public API, one member per line: {@code CLASS NAME(PARAMETERS) RESULT}. */
final class PublicMembers {
    private final SortedSet<String> lines = new TreeSet<>();

    private PublicMembers() {}

    /** {@code classes} are directories of compiled classes that are also on the class path. */
    static SortedSet<String> of(Path... classes) throws IOException {
        var members = new PublicMembers();
        for (var directory : classes) {
            Predicate<String> isExported = exportedPackages(directory);
            try (var files = Files.walk(directory)) {
                files.map(file -> directory.relativize(file).toString())
                        .filter(file -> file.endsWith(".class") && !file.contains("-info"))
                        .map(file -> file.substring(0, file.length() - ".class".length())
                                .replace('/', '.'))
                        .filter(name -> isExported.test(name.substring(0, name.lastIndexOf('.'))))
                        .forEach(members::add);
            }
        }
        return members.lines;
    }

    /** Without a module descriptor, every package is API. */
    private static Predicate<String> exportedPackages(Path classes) throws IOException {
        var descriptor = classes.resolve("module-info.class");
        if (!Files.exists(descriptor)) {
            return _ -> true;
        }
        try (var in = Files.newInputStream(descriptor)) {
            Set<String> exported = ModuleDescriptor.read(in).exports().stream()
                    .map(ModuleDescriptor.Exports::source)
                    .collect(Collectors.toSet());
            return exported::contains;
        }
    }

    private void add(String name) {
        try {
            var type = Class.forName(name, false, PublicMembers.class.getClassLoader());
            if (!isOpen(type)) {
                return;
            }
            if (type.isRecord()) {
                lines.add(components(type));
            }
            Stream.of(type.getConstructors()).forEach(made -> lines.add(line(type, "new", made, "")));
            Stream.of(type.getMethods())
                    .filter(method -> !method.isSynthetic() && method.getDeclaringClass() != Object.class)
                    .forEach(method -> lines.add(line(
                            type,
                            method.getName(),
                            method,
                            method.getReturnType().getName())));
            Stream.of(type.getFields())
                    .forEach(field -> lines.add(type.getName() + " " + field.getName() + " "
                            + field.getType().getName()));
        } catch (ClassNotFoundException e) {
            throw new IllegalArgumentException(e);
        }
    }

    /** Returns whether the class and all its enclosing classes are public. */
    private static boolean isOpen(Class<?> type) {
        for (Class<?> each = type; each != null; each = each.getEnclosingClass()) {
            if (!Modifier.isPublic(each.getModifiers())) {
                return false;
            }
        }
        return true;
    }

    /** A record pattern lists every component in order, so any change to this line breaks callers' source code. */
    private static String components(Class<?> record) {
        return Stream.of(record.getRecordComponents())
                .map(component -> component.getGenericType().getTypeName() + " " + component.getName())
                .collect(Collectors.joining(",", record.getName() + " record(", ")"));
    }

    private static String line(Class<?> type, String name, Executable member, String result) {
        var parameters =
                Stream.of(member.getParameterTypes()).map(Class::getName).collect(Collectors.joining(","));
        return (type.getName() + " " + name + "(" + parameters + ") " + result).strip();
    }

    /** Prints the public members of the classes in the given directories. */
    public static void main(String[] arguments) throws IOException {
        of(Stream.of(arguments).map(Path::of).toArray(Path[]::new)).forEach(System.out::println);
    }
}
