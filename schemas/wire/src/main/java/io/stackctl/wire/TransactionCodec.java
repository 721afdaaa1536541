package io.stackctl.wire;

import io.stackctl.cluster.RequestId;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.Transaction;
import io.stackctl.wire.proto.OriginMessage;
import io.stackctl.wire.proto.TransactionMessage;

/** Converts transactions, the contents of Raft log entries, to and from messages. */
public final class TransactionCodec {
    private TransactionCodec() {}

    public static byte[] toBytes(Transaction transaction) {
        return toMessage(transaction).toByteArray();
    }

    public static Transaction fromBytes(byte[] bytes) throws DecodeException {
        return fromMessage(Decoding.parse(TransactionMessage.parser(), bytes));
    }

    public static TransactionMessage toMessage(Transaction transaction) {
        var message = TransactionMessage.newBuilder()
                .setBasedOn(transaction.basedOn().value())
                .setAt(Scalars.toMessage(transaction.at()))
                .setReason(transaction.reason());
        transaction.answers().forEach(request -> message.addRequestIds(request.value()));
        transaction.changes().forEach(change -> message.addChanges(ChangeCodec.toMessage(change)));
        transaction
                .origins()
                .forEach(origin -> message.addOrigins(OriginMessage.newBuilder()
                        .setCaller(origin.caller())
                        .setFirst(origin.first())
                        .setCount(origin.count())));
        return message.build();
    }

    public static Transaction fromMessage(TransactionMessage message) throws DecodeException {
        return Decoding.decode(message, TransactionCodec::read);
    }

    private static Transaction read(TransactionMessage message) throws DecodeException {
        return new Transaction(
                new Revision(message.getBasedOn()),
                Scalars.fromMessage(message.getAt()),
                message.getReason(),
                Decoding.each(message.getRequestIdsList(), RequestId::new),
                Decoding.each(message.getChangesList(), ChangeCodec::read),
                Decoding.each(
                        message.getOriginsList(),
                        origin -> new Transaction.Origin(origin.getCaller(), origin.getFirst(), origin.getCount())));
    }
}
