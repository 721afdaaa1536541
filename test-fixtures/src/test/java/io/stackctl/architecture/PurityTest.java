package io.stackctl.architecture;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.type;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.AccessTarget;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import java.io.File;
import java.time.Clock;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Timer;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that the core is deterministic: no clock, randomness, threads, files or unspecified iteration order. */
@Tag("slow")
class PurityTest {
    /** Nondeterministic methods, as owner and name. */
    private static final List<String> IMPURE = List.of(
            "java.time.Instant.now",
            "java.time.LocalDateTime.now",
            "java.time.ZonedDateTime.now",
            "java.lang.System.currentTimeMillis",
            "java.lang.System.nanoTime",
            "java.lang.System.getenv",
            "java.lang.System.getProperty",
            "java.lang.Math.random",
            "java.lang.Object.wait");

    private static final List<String> UNORDERED = List.of(
            "java.util.Set.of",
            "java.util.Set.copyOf",
            "java.util.Map.of",
            "java.util.Map.ofEntries",
            "java.util.Map.copyOf",
            "java.util.stream.Collectors.toSet",
            "java.util.stream.Collectors.toUnmodifiableSet",
            "java.util.stream.Collectors.toMap",
            "java.util.stream.Collectors.toUnmodifiableMap",
            "java.util.stream.Collectors.groupingBy",
            "java.util.Collection.parallelStream",
            "java.util.stream.BaseStream.parallel",
            "java.util.stream.Stream.parallel");

    @Test
    void theReconcilerTouchesNothingOutsideItself() {
        noClasses()
                .that()
                .resideInAnyPackage(Modules.RECONCILER)
                .should()
                .dependOnClassesThat(resideInAnyPackage(
                                "java.net..",
                                "java.nio..",
                                "java.util.concurrent..",
                                "java.util.logging..",
                                "org.slf4j..",
                                "com.google.protobuf..",
                                "io.grpc..")
                        .or(type(Clock.class))
                        .or(type(Thread.class))
                        .or(type(Timer.class))
                        .or(type(Random.class))
                        .or(type(UUID.class))
                        .or(inputAndOutput()))
                .because("a tick must be repeatable: the same state and the same observations give the same changes")
                .check(Modules.CLASSES);
    }

    @Test
    void theReconcilerUsesNeitherClockNorRandomness() {
        noClasses()
                .that()
                .resideInAnyPackage(Modules.RECONCILER)
                .should()
                .accessTargetWhere(oneOf(IMPURE))
                .because("times and IDs are arguments: the proposer generates them, and the changes carry them")
                .check(Modules.CLASSES);
    }

    @Test
    void theReconcilerHasNoCollectionWhoseOrderDiffersFromRunToRun() {
        noClasses()
                .that()
                .resideInAnyPackage(Modules.RECONCILER)
                .should()
                .dependOnClassesThat(type(HashMap.class).or(type(HashSet.class)))
                .orShould()
                .accessTargetWhere(oneOf(UNORDERED))
                .because("replicas must reach the same state; use lists, sorted maps or io.stackctl.spec.Immutable")
                .check(Modules.CLASSES);
    }

    @Test
    void theComposeModelReadsThroughItsPortOnly() {
        noClasses()
                .that()
                .resideInAnyPackage(Modules.COMPOSE_MODEL)
                .should()
                .dependOnClassesThat(resideInAnyPackage(
                                "java.nio.file..",
                                "java.net..",
                                "java.util.logging..",
                                "org.slf4j..",
                                "com.google.protobuf..",
                                "picocli..")
                        .or(type(Clock.class))
                        .or(type(Thread.class))
                        .or(type(File.class)))
                .orShould()
                .accessTargetWhere(oneOf(IMPURE))
                .because("the caller supplies the files and the environment")
                .check(Modules.CLASSES);
    }

    /** Excludes the marker interface {@code Serializable}, which performs no I/O. */
    private static DescribedPredicate<JavaClass> inputAndOutput() {
        return DescribedPredicate.describe(
                "input and output",
                type -> type.getPackageName().equals("java.io")
                        && !type.getSimpleName().equals("Serializable"));
    }

    private static DescribedPredicate<JavaAccess<?>> oneOf(List<String> banned) {
        return DescribedPredicate.describe("one of " + banned, access -> banned.contains(name(access.getTarget())));
    }

    private static String name(AccessTarget target) {
        return target.getOwner().getFullName() + "." + target.getName();
    }
}
