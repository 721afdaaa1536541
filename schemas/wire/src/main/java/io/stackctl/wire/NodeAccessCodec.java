package io.stackctl.wire;

import io.stackctl.spec.DeviceRequest;
import io.stackctl.spec.NodeAccess;
import io.stackctl.spec.NodeAccess.Device;
import io.stackctl.spec.NodeAccess.Namespaces;
import io.stackctl.wire.proto.DeviceMessage;
import io.stackctl.wire.proto.DeviceRequestMessage;
import io.stackctl.wire.proto.NamespacesMessage;
import io.stackctl.wire.proto.NodeAccessMessage;

/** Converts a container's access to its host, such as devices and namespaces, to and from messages. */
final class NodeAccessCodec {
    /**
     * The message for no access. Callers compare messages instead of records, because the first call of a record's
     * {@code equals} is slow: the JVM generates the method at run time.
     */
    static final NodeAccessMessage NONE = toMessage(NodeAccess.NONE);

    private NodeAccessCodec() {}

    static NodeAccessMessage toMessage(NodeAccess access) {
        var message = NodeAccessMessage.newBuilder()
                .addAllDeviceRules(access.deviceRules())
                .setSharedMemoryBytes(access.sharedMemoryBytes())
                .setNamespaces(namespaces(access.namespaces()));
        access.devices()
                .forEach(device -> message.addDevices(DeviceMessage.newBuilder()
                        .setSource(device.source())
                        .setTarget(device.target())
                        .setPermissions(device.permissions())));
        access.cgroupParent().ifPresent(message::setCgroupParent);
        access.runtime().ifPresent(message::setRuntime);
        access.swappiness().ifPresent(message::setSwappiness);
        for (var request : access.deviceRequests()) {
            message.addDeviceRequests(DeviceRequestMessage.newBuilder()
                    .setDriver(request.driver())
                    .setCount(request.count())
                    .addAllIds(request.ids())
                    .addAllCapabilities(request.capabilities())
                    .addAllOptions(Pairs.toMessages(request.options())));
        }
        return message.build();
    }

    static NodeAccess read(NodeAccessMessage message) throws DecodeException {
        return new NodeAccess(
                Decoding.each(
                        message.getDevicesList(),
                        device -> new Device(device.getSource(), device.getTarget(), device.getPermissions())),
                message.getDeviceRulesList(),
                message.getSharedMemoryBytes(),
                namespaces(message.getNamespaces()),
                Decoding.when(message.hasCgroupParent(), message.getCgroupParent()),
                Decoding.when(message.hasRuntime(), message.getRuntime()),
                Decoding.each(
                        message.getDeviceRequestsList(),
                        request -> new DeviceRequest(
                                request.getDriver(),
                                request.getCount(),
                                request.getIdsList(),
                                request.getCapabilitiesList(),
                                Pairs.fromMessages(request.getOptionsList()))),
                Decoding.when(message.hasSwappiness(), message.getSwappiness()));
    }

    private static NamespacesMessage namespaces(Namespaces namespaces) {
        var message = NamespacesMessage.newBuilder();
        namespaces.process().ifPresent(message::setProcess);
        namespaces.ipc().ifPresent(message::setIpc);
        namespaces.user().ifPresent(message::setUser);
        namespaces.cgroup().ifPresent(message::setCgroup);
        namespaces.uts().ifPresent(message::setUts);
        return message.build();
    }

    private static Namespaces namespaces(NamespacesMessage message) throws DecodeException {
        return new Namespaces(
                Decoding.when(message.hasProcess(), message.getProcess()),
                Decoding.when(message.hasIpc(), message.getIpc()),
                Decoding.when(message.hasUser(), message.getUser()),
                Decoding.when(message.hasCgroup(), message.getCgroup()),
                Decoding.when(message.hasUts(), message.getUts()));
    }
}
