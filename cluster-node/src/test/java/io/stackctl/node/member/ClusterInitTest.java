package io.stackctl.node.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.StatusException;
import io.stackctl.cluster.ClusterId;
import io.stackctl.cluster.HostNetworks;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.RequestId;
import io.stackctl.node.control.request.InitializeCluster;
import io.stackctl.node.member.identity.NodeIdentity;
import io.stackctl.node.trust.PeerAddress;
import io.stackctl.spec.Subnet;
import io.stackctl.wire.proto.InitClusterRequest;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterInitTest {
    private static int prefix(String pool, int prefix) throws StatusException {
        var request = InitClusterRequest.newBuilder().setPoolPrefix(prefix);
        if (!pool.isEmpty()) {
            request.addAddressPools(pool);
        }
        return read(request).poolPrefix();
    }

    private static InitializeCluster read(InitClusterRequest.Builder request) throws StatusException {
        return read(request, false);
    }

    private static InitializeCluster read(InitClusterRequest.Builder request, boolean besideSwarm)
            throws StatusException {
        var address = new PeerAddress("127.0.0.1", PeerAddress.DEFAULT_PORT);
        var identity = new NodeIdentity(new ClusterId("c"), new NodeId("n"), 1, address, address);
        return ClusterInit.read(request.build(), new RequestId("r"), identity, besideSwarm);
    }

    @Test
    void noTaskHistoryIsAValidSetting() throws Exception {
        assertThat(read(InitClusterRequest.newBuilder()).taskHistory()).isEqualTo(5);
        assertThat(read(InitClusterRequest.newBuilder().setTaskHistory(0)).taskHistory())
                .isZero();
    }

    @ParameterizedTest
    @CsvSource({
        "'', 0, false, 10.0.0.0/8",
        "'', 0, true, 10.128.0.0/9",
        "'', 8, true, 10.0.0.0/8",
        "10.20.0.0/16, 0, true, 10.20.0.0/16"
    })
    void networksKeepClearOfThoseThatADockerSwarmOnTheHostCreatesLater(
            String pool, int prefix, boolean besideSwarm, String taken) throws Exception {
        var request = InitClusterRequest.newBuilder().setPoolPrefix(prefix);
        if (!pool.isEmpty()) {
            request.addAddressPools(pool);
        }
        assertThat(read(request, besideSwarm).addressPools()).hasToString("[" + taken + "]");
    }

    @ParameterizedTest
    @CsvSource({"'', 0, 24", "'', 8, 8", "10.20.0.0/16, 0, 24", "10.20.0.0/16, 16, 16", "10.20.0.0/16, 29, 29"})
    void networksAreCutOutOfPoolsAsRequested(String pool, int requested, int cut) throws Exception {
        assertThat(prefix(pool, requested)).isEqualTo(cut);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "10.20.0.0/16 | 8 | --default-addr-pool-mask-length 8 gives networks larger than address pool 10.20.0.0/16: use a length from 16 to 29, or a larger pool",
                "10.20.0.0/26 | 0 | --default-addr-pool-mask-length 24 gives networks larger than address pool",
                "10.20.0.0/16 | 30 | leaves no room for containers: the maximum is 29",
                "10.20.0.0/16 | -1 | leaves no room for containers: the maximum is 29",
            })
    void aLengthThatFitsNoPoolIsRefused(String pool, int requested, String reason) {
        assertThatThrownBy(() -> prefix(pool, requested)).hasMessageContaining(reason);
    }

    @Test
    void encryptedNetworksAndOthersNeverShareAPort() throws Exception {
        assertThatThrownBy(() -> read(InitClusterRequest.newBuilder().setWireguardPort(4789)))
                .hasMessageContaining("UDP port 4789 cannot carry both encrypted and unencrypted overlay traffic");
        assertThat(read(InitClusterRequest.newBuilder().setDataPathPort(4788)).dataPathPort())
                .isEqualTo(4788);
    }

    @ParameterizedTest
    @CsvSource({
        "10.0.0.0/8, 192.168.1.0/24, 198.19.0.0/16",
        "10.0.0.0/8, 198.19.249.0/24, 198.18.0.0/16",
        "198.19.0.0/16, 192.168.1.0/24, 198.18.0.0/16",
        "10.0.0.0/8, 198.18.0.0/15, 172.16.0.0/16",
        "172.16.0.0/12, 198.18.0.0/15, 198.19.0.0/16"
    })
    void aRangeThatNoUserNamedIsAFreeOneAndNeverRefused(String pool, String route, String range) throws Exception {
        var host = HostNetworks.of(List.of(), Subnet.parse(route).stream().toList());
        assertThat(ClusterInit.dataPathRange(
                        InitClusterRequest.getDefaultInstance(),
                        Subnet.parse(pool).stream().toList(),
                        host))
                .hasToString(range);
    }
}
