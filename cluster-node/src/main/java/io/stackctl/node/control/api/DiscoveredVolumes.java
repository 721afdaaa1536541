package io.stackctl.node.control.api;

import io.grpc.Status;
import io.grpc.StatusException;
import io.stackctl.cluster.ClusterState;
import io.stackctl.node.control.loop.ForwardingRequest;
import io.stackctl.node.control.loop.Request;
import io.stackctl.node.control.loop.RequestError;
import io.stackctl.plan.Planned;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.volume.VolumeAdoption;
import io.stackctl.volume.VolumeAdoption.EngineVolumeState;
import java.util.List;
import java.util.stream.Stream;

/** What the nodes reported about the volumes of these services. */
public record DiscoveredVolumes(List<ServiceSpec> services, VolumeAdoption.NodeVolumeReports survey) {
    /** Returns the state with the discovered volume locations, against which the services would be planned. */
    public ClusterState applyLocations(ClusterState state) throws StatusException {
        var adoption = VolumeAdoption.of(state, services, survey);
        if (!adoption.refusals().isEmpty()) {
            throw Status.FAILED_PRECONDITION
                    .withDescription(String.join("\n", adoption.refusals()))
                    .asException();
        }
        return state.with(adoption.changes());
    }

    /** Whether a node has reported data in the volume. */
    boolean hasData(String volume) {
        return survey.nodes().values().stream()
                .anyMatch(found -> found.getOrDefault(volume, EngineVolumeState.EMPTY) != EngineVolumeState.EMPTY);
    }

    public List<String> notes(ClusterState state) {
        return VolumeAdoption.of(state, services, survey).notes();
    }

    /** Wraps the request so that it also records the volume locations. Nothing is recorded if it is refused. */
    public <T> Request<T> wrap(Request<T> request) {
        return services.isEmpty() ? request : new RequestWithLocations<>(request, this);
    }

    private record RequestWithLocations<T>(Request<T> request, DiscoveredVolumes discovered)
            implements ForwardingRequest<T> {

        @Override
        public Planned<T> plan(ClusterState state, Context context) {
            var adoption = VolumeAdoption.of(state, discovered.services(), discovered.survey());
            if (!adoption.refusals().isEmpty()) {
                return new Planned.Refused<>(
                        RequestError.of(RequestError.Kind.CONFLICT, String.join("\n", adoption.refusals())));
            }
            return request.plan(state.with(adoption.changes()), context)
                    .mapChanges(changes -> Stream.concat(adoption.changes().stream(), changes.stream())
                            .toList());
        }
    }
}
