package io.stackctl.policy;

import static io.stackctl.policy.PolicyExamples.STATE;
import static io.stackctl.policy.PolicyExamples.WEB;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Grant;
import io.stackctl.spec.Namespace;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.project.SharedNamespaces;
import io.stackctl.spec.project.SharedNamespaces.Kind;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class SharedNamespaceAccessTest {
    private static final SpecPolicy POLICY = new SpecPolicy(new Grant(Grant.Role.DEPLOY, List.of("shop"), List.of()));
    private static final ServiceSpec PLAIN = labeled("shop_agent", Map.of(Namespace.LABEL, "shop"));
    private static final ServiceSpec PRIVILEGED = Records.with(PLAIN, "container.privileges.privileged", true);
    private static final ServiceSpec ON_HOST = PLAIN.withNetworks(List.of(PolicyExamples.attachment("host")));

    private static ServiceSpec labeled(String name, Map<String, String> labels) {
        return Records.with(WEB, "name", name)
                .withContainer(WEB.container().withLabels(new TreeMap<>(labels)))
                .withNetworks(List.of(PolicyExamples.attachment("none")));
    }

    private static ServiceSpec joining(String name, Kind kind, String owner) {
        return labeled(name, Map.of(Namespace.LABEL, "shop", kind.label(), owner));
    }

    /** What the manager requires beside a service that an admin deployed. The node must require the same. */
    private static List<String> needs(ServiceSpec spec, ServiceSpec existing) {
        var onManager = POLICY.check(STATE.with(PolicyExamples.put("shop", existing)), spec);
        assertThat(POLICY.checkSharedNamespaces(spec, List.of(existing))).isEqualTo(onManager);
        return onManager.stream().map(violation -> violation.needs().text()).toList();
    }

    @Test
    void joiningAnOrdinaryServiceOfTheStackNeedsNoPermission() {
        for (var kind : Kind.values()) {
            assertThat(needs(joining("shop_app", kind, "agent"), PLAIN)).isEmpty();
        }
    }

    @Test
    void aNetworkNamespaceNeedsTheOwnersNetworksButNotItsPrivileges() {
        var app = joining("shop_app", Kind.NETWORK, "agent");

        assertThat(needs(app, ON_HOST)).containsExactly("namespace=network:host");
        assertThat(needs(app, PRIVILEGED)).isEmpty();
    }

    @Test
    void aProcessNamespaceNeedsTheAccessOfTheOtherServiceWhicheverOwnsIt() {
        var monitor = Records.with(joining("shop_monitor", Kind.PID, "agent"), "container.privileges.privileged", true);

        assertThat(needs(joining("shop_app", Kind.PID, "agent"), PRIVILEGED)).containsExactly("privileged");
        assertThat(needs(PLAIN, monitor)).containsExactly("privileged");
    }

    @Test
    void aServiceOfAStackWithALongerNameIsNoOwner() {
        var outside = labeled("shop_admin_db", Map.of(Namespace.LABEL, "shop_admin"));

        assertThat(SharedNamespaces.joins(joining("shop_app", Kind.PID, "admin_db"), outside))
                .isFalse();
    }
}
