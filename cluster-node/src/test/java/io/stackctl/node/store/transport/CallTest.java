package io.stackctl.node.store.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.rpc.RpcRequests;
import com.alipay.sofa.jraft.util.RpcFactoryHelper;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class CallTest {
    @ParameterizedTest
    @EnumSource
    void anErrorArrivesAsWhatItIs(Call call) throws Exception {
        var error = RpcFactoryHelper.responseFactory().newResponse(call.emptyReply(), RaftError.EPERM, "not you");
        var reply = call.parseReply(error.toByteString());
        var field = reply.getDescriptorForType().findFieldByNumber(99);
        var arrived = field == null ? reply : reply.getField(field);
        assertThat(arrived)
                .isInstanceOfSatisfying(
                        RpcRequests.ErrorResponse.class,
                        output -> assertThat(output.getErrorMsg()).isEqualTo("not you"));
    }

    /** The other kinds may be empty. */
    @ParameterizedTest
    @EnumSource(
            names = {"PING", "GET_FILE"},
            mode = EnumSource.Mode.EXCLUDE)
    void aReplyWithoutWhatItMustHaveIsNone(Call call) {
        assertThatThrownBy(() -> call.parseReply(ByteString.EMPTY)).isInstanceOf(InvalidProtocolBufferException.class);
    }
}
