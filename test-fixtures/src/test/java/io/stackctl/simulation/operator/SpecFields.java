package io.stackctl.simulation.operator;

import io.stackctl.spec.ServiceSpec;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Lists and sets the fields of a service spec by reflection. A path such as {@code container.mounts.Bind.source} names
 * record components, and the case of a sealed type. It passes through an optional value or the only element of a list.
 */
final class SpecFields {
    private SpecFields() {}

    /** Every path, except those of records that are always present, which are covered by their components. */
    static List<String> paths() {
        var paths = new ArrayList<String>();
        collect("", ServiceSpec.class, paths);
        return paths;
    }

    private static void collect(String prefix, Class<?> type, List<String> paths) {
        if (type.isInterface() && type.isSealed()) {
            for (Class<?> variant : type.getPermittedSubclasses()) {
                collect(prefix + variant.getSimpleName() + ".", variant, paths);
            }
        }
        if (!type.isRecord()) {
            return;
        }
        for (RecordComponent component : type.getRecordComponents()) {
            if (!component.getType().isRecord()) {
                paths.add(prefix + component.getName());
            }
            collect(prefix + component.getName() + ".", elementType(component), paths);
        }
    }

    private static Class<?> elementType(RecordComponent component) {
        return component.getGenericType() instanceof ParameterizedType generic
                ? (Class<?>) List.of(generic.getActualTypeArguments()).getLast()
                : component.getType();
    }

    /** A record on the path that the spec lacks starts as its {@link SpecValues#sample}. */
    static ServiceSpec with(ServiceSpec spec, String path, Object value) {
        try {
            return (ServiceSpec) set(ServiceSpec.class, spec, List.of(path.split("\\.", -1)), value);
        } catch (ReflectiveOperationException | IllegalArgumentException e) {
            throw new IllegalArgumentException("cannot set " + path + " to " + value, e);
        }
    }

    private static Object set(Class<?> type, Object current, List<String> path, Object value)
            throws ReflectiveOperationException {
        if (path.isEmpty()) {
            return value;
        }
        if (current instanceof List<?> list) {
            return List.of(set(type, list.isEmpty() ? new Object() : list.getFirst(), path, value));
        }
        if (current instanceof Optional<?> optional) {
            return Optional.of(set(type, optional.isEmpty() ? new Object() : optional.get(), path, value));
        }
        List<String> rest = path.subList(1, path.size());
        if (type.isSealed()) {
            return set(Class.forName(type.getName() + "$" + path.getFirst()), current, rest, value);
        }
        Object original = type.isInstance(current) ? current : SpecValues.sample(type);
        var types = new ArrayList<Class<?>>();
        var arguments = new ArrayList<Object>();
        for (RecordComponent component : type.getRecordComponents()) {
            Object old = component.getAccessor().invoke(original);
            types.add(component.getType());
            arguments.add(
                    component.getName().equals(path.getFirst()) ? set(elementType(component), old, rest, value) : old);
        }
        return type.getConstructor(types.toArray(Class<?>[]::new)).newInstance(arguments.toArray());
    }
}
