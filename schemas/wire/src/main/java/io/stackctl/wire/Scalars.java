package io.stackctl.wire;

import com.google.protobuf.ByteString;
import io.stackctl.cluster.Bytes;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.Ipv6Address;
import io.stackctl.spec.Ipv6Subnet;
import io.stackctl.spec.Subnet;
import io.stackctl.view.AddressChange;
import io.stackctl.wire.proto.DurationMessage;
import io.stackctl.wire.proto.InstantMessage;
import io.stackctl.wire.proto.Ipv6SubnetMessage;
import io.stackctl.wire.proto.SubnetMessage;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/** Converts times, addresses and bytes to and from messages. */
final class Scalars {
    private static final int NANOS_PER_SECOND = 1_000_000_000;

    private Scalars() {}

    static InstantMessage toMessage(Instant instant) {
        return InstantMessage.newBuilder()
                .setSeconds(instant.getEpochSecond())
                .setNanos(instant.getNano())
                .build();
    }

    static Instant fromMessage(InstantMessage message) throws DecodeException {
        return Instant.ofEpochSecond(message.getSeconds(), nanos(message.getNanos()));
    }

    static DurationMessage toMessage(Duration duration) {
        return DurationMessage.newBuilder()
                .setSeconds(duration.getSeconds())
                .setNanos(duration.getNano())
                .build();
    }

    static Duration fromMessage(DurationMessage message) throws DecodeException {
        return Duration.ofSeconds(message.getSeconds(), nanos(message.getNanos()));
    }

    /** Accepts only the canonical form, so that equal records serialize to equal bytes. */
    private static int nanos(int nanos) throws DecodeException {
        if (nanos < 0 || nanos >= NANOS_PER_SECOND) {
            throw new DecodeException("the nanoseconds of a time are out of range: " + nanos);
        }
        return nanos;
    }

    static SubnetMessage toMessage(Subnet subnet) {
        return SubnetMessage.newBuilder()
                .setBase(subnet.base().bits())
                .setPrefix(subnet.prefix())
                .build();
    }

    static Subnet fromMessage(SubnetMessage message) {
        return new Subnet(new Ipv4Address(message.getBase()), message.getPrefix());
    }

    static Ipv6SubnetMessage toMessage(Ipv6Subnet subnet) {
        return Ipv6SubnetMessage.newBuilder()
                .setHigh(subnet.base().high())
                .setLow(subnet.base().low())
                .setPrefix(subnet.prefix())
                .build();
    }

    static Ipv6Subnet fromMessage(Ipv6SubnetMessage message) {
        return new Ipv6Subnet(new Ipv6Address(message.getHigh(), message.getLow()), message.getPrefix());
    }

    static ByteString toMessage(Bytes bytes) {
        return ByteString.copyFrom(bytes.toArray());
    }

    static Bytes fromMessage(ByteString bytes) {
        return Bytes.of(bytes.toByteArray());
    }

    static List<Integer> bits(SortedSet<Ipv4Address> addresses) {
        return addresses.stream().map(Ipv4Address::bits).toList();
    }

    static SortedSet<Ipv4Address> addresses(List<Integer> bits) {
        var addresses = new TreeSet<Ipv4Address>();
        bits.forEach(address -> addresses.add(new Ipv4Address(address)));
        return addresses;
    }

    static AddressChange change(List<Integer> added, List<Integer> removed) {
        return new AddressChange(addresses(added), addresses(removed));
    }
}
