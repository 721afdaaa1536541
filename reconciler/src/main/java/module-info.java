import org.jspecify.annotations.NullMarked;

/**
 * Specs, cluster state and all decisions about them, as pure functions. The module has no runtime dependencies, so nothing
 * in it can use an I/O, networking, clock or logging library.
 */
@NullMarked
@SuppressWarnings("requires-automatic") // RecordBuilder declares its module name only in its manifest.
module io.stackctl.reconciler {
    requires static transitive org.jspecify;
    requires static io.soabase.recordbuilder.core;
    requires static java.compiler; // For @Generated.

    exports io.stackctl.backup;
    exports io.stackctl.cluster;
    exports io.stackctl.cluster.reason;
    exports io.stackctl.event;
    exports io.stackctl.identity;
    exports io.stackctl.inspect;
    exports io.stackctl.mount;
    exports io.stackctl.option;
    exports io.stackctl.outage;
    exports io.stackctl.plan;
    exports io.stackctl.plan.rules;
    exports io.stackctl.policy;
    exports io.stackctl.port;
    exports io.stackctl.problem;
    exports io.stackctl.reconcile;
    exports io.stackctl.rehearsal;
    exports io.stackctl.release;
    exports io.stackctl.report;
    exports io.stackctl.rollout;
    exports io.stackctl.schedule;
    exports io.stackctl.spec;
    exports io.stackctl.spec.archive;
    exports io.stackctl.spec.backup;
    exports io.stackctl.spec.project;
    exports io.stackctl.spec.standby;
    exports io.stackctl.standby;
    exports io.stackctl.storage;
    exports io.stackctl.template;
    exports io.stackctl.text;
    exports io.stackctl.view;
    exports io.stackctl.volume;
}
