package io.stackctl.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.alwaysTrue;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.methods;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaPackage;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that dependencies point toward the specs and form no cycles. */
@Tag("slow")
class DirectionTest {
    private static final String DAEMON = "io.stackctl.node";

    /** The daemon's top-level packages, lowest layer first. A package may use only those in lower layers. */
    private static final List<List<String>> DAEMON_LAYERS = List.of(
            List.of("limits", "metrics"),
            List.of("io"),
            List.of("store", "trust"),
            List.of("docker", "probe", "socket"),
            List.of("dataplane"),
            List.of("agent", "control"),
            List.of("image", "volume"),
            List.of("backup"),
            List.of("wiring"),
            List.of("member"),
            List.of("engineapi", "supervision"));

    @Test
    void theReconcilerKnowsNoOtherModule() {
        forbid(Modules.RECONCILER, all(Modules.COMPOSE_MODEL, Modules.WIRE, Modules.CLUSTER_NODE, Modules.CLI));
    }

    @Test
    void theComposeModelKnowsTheSpecsAndNothingOfClusters() {
        forbid(Modules.COMPOSE_MODEL, all(Modules.WIRE, Modules.CLUSTER_NODE, Modules.CLI));
    }

    @Test
    void theWireKnowsRecordsOnly() {
        forbid(Modules.WIRE, all(Modules.COMPOSE_MODEL, Modules.CLUSTER_NODE, Modules.CLI));
    }

    @Test
    void theDaemonParsesNoComposeFiles() {
        forbid(Modules.CLUSTER_NODE, all(Modules.COMPOSE_MODEL, Modules.CLI, new String[] {"picocli.."}));
    }

    @Test
    void theCliNeedsNoRaftAndNoEngine() {
        forbid(Modules.CLI, all(Modules.CLUSTER_NODE, new String[] {
            "com.alipay.sofa..", "com.github.dockerjava..", "org.rocksdb.."
        }));
    }

