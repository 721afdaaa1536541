package io.stackctl.node.docker;

import java.util.List;
import java.util.Optional;

/** The IDs with which a container's process runs. */
public record UserIds(int uid, int gid) {
    private static final String ID = "[0-9]{1,9}";

    /** The account files of an image. */
    public interface Accounts {
        /** Returns no lines for a missing file. */
        List<String> lines(String path) throws RuntimeFailure;
    }

    /** Resolves {@code USER[:GROUP]} as the engine does. Empty for an unknown name, with which no container starts. */
    public static Optional<UserIds> resolve(String userAndGroup, Accounts accounts) throws RuntimeFailure {
        String[] parts = userAndGroup.split(":", 2);
        String user = parts[0].isEmpty() ? "0" : parts[0];
        String group = parts.length > 1 ? parts[1] : "";
        if (user.equals("0") && group.isEmpty()) {
            return Optional.of(new UserIds(0, 0));
        }
        boolean needsAccount = !user.matches(ID) || group.isEmpty();
        Optional<String[]> account = needsAccount ? entry(accounts.lines("/etc/passwd"), user) : Optional.empty();
        Optional<String> uid = user.matches(ID) ? Optional.of(user) : account.map(fields -> fields[2]);
        Optional<String> gid =
                group.isEmpty() ? Optional.of(account.map(fields -> fields[3]).orElse("0")) : groupId(group, accounts);
        return uid.flatMap(userId -> gid.filter(id -> id.matches(ID))
                .map(groupId -> new UserIds(Integer.parseInt(userId), Integer.parseInt(groupId))));
    }

    private static Optional<String> groupId(String group, Accounts accounts) throws RuntimeFailure {
        return group.matches(ID)
                ? Optional.of(group)
                : entry(accounts.lines("/etc/group"), group).map(fields -> fields[2]);
    }

    /** Both files have the name in the first field, and the ID in the third. */
    private static Optional<String[]> entry(List<String> lines, String nameOrId) {
        int key = nameOrId.matches(ID) ? 2 : 0;
        return lines.stream()
                .map(line -> (line.strip() + ":").split(":", -1))
                .filter(fields -> fields.length > 3 && fields[2].matches(ID) && fields[key].equals(nameOrId))
                .findFirst();
    }
}
