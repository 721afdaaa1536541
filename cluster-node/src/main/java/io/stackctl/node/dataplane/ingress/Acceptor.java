package io.stackctl.node.dataplane.ingress;

/** Forwards traffic arriving at a published port to its backends. */
sealed interface Acceptor permits TcpAcceptor, UdpFlows {
    /** Routes new connections, and further datagrams from known clients, to this frontend's backends. */
    void use(Frontend frontend);

    /** Called when the port has been closed. */
    void onClosed();
}
