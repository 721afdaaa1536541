package io.stackctl.wire;

import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.TaskId;
import io.stackctl.cluster.TaskKey;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.PortSpec;
import io.stackctl.view.Comparisons;
import io.stackctl.view.Frontend;
import io.stackctl.view.FrontendDelta;
import io.stackctl.view.NodeStateDelta;
import io.stackctl.wire.proto.Assignments;
import io.stackctl.wire.proto.BackendMessage;
import io.stackctl.wire.proto.FrontendChangeMessage;
import io.stackctl.wire.proto.FrontendMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Converts published ports and their backend tasks, in full or as a delta, to and from messages. */
final class FrontendCodec {
    private static final SharedEncoder<ServiceId, Frontend, FrontendMessage> FRONTEND =
            new SharedEncoder<>((_, frontend) -> frontend(frontend));
    private static final SharedEncoder<FrontendDelta.Key, FrontendDelta.Tasks, FrontendChangeMessage> CHANGE =
            new SharedEncoder<>(FrontendCodec::change);

    private FrontendCodec() {}

    static void add(Assignments.Builder message, NodeStateDelta delta, Comparisons cache) {
        message.setFrontendsChanged(delta.frontends().isPresent());
        delta.frontends()
                .orElse(delta.ports().put())
                .forEach(frontend -> message.addFrontends(FRONTEND.encode(frontend.service(), frontend, cache)));
        delta.ports().removed().forEach(key -> message.addFrontendChanges(key(key).setRemoved(true)));
        delta.ports().changed().forEach((key, tasks) -> message.addFrontendChanges(CHANGE.encode(key, tasks, cache)));
    }

    private static FrontendChangeMessage change(FrontendDelta.Key key, FrontendDelta.Tasks tasks) {
        var change = key(key);
        tasks.serving().put().forEach(backend -> change.addServing(backend(backend)));
        tasks.serving().gone().forEach(task -> change.addServed(task.task().value()));
        tasks.leaving().put().forEach(backend -> change.addLeaving(backend(backend)));
        tasks.leaving().gone().forEach(task -> change.addLeft(task.task().value()));
        return change.build();
    }

    /** Returns all frontends if the message contains the full list. */
    static Optional<List<Frontend>> readFull(Assignments message) throws DecodeException {
        return message.getFrontendsChanged() ? Optional.of(frontends(message)) : Optional.empty();
    }

    static FrontendDelta readDelta(Assignments message) throws DecodeException {
        var removed = new TreeSet<FrontendDelta.Key>();
        var changed = new TreeMap<FrontendDelta.Key, FrontendDelta.Tasks>();
        for (var change : message.getFrontendChangesList()) {
            var service = new ServiceId(change.getServiceId());
            var key = new FrontendDelta.Key(
                    change.getPort(),
                    protocol(change.getProtocol()),
                    Decoding.when(change.hasHostAddress(), change.getHostAddress()),
                    service);
            if (change.getRemoved()) {
                removed.add(key);
            } else {
                changed.put(
                        key,
                        new FrontendDelta.Tasks(
                                backends(service, change.getServingList(), change.getServedList()),
                                backends(service, change.getLeavingList(), change.getLeftList())));
            }
        }
        return new FrontendDelta(message.getFrontendsChanged() ? List.of() : frontends(message), removed, changed);
    }

    private static FrontendDelta.Backends backends(ServiceId service, List<BackendMessage> put, List<String> removed)
            throws DecodeException {
        SortedSet<TaskKey> tasks = new TreeSet<>();
        removed.forEach(task -> tasks.add(new TaskKey(service, new TaskId(task))));
        return new FrontendDelta.Backends(Decoding.each(put, FrontendCodec::backend), tasks);
    }

    private static FrontendChangeMessage.Builder key(FrontendDelta.Key key) {
        var message = FrontendChangeMessage.newBuilder()
                .setPort(key.port())
                .setProtocol(key.protocol().text())
                .setServiceId(key.service().value());
        key.hostAddress().ifPresent(message::setHostAddress);
        return message;
    }

    private static FrontendMessage frontend(Frontend frontend) {
        var message = FrontendMessage.newBuilder()
                .setPort(frontend.port())
                .setProtocol(frontend.protocol().text())
                .setServiceId(frontend.service().value())
                .setServiceName(frontend.serviceName())
                .setProxyProtocol(frontend.proxyProtocol());
        frontend.hostAddress().ifPresent(message::setHostAddress);
        frontend.backends().forEach(backend -> message.addBackends(backend(backend)));
        frontend.leaving().forEach(backend -> message.addLeaving(backend(backend)));
        frontend.transit().ifPresent(message::setTransit);
        frontend.parkTimeout().ifPresent(time -> message.setPark(Scalars.toMessage(time)));
        frontend.parkedServicePort().ifPresent(held -> {
            held.addresses().forEach(address -> message.addHeldAddresses(address.bits()));
            message.setHeldPort(held.number());
        });
        return message.build();
    }

    private static List<Frontend> frontends(Assignments message) throws DecodeException {
        var frontends = new ArrayList<Frontend>();
        for (var frontend : message.getFrontendsList()) {
            frontends.add(new Frontend(
                    frontend.getPort(),
                    protocol(frontend.getProtocol()),
                    Decoding.when(frontend.hasHostAddress(), frontend.getHostAddress()),
                    new ServiceId(frontend.getServiceId()),
                    frontend.getServiceName(),
                    Decoding.each(frontend.getBackendsList(), FrontendCodec::backend),
                    Decoding.each(frontend.getLeavingList(), FrontendCodec::backend),
                    Decoding.when(frontend.hasTransit(), frontend.getTransit()),
                    Decoding.when(frontend.hasPark(), frontend.getPark(), Scalars::fromMessage),
                    frontend.getProxyProtocol(),
                    parkedServicePort(frontend)));
        }
        return frontends;
    }

    private static Optional<Frontend.ServicePort> parkedServicePort(FrontendMessage message) {
        var addresses =
                message.getHeldAddressesList().stream().map(Ipv4Address::new).toList();
        return addresses.isEmpty()
                ? Optional.empty()
                : Optional.of(new Frontend.ServicePort(addresses, message.getHeldPort()));
    }

    private static PortSpec.Protocol protocol(String text) throws DecodeException {
        for (var protocol : PortSpec.Protocol.values()) {
            if (protocol.text().equals(text.toLowerCase(Locale.ROOT))) {
                return protocol;
            }
        }
        throw new DecodeException("unknown protocol " + text + ": upgrade this node");
    }

    private static BackendMessage backend(Frontend.Backend backend) {
        var message = BackendMessage.newBuilder()
                .setServiceId(backend.task().service().value())
                .setTaskId(backend.task().task().value())
                .setAddress(backend.address().toString())
                .setPort(backend.port());
        backend.node().ifPresent(node -> message.setNode(node.bits()));
        return message.build();
    }

    private static Frontend.Backend backend(BackendMessage message) throws DecodeException {
        return new Frontend.Backend(
                new TaskKey(new ServiceId(message.getServiceId()), new TaskId(message.getTaskId())),
                DesiredNodeStateCodec.address(message.getAddress()),
                message.getPort(),
                Decoding.when(message.hasNode(), message.getNode(), Ipv4Address::new));
    }
}