    @Test
    void messagesStayInTheWireAndWhereTheyAreSent() {
        noClasses()
                .that()
                .resideOutsideOfPackages(
                        "io.stackctl.wire..",
                        "io.stackctl.node",
                        "io.stackctl.node.agent..",
                        "io.stackctl.node.control..",
                        "io.stackctl.node.engineapi.calls..",
                        "io.stackctl.node.image..",
                        "io.stackctl.node.volume..",
                        "io.stackctl.node.backup..",
                        "io.stackctl.node.wiring..",
                        "io.stackctl.node.member..",
                        "io.stackctl.node.io..",
                        "io.stackctl.node.store..",
                        "io.stackctl.node.trust..",
                        "io.stackctl.cli.client..",
                        "io.stackctl.cli.commands..",
                        "io.stackctl.cli.framework..",
                        "io.stackctl.cli.provision..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("com.google.protobuf..", "io.stackctl.wire.proto..")
                .because("only the code that makes or serves a call may use its messages")
                .check(Modules.CLASSES);
    }

    /** picocli reflects on these classes for help and completion, which loads the types of all members and lambdas. */
    @Test
    void commandsHaveNoMessagesInTheirSignatures() {
        var signatures = new ArrayList<String>();
        for (JavaClass type : Modules.CLASSES) {
            if (!isInspectedByPicocli(type)) {
                continue;
            }
            Stream.of(type.reflect().getDeclaredMethods()).map(Method::toString).forEach(signatures::add);
            Stream.of(type.reflect().getDeclaredFields()).map(Field::toString).forEach(signatures::add);
        }
        assertThat(signatures).isNotEmpty();
        assertThat(signatures)
                .filteredOn(signature -> signature.contains("io.stackctl.wire.proto."))
                .isEmpty();
    }

    private static boolean isInspectedByPicocli(JavaClass type) {
        return type.isAnnotatedWith("picocli.CommandLine$Command")
                || type.getMembers().stream().anyMatch(member -> member.isAnnotatedWith("picocli.CommandLine$Option"));
    }

    @Test
    void theCoreIsLayered() {
        layeredArchitecture()
                .consideringOnlyDependenciesInLayers()
                .layer("spec")
                .definedBy("io.stackctl.spec..")
                .layer("cluster")
                .definedBy("io.stackctl.cluster..")
                .layer("schedule")
                .definedBy("io.stackctl.schedule..", "io.stackctl.release..")
                .layer("views and plans")
                .definedBy("io.stackctl.view..", "io.stackctl.plan..")
                .layer("reconcile")
                .definedBy("io.stackctl.reconcile..")
                .whereLayer("reconcile")
                .mayNotBeAccessedByAnyLayer()
                .whereLayer("views and plans")
                .mayOnlyBeAccessedByLayers("reconcile")
                .whereLayer("schedule")
                .mayOnlyBeAccessedByLayers("views and plans", "reconcile")
                .whereLayer("cluster")
                .mayOnlyBeAccessedByLayers("schedule", "views and plans", "reconcile")
                .check(Modules.CLASSES);
    }

    @Test
    void theDaemonIsLayered() {
        var allowed = new ArrayList<String>();
        for (List<String> layer : DAEMON_LAYERS) {
            List<String> packages =
                    layer.stream().map(name -> DAEMON + "." + name + "..").toList();
            for (String own : packages) {
                noClasses()
                        .that()
                        .resideInAPackage(own)
                        .should()
                        .dependOnClassesThat(resideInAnyPackage(Modules.CLUSTER_NODE)
                                .and(resideOutsideOfPackages(own))
                                .and(resideOutsideOfPackages(allowed.toArray(String[]::new))))
                        .because("a package of the daemon uses only lower layers")
                        .check(Modules.CLASSES);
            }
            allowed.addAll(packages);
        }
    }

    @Test
    void everyPackageOfTheDaemonHasALayer() {
        assertThat(Modules.CLASSES.getPackage(DAEMON).getSubpackages())
                .map(JavaPackage::getRelativeName)
                .containsExactlyInAnyOrderElementsOf(
                        DAEMON_LAYERS.stream().flatMap(List::stream).toList());
    }

    @Test
    void agentsAndManagersAreSiblings() {
        String[] agent = {"io.stackctl.node.agent..", "io.stackctl.node.*.agent.."};
        String[] manager = {"io.stackctl.node.control..", "io.stackctl.node.*.manager.."};
        forbid(agent, manager);
        forbid(manager, agent);
    }

    @Test
    void onlyTheEntryPointKnowsTheCommands() {
        noClasses()
                .that()
                .resideOutsideOfPackages("io.stackctl.cli", "io.stackctl.cli.commands..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("io.stackctl.cli.commands..")
                .check(Modules.CLASSES);
    }

    @Test
    void onlyVolumeDataAcceptsAWorkerAsAServer() {
        methods()
                .that()
                .haveName("dialForVolumeData")
                .should()
                .onlyBeCalled()
                .byClassesThat()
                .haveSimpleName("DirectTransfers")
                .check(Modules.CLASSES);
    }

    @Test
    void onlyOneClassStartsProcesses() {
        noClasses()
                .that()
                .doNotHaveFullyQualifiedName("io.stackctl.wire.process.Program")
                .should()
                .dependOnClassesThat()
                .haveFullyQualifiedName(ProcessBuilder.class.getName())
                .because("Program limits a child's time and output, and keeps private keys from it")
                .check(Modules.CLASSES);
    }

    @Test
    void packagesFormNoCycle() {
        slices().matching("io.stackctl.(**)")
                .should()
                .beFreeOfCycles()
                // A generated builder is part of its record, and RecordCopiesTest lets no other class use it.
                .ignoreDependency(alwaysTrue(), resideInAnyPackage(Modules.RECORD_COPIES))
                .check(Modules.CLASSES);
    }

    private static void forbid(String[] from, String[] to) {
        noClasses()
                .that()
                .resideInAnyPackage(from)
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(to)
                .because("modules depend in one direction only")
                .check(Modules.CLASSES);
    }

    private static String[] all(String[]... groups) {
        return Stream.of(groups).flatMap(Arrays::stream).toArray(String[]::new);
    }
}
