package io.stackctl.simulation.operator;

import io.stackctl.node.control.loop.Request;
import io.stackctl.plan.Consent;
import io.stackctl.plan.DeployOptions;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.stream.Stream;

/** Reaches the client's request through the records in which a manager wraps it. */
final class NestedRequests {
    private NestedRequests() {}

    static Request<?> innermost(Request<?> request) {
        return Stream.of(components(request))
                .filter(component -> component.getType() == Request.class)
                .findFirst()
                .<Request<?>>map(component -> innermost((Request<?>) read(request, component)))
                .orElse(request);
    }

    /** Returns the request as it would be with {@code --accept} for each token. */
    @SuppressWarnings("unchecked")
    static <T> Request<T> accepting(Request<T> request, List<String> tokens) {
        return (Request<T>) copy(request, tokens);
    }

    private static Object copy(Object value, List<String> tokens) {
        RecordComponent[] components = components(value);
        Object[] arguments = Stream.of(components)
                .map(component -> switch (read(value, component)) {
                    case Consent consent -> new Consent(tokens, consent.author());
                    case Request<?> inner -> copy(inner, tokens);
                    case DeployOptions options -> copy(options, tokens);
                    case Object other -> component.getName().equals("accepted") ? tokens : other;
                })
                .toArray();
        try {
            var constructor = value.getClass()
                    .getDeclaredConstructor(
                            Stream.of(components).map(RecordComponent::getType).toArray(Class<?>[]::new));
            constructor.setAccessible(true);
            return constructor.newInstance(arguments);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("cannot copy " + value.getClass(), e);
        }
    }

    private static RecordComponent[] components(Object value) {
        return value instanceof Record ? value.getClass().getRecordComponents() : new RecordComponent[0];
    }

    private static Object read(Object value, RecordComponent component) {
        try {
            component.getAccessor().setAccessible(true);
            return component.getAccessor().invoke(value);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("cannot read " + component, e);
        }
    }
}
