package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.lab.Lab;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Three managers and two workers shared by all tests of a run, because starting them takes longer than most tests. The
 * cluster is repaired and emptied before each test, which is itself a test, and replaced if that fails.
 */
final class SharedLab implements BeforeAllCallback, BeforeEachCallback, AfterTestExecutionCallback, AfterAllCallback {
    /** Failsafe runs the classes with this tag in one process, with no other test beside them. */
    static final String TAG = "shared-lab";

    private static final int MANAGERS = 3;
    private static final int WORKERS = 2;

    private @Nullable Holder holder;

    private static final class Holder implements AutoCloseable {
        private Optional<LabCluster> cluster = Optional.empty();

        LabCluster whole() {
            if (cluster.isPresent()) {
                try {
                    cluster.get().restore();
                    return cluster.get();
                } catch (RuntimeException | AssertionError beyondRepair) {
                    close();
                    throw beyondRepair;
                }
            }
            cluster = Optional.of(LabCluster.found(Lab.withIptablesBackend(MANAGERS + WORKERS), MANAGERS));
            return cluster.get();
        }

        @Override
        public void close() {
            cluster.ifPresent(LabCluster::close);
            cluster = Optional.empty();
        }
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        assertThat(context.getTags())
                .as("the tags of a class that uses the shared lab")
                .contains(TAG);
        holder = context.getRoot()
                .getStore(ExtensionContext.Namespace.GLOBAL)
                .getOrComputeIfAbsent(Holder.class, _ -> new Holder(), Holder.class);
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        holder().whole();
    }

    /** Keeps the daemons' logs of a failed test, which would otherwise be deleted with the lab. */
    @Override
    public void afterTestExecution(ExtensionContext context) {
        if (context.getExecutionException().isEmpty() || holder().cluster.isEmpty()) {
            return;
        }
        cluster().keepLogs(context.getRequiredTestMethod().getName());
    }

    /** The last test's stacks would take the processor from the classes that do not use this lab. */
    @Override
    public void afterAll(ExtensionContext context) {
        if (holder().cluster.isPresent()) {
            holder().whole();
        }
    }

    private Holder holder() {
        return Objects.requireNonNull(holder);
    }

    LabCluster cluster() {
        return holder().cluster.orElseThrow();
    }
}
