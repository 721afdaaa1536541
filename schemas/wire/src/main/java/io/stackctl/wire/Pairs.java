package io.stackctl.wire;

import io.stackctl.wire.proto.AmountMessage;
import io.stackctl.wire.proto.PairMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Converts maps such as labels and options to and from lists of pairs. As in protobuf maps, the last pair with a name
 * wins.
 */
public final class Pairs {
    private Pairs() {}

    public static List<PairMessage> toMessages(Map<String, String> pairs) {
        var messages = new ArrayList<PairMessage>(pairs.size());
        pairs.forEach((name, value) -> messages.add(message(name, value)));
        return messages;
    }

    public static PairMessage message(String name, String value) {
        return PairMessage.newBuilder().setName(name).setValue(value).build();
    }

    public static SortedMap<String, String> fromMessages(List<PairMessage> messages) {
        var pairs = new TreeMap<String, String>();
        messages.forEach(message -> pairs.put(message.getName(), message.getValue()));
        return pairs;
    }

    static List<AmountMessage> toAmounts(Map<String, Long> amounts) {
        var messages = new ArrayList<AmountMessage>(amounts.size());
        amounts.forEach((name, amount) -> messages.add(
                AmountMessage.newBuilder().setName(name).setAmount(amount).build()));
        return messages;
    }

    static SortedMap<String, Long> fromAmounts(List<AmountMessage> messages) {
        var amounts = new TreeMap<String, Long>();
        messages.forEach(message -> amounts.put(message.getName(), message.getAmount()));
        return amounts;
    }
}
