package io.stackctl.cluster.format;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.BackupRepository;
import io.stackctl.cluster.Due;
import io.stackctl.cluster.Grant;
import io.stackctl.cluster.NodeCondition;
import io.stackctl.cluster.StoredImage;
import io.stackctl.cluster.TrustRule;
import io.stackctl.cluster.Webhook;
import io.stackctl.spec.DeployScope;
import io.stackctl.spec.archive.ArchiveConfigs;
import io.stackctl.spec.project.RunAttachment;
import io.stackctl.spec.project.SharedNamespaces;
import io.stackctl.spec.standby.StandbyPolicy;
import org.junit.jupiter.api.Test;

class FeatureTest {
    /** They remain literals, because callers may use them as compile-time constants. */
    @Test
    void releasedConstantsMatchTheTable() {
        assertThat(Feature.GRANTS.format()).isEqualTo(Grant.FORMAT);
        assertThat(Feature.STORED_IMAGES.format()).isEqualTo(StoredImage.FORMAT);
        assertThat(Feature.ARCHIVES.format()).isEqualTo(ArchiveConfigs.FORMAT);
        assertThat(Feature.ARCHIVE_SYNC.format()).isEqualTo(ArchiveConfigs.SYNC_FORMAT);
        assertThat(Feature.BACKUPS.format()).isEqualTo(BackupRepository.FORMAT);
        assertThat(Feature.DEPLOY_SCOPES.format()).isEqualTo(DeployScope.FORMAT);
        assertThat(Feature.LAST_SCHEDULED_RUN.format()).isEqualTo(Due.LAST_RUN_FORMAT);
        assertThat(Feature.NODE_CONDITIONS.format()).isEqualTo(NodeCondition.FORMAT);
        assertThat(Feature.SHARED_NAMESPACES.format()).isEqualTo(SharedNamespaces.FORMAT);
        assertThat(Feature.TRUST_RULE_TRIGGERS.format()).isEqualTo(TrustRule.TRIGGER_FORMAT);
        assertThat(Feature.WEBHOOKS.format()).isEqualTo(Webhook.FORMAT);
        assertThat(Feature.ATTACHED_RUNS.format()).isEqualTo(RunAttachment.FORMAT);
        assertThat(Feature.STANDBYS.format()).isEqualTo(StandbyPolicy.FORMAT);
    }

    @Test
    void aFeatureExistsFromItsFormatOnward() {
        assertThat(Feature.values()).noneMatch(feature -> feature.existsIn(0));
        assertThat(Feature.STANDBYS.existsIn(8)).isFalse();
        assertThat(Feature.STANDBYS.existsIn(9)).isTrue();
        assertThat(Feature.STANDBYS.existsIn(10)).isTrue();
    }
}
