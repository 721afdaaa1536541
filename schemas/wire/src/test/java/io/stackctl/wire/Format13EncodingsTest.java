package io.stackctl.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.FormerVirtualIps;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.SpecVersion;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.reason.TaskWarning;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.NetworkAttachment;
import io.stackctl.spec.NewService;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.wire.proto.ChangeMessage;
import io.stackctl.wire.proto.PutSpecMessage;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Typed fields that 1.5.0 encoded as something else. Stored data and the messages of 2.0.0 have the same encoding. */
class Format13EncodingsTest {
    private static final ServiceSpec WEB = NewService.of("web", "nginx");

    @Test
    void formerVirtualIpsAreASpecWithTheHighestVersion() throws DecodeException {
        var service = new ServiceId("web");
        var key = KeyCodec.toMessage(new SpecKey(service, new SpecVersion(Long.MAX_VALUE)));
        var address = new Ipv4Address(0x0a000105);
        var spec = SpecCodec.toMessage(WEB.withNetworks(
                List.of(new NetworkAttachment("back", List.of(), new TreeMap<>(), Optional.of(address)))));
        var stored = ChangeMessage.newBuilder()
                .setPutSpec(PutSpecMessage.newBuilder().setKey(key).setSpec(spec))
                .build();
        var put = new Change.PutFormerVirtualIps(new FormerVirtualIps(service, new TreeMap<>(Map.of("back", address))));

        assertThat(ChangeCodec.fromMessage(stored)).isEqualTo(put);
        PutSpecMessage written = ChangeCodec.toMessage(put).getPutSpec();
        assertThat(written.getKey()).isEqualTo(key);
        assertThat(written.getSpec().getNetworksList()).isEqualTo(spec.getNetworksList());
        assertThat(ChangeCodec.toMessage(new Change.RemoveFormerVirtualIps(service))
                        .getRemoveSpec())
                .isEqualTo(key);
    }

    @Test
    void theOptionsOfATmpfsAreAContainerLabel() throws DecodeException {
        var tmpfs = new MountSpec.Tmpfs("/cache", false, 0, Optional.empty(), List.of());
        var orphan = Map.of("io.stackctl.setting.tmpfs:/other", "exec");
        var container = WEB.container().withLabels(new TreeMap<>(orphan));
        var labels = new TreeMap<>(orphan);
        labels.put("io.stackctl.setting.tmpfs:/cache", "uid=33,rbind");
        var stored = ContainerCodec.toMessage(container.withMounts(List.of(tmpfs))).toBuilder()
                .clearLabels()
                .addAllLabels(Pairs.toMessages(labels))
                .build();
        var typed = container.withMounts(List.of(tmpfs.withOptions(List.of("uid=33", "rbind"))));

        assertThat(ContainerCodec.read(stored)).isEqualTo(typed);
        assertThat(ContainerCodec.toMessage(typed)).isEqualTo(stored);
    }

    @Test
    void theRepairsOfAReleaseAreAServiceLabel() throws DecodeException {
        var stored = SpecCodec.toMessage(WEB).toBuilder()
                .addAllLabels(Pairs.toMessages(new TreeMap<>(Map.of("io.stackctl.repairs", "shop_cache,shop_db"))))
                .build();
        ServiceSpec typed = WEB.withRepairs(List.of("shop_cache", "shop_db"));

        assertThat(SpecCodec.fromMessage(stored)).isEqualTo(typed);
        assertThat(SpecCodec.toMessage(typed)).isEqualTo(stored);
    }

    @Test
    void anIgnoredFailureIsTheFirstWarning() throws DecodeException {
        Status typed = Status.of(Phase.FAILED, Instant.EPOCH, "failed")
                .withTypedWarnings(List.of(TaskWarning.other("no swap limit")))
                .withFailureIgnored();
        var stored = StatusCodec.toMessage(typed);

        assertThat(stored.getWarningsList()).containsExactly(TaskWarning.IGNORED_FAILURE.text(), "no swap limit");
        assertThat(stored.getIgnoredFailuresList()).containsExactly(0);
        assertThat(StatusCodec.fromMessage(stored)).isEqualTo(typed);
        var textOnly =
                stored.toBuilder().clearIgnoredFailures().clearWarningKinds().build();
        assertThat(StatusCodec.fromMessage(textOnly).failureIgnored()).isTrue();
        assertThat(StatusCodec.fromMessage(textOnly).warnings()).isEqualTo(typed.warnings());
    }
}
