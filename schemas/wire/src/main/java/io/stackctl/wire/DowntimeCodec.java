package io.stackctl.wire;

import io.stackctl.outage.Downtime;
import io.stackctl.outage.Outage;
import io.stackctl.wire.proto.DowntimeMessage;
import io.stackctl.wire.proto.OutageMessage;
import java.util.Optional;
import java.util.function.Function;

/** Converts the downtime of a plan to and from messages. */
public final class DowntimeCodec {
    private DowntimeCodec() {}

    public static DowntimeMessage toMessage(Downtime downtime) {
        var message = DowntimeMessage.newBuilder().setChecked(downtime.checked());
        downtime.outages().forEach(outage -> message.addOutages(toMessage(outage)));
        return message.build();
    }

    private static OutageMessage toMessage(Outage outage) {
        return OutageMessage.newBuilder()
                .setService(outage.service())
                .setKind(outage.kind().text())
                .addAllAddresses(outage.addresses())
                .setNetwork(outage.network().orElse(""))
                .setSuccessor(outage.successor().orElse(""))
                .setRemedy(outage.remedy().map(Outage.Remedy::text).orElse(""))
                .setStorage(outage.storage().orElse(""))
                .build();
    }

    /** The empty message of a manager that rehearses nothing reads as unchecked. */
    public static Downtime read(DowntimeMessage message) throws DecodeException {
        return new Downtime(message.getChecked(), Decoding.each(message.getOutagesList(), DowntimeCodec::read));
    }

    private static Outage read(OutageMessage message) throws DecodeException {
        return new Outage(
                message.getService(),
                find(Outage.Kind.values(), Outage.Kind::text, message.getKind())
                        .orElseThrow(() -> DecodeException.fromNewerVersion("the outage kind " + message.getKind())),
                message.getAddressesList(),
                Decoding.when(!message.getNetwork().isEmpty(), message.getNetwork()),
                Decoding.when(!message.getSuccessor().isEmpty(), message.getSuccessor()),
                find(Outage.Remedy.values(), Outage.Remedy::text, message.getRemedy()),
                Decoding.when(!message.getStorage().isEmpty(), message.getStorage()));
    }

    private static <T> Optional<T> find(T[] constants, Function<T, String> text, String wanted) {
        for (T constant : constants) {
            if (text.apply(constant).equals(wanted)) {
                return Optional.of(constant);
            }
        }
        return Optional.empty();
    }
}
