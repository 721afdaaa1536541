package io.stackctl.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.lab.EmulatedMachine;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** Runs the kernel-dependent tests on Debian's kernels, regardless of the test host's kernel. */
@Tag("kernels")
class DebianKernelsTest {
    /** The test classes that need no engine. */
    private static final List<String> TESTS = List.of(
            "io.ListenersTest",
            "dataplane.tunnel.ListingCacheTest",
            "dataplane.conntrack.ConnectionTableTest",
            "dataplane.rules.VirtualIpRulesTest",
            "dataplane.rules.PublishedPortsTest",
            "dataplane.rules.NonMemberTrafficTest",
            "dataplane.rules.Ipv6TableTest",
            "dataplane.rules.IdleConnectionsTest",
            "dataplane.rules.AttachedContainerRulesTest",
            "dataplane.rules.BridgeFilterTest",
            "dataplane.rules.PublishedHostAddressesTest",
            "dataplane.rules.InputGateTest",
            "dataplane.rules.InputRuleTest");

    /** Runs in the emulated machine and prints each result immediately. */
    static final class Runner implements TestExecutionListener {
        private Runner() {}

        public static void main(String[] classes) {
            var request = LauncherDiscoveryRequestBuilder.request()
                    .selectors(Stream.of(classes)
                            .map(name -> name.contains("#")
                                    ? DiscoverySelectors.selectMethod(name)
                                    : DiscoverySelectors.selectClass(name))
                            .toList())
                    // The machine has no network.
                    .filters(TagFilter.excludeTags("downloads"))
                    .configurationParameter("junit.jupiter.execution.timeout.testable.method.default", "5 m")
                    .configurationParameter("junit.jupiter.execution.timeout.thread.mode.default", "separate_thread");
            var counts = new SummaryGeneratingListener();
            LauncherFactory.create().execute(request.build(), counts, new Runner());
            var summary = counts.getSummary();
            System.out.println("passed " + summary.getTestsSucceededCount() + " of " + summary.getTestsFoundCount());
            System.exit(summary.getTotalFailureCount() == 0 ? 0 : 1);
        }

        @Override
        public void executionFinished(TestIdentifier test, TestExecutionResult result) {
            System.out.println(result.getStatus() + " " + test.getDisplayName());
            result.getThrowable().ifPresent(failure -> failure.printStackTrace(System.out));
        }
    }

    /** These settings belong to the whole host, and only the emulated one is the test's own. */
    @Test
    @Timeout(value = 2, unit = TimeUnit.HOURS)
    void copiesAreExactWithDebiansDefaultSettings() {
        var command = new ArrayList<>(List.of("sh", "-ec", """
                sysctl -q fs.protected_regular=2 fs.protected_fifos=1 fs.protected_hardlinks=1 fs.protected_symlinks=1
                exec "$@"
                """, "sh"));
        command.addAll(EmulatedMachine.java(Runner.class));
        command.add("io.stackctl.node.volume.sync.SyncTest#everyCopyEqualsItsSourceAfterRandomChanges(long)");

        assertThat(EmulatedMachine.LINUX_6_1.run(command)).anyMatch(line -> line.matches("passed ([1-9]\\d*) of \\1"));
    }

    @ParameterizedTest
    @EnumSource
    @Timeout(value = 2, unit = TimeUnit.HOURS)
    void theTestsOfRulesAndConnectionsPass(EmulatedMachine host) {
        var command = new ArrayList<>(EmulatedMachine.java(Runner.class));
        TESTS.forEach(test -> command.add("io.stackctl.node." + test));

        assertThat(host.run(command)).anyMatch(line -> line.matches("passed ([1-9]\\d*) of \\1"));
    }
}
