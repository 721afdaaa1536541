package io.stackctl.policy;

import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Copies records with one component replaced, so that examples keep compiling when a record grows. */
final class Records {
    /** The JVM looks up every accessor again on each call, which is slow. */
    private static final Map<Class<?>, RecordComponent[]> COMPONENTS = new ConcurrentHashMap<>();

    private Records() {}

    /** {@code path} names nested components, as in {@code container.privileges.privileged}. */
    @SuppressWarnings("unchecked")
    static <R> R with(R original, String path, Object value) {
        var parts = path.split("\\.", 2);
        var components = COMPONENTS.computeIfAbsent(original.getClass(), Class::getRecordComponents);
        if (Arrays.stream(components).noneMatch(component -> component.getName().equals(parts[0]))) {
            throw new IllegalArgumentException(original.getClass() + " has no component " + parts[0]);
        }
        try {
            var arguments = new Object[components.length];
            for (int index = 0; index < components.length; index++) {
                var old = components[index].getAccessor().invoke(original);
                boolean named = components[index].getName().equals(parts[0]);
                arguments[index] = !named ? old : parts.length == 1 ? value : with(old, parts[1], value);
            }
            var types = Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
            return (R) original.getClass().getDeclaredConstructor(types).newInstance(arguments);
        } catch (ReflectiveOperationException failure) {
            throw new IllegalArgumentException("cannot set " + path, failure);
        }
    }
}
