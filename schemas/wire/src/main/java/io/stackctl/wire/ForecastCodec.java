package io.stackctl.wire;

import io.stackctl.rehearsal.Forecast;
import io.stackctl.wire.proto.ForecastExtentMessage;
import io.stackctl.wire.proto.ForecastMessage;
import io.stackctl.wire.proto.PlanMessage;
import io.stackctl.wire.proto.TaskChangesMessage;
import java.util.Optional;

/** Converts the result of a plan's rehearsal to and from its message. */
public final class ForecastCodec {
    private ForecastCodec() {}

    public static ForecastMessage toMessage(Forecast forecast) {
        var message = ForecastMessage.newBuilder()
                .setExtent(toMessage(forecast.extent()))
                .setNodesMayDiffer(forecast.nodesMayDiffer());
        forecast.services()
                .forEach(tasks -> message.addServices(TaskChangesMessage.newBuilder()
                        .setService(tasks.service())
                        .setAdded(tasks.added())
                        .setReplaced(tasks.replaced())
                        .setRemoved(tasks.removed())
                        .setStoppedFirst(tasks.stoppedFirst())
                        .setLacksNodes(tasks.lacksNodes())));
        return message.build();
    }

    /** Empty if the plan changes nothing, or its manager is of a version that does not rehearse. */
    public static Optional<Forecast> read(PlanMessage plan) throws DecodeException {
        if (!plan.hasForecast()) {
            return Optional.empty();
        }
        ForecastMessage message = plan.getForecast();
        return Optional.of(new Forecast(
                read(message.getExtent()),
                message.getServicesList().stream().map(ForecastCodec::read).toList(),
                message.getNodesMayDiffer()));
    }

    private static Forecast.TaskChanges read(TaskChangesMessage tasks) {
        return new Forecast.TaskChanges(
                tasks.getService(),
                tasks.getAdded(),
                tasks.getReplaced(),
                tasks.getRemoved(),
                tasks.getStoppedFirst(),
                tasks.getLacksNodes());
    }

    private static ForecastExtentMessage toMessage(Forecast.Extent extent) {
        return switch (extent) {
            case COMPLETE -> ForecastExtentMessage.FORECAST_EXTENT_COMPLETE;
            case STALLED -> ForecastExtentMessage.FORECAST_EXTENT_STALLED;
            case TOO_LARGE -> ForecastExtentMessage.FORECAST_EXTENT_TOO_LARGE;
            case BUSY -> ForecastExtentMessage.FORECAST_EXTENT_BUSY;
            case FAILED -> ForecastExtentMessage.FORECAST_EXTENT_FAILED;
        };
    }

    private static Forecast.Extent read(ForecastExtentMessage extent) throws DecodeException {
        return switch (extent) {
            case FORECAST_EXTENT_COMPLETE -> Forecast.Extent.COMPLETE;
            case FORECAST_EXTENT_STALLED -> Forecast.Extent.STALLED;
            case FORECAST_EXTENT_TOO_LARGE -> Forecast.Extent.TOO_LARGE;
            case FORECAST_EXTENT_BUSY -> Forecast.Extent.BUSY;
            case FORECAST_EXTENT_FAILED -> Forecast.Extent.FAILED;
            case FORECAST_EXTENT_UNSPECIFIED, UNRECOGNIZED ->
                throw DecodeException.fromNewerVersion("an unknown result of a rehearsal");
        };
    }
}
