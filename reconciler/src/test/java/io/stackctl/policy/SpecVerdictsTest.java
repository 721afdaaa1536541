package io.stackctl.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.spec.StackSpec;
import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Forces a decision on every field of a spec: may the {@code deploy} role set it freely? */
class SpecVerdictsTest {
    private static final String CHECKED = "checked";
    /** The field only holds records, whose fields have their own verdicts. */
    private static final String NESTED = "nested";

    private final SortedMap<String, String> verdicts = new TreeMap<>();

    SpecVerdictsTest() throws IOException {
        try (var in = Objects.requireNonNull(getClass().getResourceAsStream("/policy/verdicts.txt"))) {
            new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .map(line -> line.split(" +", 2))
                    .forEach(parts -> verdicts.put(parts[0], parts[1]));
        }
    }

    @Test
    void everyFieldHasAVerdict() {
        var fields = new TreeSet<String>();
        collect(StackSpec.class, fields);

        assertThat(verdicts.keySet())
                .as("the fields in policy/verdicts.txt")
                .containsExactlyInAnyOrderElementsOf(fields);
        assertThat(verdicts.values())
                .allMatch(verdict -> verdict.matches(CHECKED + "|" + NESTED + "|harmless: .+|covered: .+"));
    }

    @Test
    void everyCheckedFieldHasAnExampleThatIsRefused() {
        assertThat(PolicyExamples.all().stream()
                        .map(PolicyExamples.Example::field)
                        .distinct())
                .containsExactlyInAnyOrderElementsOf(verdicts.keySet().stream()
                        .filter(field -> CHECKED.equals(verdicts.get(field)))
                        .toList());
    }

    private static void collect(Type type, Set<String> fields) {
        if (type instanceof ParameterizedType generic) {
            collect(generic.getRawType(), fields);
            for (var argument : generic.getActualTypeArguments()) {
                collect(argument, fields);
            }
        } else if (type instanceof Class<?> record && record.isRecord()) {
            var name = record.getName()
                    .substring(record.getPackageName().length() + 1)
                    .replace('$', '.');
            for (var component : record.getRecordComponents()) {
                if (fields.add(name + "." + component.getName())) {
                    collect(component.getGenericType(), fields);
                }
            }
        } else if (type instanceof Class<?> sealed && sealed.isSealed()) {
            for (var alternative : sealed.getPermittedSubclasses()) {
                collect(alternative, fields);
            }
        }
    }
}
