package io.stackctl.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaClass.Predicates;
import com.tngtech.archunit.core.domain.JavaModifier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that class names are descriptive. A class that needs a generic suffix should be split. */
@Tag("slow")
class NamingTest {
    private static final String GENERATED = "io.stackctl.wire.proto..";

    @Test
    void noClassNameHasAMeaninglessSuffix() {
        noClasses()
                .that()
                .resideOutsideOfPackage(GENERATED)
                .should()
                .haveNameMatching(".*(Manager|Helper|Utils?|Impl|Processor|Info|Data|Base|Abstract)")
                .because("a class name must describe the class")
                .check(Modules.CLASSES);
    }

    @Test
    void handlersAreCallbacksOfNettyOrGrpc() {
        classes()
                .that()
                .resideOutsideOfPackage(GENERATED)
                .and()
                .haveSimpleNameEndingWith("Handler")
                .should()
                .beAssignableTo(Predicates.resideInAnyPackage("io.netty..", "io.grpc.."))
                .allowEmptyShould(true)
                .check(Modules.CLASSES);
    }

    @Test
    void nothingIsInheritedButFromLibraries() {
        noClasses()
                .that()
                .resideOutsideOfPackage(GENERATED)
                .and()
                .areNotEnums()
                .should()
                .haveModifier(JavaModifier.ABSTRACT)
                .andShould()
                .notBeInterfaces()
                .because("behavior is shared by composition")
                .check(Modules.CLASSES);
    }
}
