package io.stackctl.node.engineapi.http;

import io.netty.handler.codec.http.HttpContent;

/** One request and its response. All methods run on the event loop of the client's connection. */
interface Exchange {
    /**
     * Accepts a body chunk, which the exchange must release. The next chunk arrives when the exchange requests a read.
     */
    void onContent(HttpContent chunk);

    /** The client has finished sending, but may still be reading. */
    void onInputEnded();

    /** Ends the exchange, for example because the client has closed the connection. */
    void close();
}
