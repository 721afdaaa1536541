package io.stackctl.cli.client.call;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.client.connection.HostAddress;
import io.stackctl.cli.client.connection.SshLogin;
import io.stackctl.wire.HostLabels;
import io.stackctl.wire.proto.NodeMessage;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ManagerLabelsTest {
    private static List<HostAddress> logins(String login, String address) throws InterruptedException {
        var node = NodeMessage.newBuilder();
        node.getStatusBuilder().setAddress("10.0.0.2:2377");
        node.addLabelsBuilder().setName(HostLabels.SSH).setValue(login);
        node.addLabelsBuilder().setName(HostLabels.ADDRESS).setValue(address);
        var own = SshLogin.of("/no/such/ssh", new HostAddress.Ssh("a", Optional.empty()), Map.of());
        return ManagerLabels.overSsh(List.of(node.build()), own);
    }

    @Test
    void theAdvertisedAddressComesLast() throws Exception {
        assertThat(logins("ssh://admin@prod_2:2222", "192.0.2.2"))
                .map(HostAddress::toString)
                .containsExactly("ssh://admin@prod_2:2222", "ssh://192.0.2.2", "ssh://10.0.0.2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-oProxyCommand=x", "b -v", "$(x)", "u@-b", "b\nCLUSTER=x", "b,ssh://c", "/a.sock", ""})
    void aLabelThatIsNoAddressIsIgnored(String text) throws Exception {
        assertThat(logins("ssh://" + text, text)).map(HostAddress::toString).containsExactly("ssh://10.0.0.2");
        assertThat(logins(text, text)).hasSize(1);
    }
}
