package io.stackctl.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaConstructorCall;
import com.tngtech.archunit.core.domain.JavaField;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

/**
 * A record keeps its released constructors, so a {@code Copy} class that lacks a new component still compiles, and would
 * reset that component in every copy.
 */
class RecordCopiesTest {
    @Test
    void everyCopyClassCarriesEveryComponentOfItsRecord() {
        var copies = Modules.CLASSES.stream()
                .filter(type -> type.getSimpleName().equals("Copy") && type.isInnerClass())
                .toList();
        assertThat(copies).isNotEmpty().allSatisfy(RecordCopiesTest::check);
    }

    private static void check(JavaClass copy) {
        var record = copy.getEnclosingClass().orElseThrow();
        var components = Arrays.stream(record.reflect().getRecordComponents())
                .map(RecordComponent::getName)
                .toList();
        assertThat(copy.getFields().stream().map(JavaField::getName))
                .as("fields of %s", copy.getName())
                .containsAll(components);
        assertThat(copy.getMethod("build").getConstructorCallsFromSelf().stream()
                        .map(JavaConstructorCall::getTarget))
                .as("constructor that %s.build calls", copy.getName())
                .singleElement()
                .satisfies(called -> assertThat(called.getRawParameterTypes()).hasSameSizeAs(components));
    }
}
