package io.stackctl.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.spec.Constraint;
import io.stackctl.spec.ContentVersion;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.ServiceSpec;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import org.junit.jupiter.api.Test;

/**
 * Checks that changing any single component of a service spec shows in the diff, and that the diff reports task
 * replacement exactly when the spec requires it.
 */
class SpecFieldsCoverageTest {
    @Test
    void everyComponentOfAServiceShowsInTheDiff() throws ReflectiveOperationException {
        var base = (ServiceSpec) value(ServiceSpec.class, 0);
        var silent = new ArrayList<String>();
        for (var variant : variants(base, "")) {
            if (variant.path().equals(".name")) {
                continue; // Two specs of the same service always have the same name.
            }
            var other = (ServiceSpec) variant.value();
            var diff = SpecDiff.between(base, other);
            if (variant.path().startsWith(".submitted.")) {
                // How a client spelled the spec is not a change.
                assertThat(diff.fields().isEmpty() && other.keepsTasksOf(base))
                        .as(variant.path())
                        .isTrue();
                continue;
            }
            if (variant.path().endsWith("Unset")) {
                // Leaving swarm's default unset is no change by itself, but spelling it out is one in place.
                assertThat(diff.fields()).as(variant.path()).isEmpty();
                assertThat(SpecDiff.between(other, base).fields())
                        .as(variant.path())
                        .hasSize(1)
                        .noneMatch(FieldChange::replacesTasks);
                continue;
            }
            boolean replaces = diff.fields().stream().anyMatch(FieldChange::replacesTasks);
            // The diff can fall back to a general name, but every component must have a field of its own.
            boolean described =
                    !ServiceFields.of(base).all().equals(ServiceFields.of(other).all());
            // The diff follows the spec's verdict, which would hide a setting that the spec forgets to compare.
            boolean declared = !replacingFields(base).equals(replacingFields(other));
            if (!described
                    || (declared && !replaces)
                    || diff.fields().isEmpty()
                    || replaces == other.keepsTasksOf(base)) {
                silent.add(variant.path() + " " + diff);
            }
        }
        assertThat(silent).isEmpty();
    }

    private static List<Fields.Field> replacingFields(ServiceSpec spec) {
        return ServiceFields.of(spec).all().values().stream()
                .filter(Fields.Field::replacesTasks)
                .toList();
    }

    private record Variant(String path, Object value) {}

    /** Returns every variant of the value with exactly one leaf component changed. */
    private static List<Variant> variants(Object value, String path) throws ReflectiveOperationException {
        var variants = new ArrayList<Variant>();
        if (value instanceof List<?> list) {
            for (var inner : variants(list.getFirst(), path)) {
                variants.add(new Variant(inner.path(), List.of(inner.value())));
            }
        } else if (value instanceof Optional<?> optional) {
            for (var inner : variants(optional.orElseThrow(), path)) {
                variants.add(new Variant(inner.path(), Optional.of(inner.value())));
            }
        }
        if (!value.getClass().isRecord()
                || value instanceof Constraint
                || value instanceof ContentVersion
                || value instanceof Ipv4Address) {
            return variants;
        }
        var components = value.getClass().getRecordComponents();
        for (int i = 0; i < components.length; i++) {
            var at = path + "." + components[i].getName();
            var old = components[i].getAccessor().invoke(value);
            var below = variants(old, at);
            if (below.isEmpty() || !old.getClass().isRecord()) {
                below.add(new Variant(at, value(components[i].getGenericType(), 1)));
            }
            for (var variant : below) {
                variants.add(new Variant(variant.path(), with(value, components, i, variant.value())));
            }
        }
        return variants;
    }

    private static Object with(Object record, RecordComponent[] components, int index, Object replaced)
            throws ReflectiveOperationException {
        var types = new Class<?>[components.length];
        var values = new Object[components.length];
        for (int i = 0; i < components.length; i++) {
            types[i] = components[i].getType();
            values[i] = i == index ? replaced : components[i].getAccessor().invoke(record);
        }
        return record.getClass().getDeclaredConstructor(types).newInstance(values);
    }

    /** Returns a value of the type. Different values of {@code variant} give different results. */
    private static Object value(Type type, int variant) throws ReflectiveOperationException {
        if (type instanceof ParameterizedType generic) {
            return container(generic, variant);
        }
        var raw = (Class<?>) type;
        if (raw == String.class) {
            return "text" + variant;
        } else if (raw == int.class || raw == Integer.class) {
            return 1 + variant;
        } else if (raw == long.class || raw == Long.class) {
            return 1_000_000L + variant;
        } else if (raw == double.class) {
            return 0.5 + variant * 0.1;
        } else if (raw == boolean.class || raw == Boolean.class) {
            return variant == 1;
        } else if (raw == Duration.class) {
            return Duration.ofSeconds(30 + variant);
        } else if (raw == Constraint.class) {
            return new Constraint("node.id", Constraint.Operator.EQUAL, "n" + variant);
        } else if (raw == MountSpec.class) {
            return value(variant == 0 ? MountSpec.Volume.class : MountSpec.Bind.class, 0);
        } else if (raw.isEnum()) {
            return raw.getEnumConstants()[variant];
        } else if (raw.isInterface()) {
            return value(raw.getPermittedSubclasses()[0], variant);
        }
        return record(raw, variant);
    }

    private static Object container(ParameterizedType generic, int variant) throws ReflectiveOperationException {
        var arguments = generic.getActualTypeArguments();
        if (generic.getRawType() == List.class) {
            return List.of(value(arguments[0], variant));
        } else if (generic.getRawType() == Optional.class) {
            return Optional.of(value(arguments[0], variant));
        } else if (generic.getRawType() == SortedMap.class) {
            return Immutable.sorted(Map.of("key", value(arguments[1], variant)));
        } else if (generic.getRawType() == SortedSet.class) {
            return Immutable.sorted(List.of("key" + variant));
        }
        throw new IllegalStateException("no value for " + generic);
    }

    private static Object record(Class<?> type, int variant) throws ReflectiveOperationException {
        var components = type.getRecordComponents();
        var types = new Class<?>[components.length];
        var values = new Object[components.length];
        for (int i = 0; i < components.length; i++) {
            types[i] = components[i].getType();
            values[i] = value(components[i].getGenericType(), variant);
        }
        return type.getDeclaredConstructor(types).newInstance(values);
    }
}
