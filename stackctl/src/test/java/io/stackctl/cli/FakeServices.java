package io.stackctl.cli;

import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.SpecVersion;
import io.stackctl.report.ServiceState;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.wire.DecodeException;
import io.stackctl.wire.SpecCodec;
import io.stackctl.wire.proto.CreateServiceRequest;
import io.stackctl.wire.proto.ServiceReply;
import io.stackctl.wire.proto.UpdateServiceRequest;
import java.util.List;
import java.util.Optional;

/** Stores the services that commands create and update in a {@link FakeCluster}. No tasks run. */
final class FakeServices {
    private final List<ServiceState> services;

    FakeServices(List<ServiceState> services) {
        this.services = services;
    }

    ServiceReply create(CreateServiceRequest request) {
        var spec = spec(() -> SpecCodec.fromMessage(request.getSpec()));
        return put(spec, SpecVersion.FIRST, Optional.empty());
    }

    ServiceReply update(UpdateServiceRequest request) {
        var before = services.stream()
                .filter(service -> service.service().id().value().equals(request.getServiceId()))
                .findFirst()
                .orElseThrow();
        var spec = spec(() -> SpecCodec.fromMessage(request.getSpec()));
        services.remove(before);
        return put(spec, new SpecVersion(request.getVersion() + 1), Optional.of(before.spec()));
    }

    private ServiceReply put(ServiceSpec spec, SpecVersion version, Optional<ServiceSpec> previous) {
        var service = new Service(
                new ServiceId("sid-" + spec.name()),
                Optional.empty(),
                spec.name(),
                version,
                Optional.empty(),
                Progress.SETTLED,
                spec.ports(),
                Samples.START,
                Samples.START,
                false);
        services.add(new ServiceState(
                service,
                spec,
                List.of(),
                Optional.empty(),
                previous,
                Immutable.emptyMap(),
                Optional.empty(),
                List.of()));
        return ServiceReply.newBuilder()
                .setId(service.id().value())
                .setName(spec.name())
                .setVersion(version.value())
                .setChanged(true)
                .build();
    }

    private interface Decoded {
        ServiceSpec get() throws DecodeException;
    }

    private static ServiceSpec spec(Decoded message) {
        try {
            return message.get();
        } catch (DecodeException wrong) {
            throw new IllegalStateException(wrong);
        }
    }
}
