package io.stackctl.node.docker;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class UserIdsTest {
    private static final UserIds.Accounts ACCOUNTS = path -> path.equals("/etc/passwd")
            ? List.of("passwd", "root:x:0:0::/:/bin/sh", "broken:x:y:z", "odd:x:5:z", "node:x:1000:1001::/:/bin/sh")
            : List.of("staff:x:50:node", "short:x:51");

    @ParameterizedTest
    @CsvSource({
        "root,0,0",
        "node,1000,1001",
        "1000,1000,1001",
        "7,7,0",
        "node:staff,1000,50",
        "7:short,7,51",
        "node:9,1000,9",
        ":staff,0,50"
    })
    void aUserIsResolvedInTheImage(String user, int uid, int gid) throws RuntimeFailure {
        assertThat(UserIds.resolve(user, ACCOUNTS)).contains(new UserIds(uid, gid));
    }

    @ParameterizedTest
    @ValueSource(strings = {"nod", "broken", "odd", "node:wheel", "99999999999"})
    void anUnknownNameHasNoIds(String user) throws RuntimeFailure {
        assertThat(UserIds.resolve(user, ACCOUNTS)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"'',0,0", "0,0,0", "7:8,7,8"})
    void rootAndCompleteIdsNeedNoFiles(String user, int uid, int gid) throws RuntimeFailure {
        UserIds.Accounts unreadable = path -> {
            throw new RuntimeFailure(RuntimeFailure.Kind.BROKEN, path);
        };

        assertThat(UserIds.resolve(user, unreadable)).contains(new UserIds(uid, gid));
    }
}
