package io.stackctl.node.socket;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Attributes;
import io.grpc.Context;
import io.grpc.ServerTransportFilter;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.StreamObserver;
import io.stackctl.node.io.Host;
import io.stackctl.node.trust.Principal;
import io.stackctl.wire.proto.DaemonGrpc;
import io.stackctl.wire.proto.DaemonStatusReply;
import io.stackctl.wire.proto.DaemonStatusRequest;
import org.junit.jupiter.api.Test;

class LocalCallersTest {
    private static final int USER = 54_321;

    @Test
    void theDaemonCallsOnBehalfOfOthers() throws Exception {
        assertThat(recorded(new LocalPeer(ProcessHandle.current().pid(), USER))).isEqualTo("cert:claimed");
    }

    @Test
    void anotherProcessIsItsOwnUserWhateverItClaims() throws Exception {
        assertThat(recorded(new LocalPeer(Integer.MAX_VALUE, USER))).isEqualTo("unix:54321@" + Host.name());
    }

    /** Returns the name that a handler sees when the peer claims to call for {@code cert:claimed}. */
    private static String recorded(LocalPeer peer) throws Exception {
        var name = InProcessServerBuilder.generateName();
        var server = InProcessServerBuilder.forName(name)
                .addTransportFilter(new ServerTransportFilter() {
                    @Override
                    public Attributes transportReady(Attributes attributes) {
                        return attributes.toBuilder()
                                .set(LocalCallers.PEER, peer)
                                .build();
                    }
                })
                .intercept(new LocalCallers())
                .addService(new DaemonGrpc.DaemonImplBase() {
                    @Override
                    public void status(DaemonStatusRequest request, StreamObserver<DaemonStatusReply> observer) {
                        observer.onNext(DaemonStatusReply.newBuilder()
                                .setHostname(Principal.current().name())
                                .build());
                        observer.onCompleted();
                    }
                })
                .build()
                .start();
        var channel = InProcessChannelBuilder.forName(name)
                .intercept(LocalCallers.principalForwarder())
                .build();
        try {
            return Principal.withName(Context.ROOT, "cert:claimed")
                    .call(() -> DaemonGrpc.newBlockingStub(channel)
                            .status(DaemonStatusRequest.getDefaultInstance())
                            .getHostname());
        } finally {
            channel.shutdownNow();
            server.shutdownNow();
        }
    }
}
