package io.stackctl.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleName;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaConstructorCall;
import com.tngtech.archunit.core.domain.JavaField;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * If a record has a shorter constructor, a builder that lacks a new component still compiles, and would reset that
 * component in every copy.
 */
@Tag("slow")
class RecordCopiesTest {
    private static final JavaClasses COPIES =
            Modules.CLASSES.that(resideInAnyPackage(Modules.RECORD_COPIES).and(not(simpleName("package-info"))));

    @Test
    void everyCopyClassCarriesEveryComponentOfItsRecord() {
        assertThat(COPIES).isNotEmpty().allSatisfy(RecordCopiesTest::check);
    }

    /** A builder can also start empty, with null components that NullAway does not see. */
    @Test
    void aCopyClassIsUsedOnlyByItsRecordAndNeverStartsEmpty() {
        assertThat(COPIES).allSatisfy(copy -> {
            assertThat(copy.getDirectDependenciesToSelf().stream().map(Dependency::getOriginClass))
                    .containsOnly(recordOf(copy));
            assertThat(copy.getMethod("builder").getAccessesToSelf()).isEmpty();
        });
    }

    private static JavaClass recordOf(JavaClass copy) {
        return copy.getMethod("build").getRawReturnType();
    }

    private static void check(JavaClass copy) {
        var record = recordOf(copy);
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
