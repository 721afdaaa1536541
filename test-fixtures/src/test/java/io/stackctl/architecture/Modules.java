package io.stackctl.architecture;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;

/** The main classes of all modules, imported once, and the packages that each module owns. */
final class Modules {
    static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .withImportOption(location -> !location.contains("/test-fixtures")
                    && !location.contains("/test-support")
                    && !location.contains("-tests.jar"))
            .importPackages("io.stackctl");

    static final String[] RECONCILER = {
        "io.stackctl.spec..",
        "io.stackctl.cluster..",
        "io.stackctl.schedule..",
        "io.stackctl.release..",
        "io.stackctl.volume..",
        "io.stackctl.mount..",
        "io.stackctl.storage..",
        "io.stackctl.standby..",
        "io.stackctl.rollout..",
        "io.stackctl.outage..",
        "io.stackctl.rehearsal..",
        "io.stackctl.identity..",
        "io.stackctl.backup..",
        "io.stackctl.option..",
        "io.stackctl.text..",
        "io.stackctl.problem..",
        "io.stackctl.report..",
        "io.stackctl.plan..",
        "io.stackctl.policy..",
        "io.stackctl.view..",
        "io.stackctl.reconcile..",
        "io.stackctl.template.."
    };

    /** The generated builders of the records' copy methods. */
    static final String[] RECORD_COPIES = {"io.stackctl.spec.copy", "io.stackctl.cluster.copy"};

    static final String[] COMPOSE_MODEL = {
        "io.stackctl.yaml..", "io.stackctl.diagnostic..", "io.stackctl.compose..", "io.stackctl.convert.."
    };

    static final String[] WIRE = {"io.stackctl.wire.."};

    static final String[] CLUSTER_NODE = {"io.stackctl.node.."};

    static final String[] CLI = {"io.stackctl.cli.."};

    private Modules() {}
}
