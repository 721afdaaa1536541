package io.stackctl.node.store.transport;

import com.alipay.sofa.jraft.rpc.RpcRequestClosure;
import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileResponse;
import com.alipay.sofa.jraft.storage.FileService;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;

/**
 * Reads a snapshot chunk for another manager in small parts. jraft's reader copies its whole buffer for every
 * additional KiB, so reading a 1 MiB chunk at once would copy 512 MiB.
 */
final class SnapshotChunks {
    private static final int PART_BYTES = 32 << 10;

    private SnapshotChunks() {}

    /** Returns the chunk, or jraft's error. */
    static Message read(GetFileRequest request, RpcRequestClosure done) {
        var chunk = ByteString.EMPTY;
        while (true) {
            long remaining = request.getCount() - chunk.size();
            var part = request.toBuilder()
                    .setOffset(request.getOffset() + chunk.size())
                    .setCount(Math.min(remaining, PART_BYTES))
                    .build();
            var reply = FileService.getInstance().handleGetFile(part, done);
            if (!(reply instanceof GetFileResponse response) || response.hasErrorResponse()) {
                return reply;
            }
            chunk = chunk.concat(response.getData());
            if (response.getEof()) {
                return response.toBuilder().setData(chunk).build();
            }
            if (response.getData().isEmpty() || chunk.size() >= request.getCount()) {
                return response.toBuilder()
                        .setData(chunk)
                        .setReadSize(chunk.size())
                        .build();
            }
        }
    }
}
