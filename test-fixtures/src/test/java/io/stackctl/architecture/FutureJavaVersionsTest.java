package io.stackctl.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Checks for constructs that Java 25 accepts, but that later versions warn about and will eventually reject. */
@Tag("slow")
class FutureJavaVersionsTest {
    @Test
    void whatIsFilledByReflectionIsNotFinal() {
        fields().that()
                .areAnnotatedWith(Option.class)
                .or()
                .areAnnotatedWith(Parameters.class)
                .should()
                .notBeFinal()
                .because("Java 26 warns on each command when picocli sets a final field")
                .check(Modules.CLASSES);
    }
}
