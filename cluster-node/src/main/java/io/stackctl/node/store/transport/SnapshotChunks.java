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
        var piece = ByteString.EMPTY;
        while (true) {
            long left = request.getCount() - piece.size();
            var part = request.toBuilder()
                    .setOffset(request.getOffset() + piece.size())
                    .setCount(Math.min(left, PART_BYTES))
                    .build();
            var reply = FileService.getInstance().handleGetFile(part, done);
            if (!(reply instanceof GetFileResponse read) || read.hasErrorResponse()) {
                return reply;
            }
            piece = piece.concat(read.getData());
            if (read.getEof()) {
                return read.toBuilder().setData(piece).build();
            }
            if (read.getData().isEmpty() || piece.size() >= request.getCount()) {
                return read.toBuilder().setData(piece).setReadSize(piece.size()).build();
            }
        }
    }
}
