package io.stackctl.node.dataplane.rules;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class AcceptRulesTest {
    @Test
    void theOperatorsChainCountsOnlyBeforeTheEnginesOwn() {
        assertThat(AcceptRules.firstEngineChain("""
                -P FORWARD DROP
                -A FORWARD -j ufw-before-forward
                -A FORWARD -j DOCKER-USER
                -A FORWARD -j DOCKER-ISOLATION-STAGE-1
                -A FORWARD -o docker0 -j DOCKER
                """)).contains("DOCKER-USER");
        assertThat(AcceptRules.firstEngineChain("""
                -P FORWARD ACCEPT
                -A FORWARD -j DOCKER-FORWARD
                -A FORWARD -j DOCKER-USER
                """)).contains("DOCKER-FORWARD");
        assertThat(AcceptRules.firstEngineChain("-P FORWARD ACCEPT\n")).isEmpty();
    }
}
