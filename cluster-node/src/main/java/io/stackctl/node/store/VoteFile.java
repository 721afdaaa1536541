package io.stackctl.node.store;

import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.option.RaftMetaStorageOptions;
import com.alipay.sofa.jraft.storage.RaftMetaStorage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/**
 * Stores this voter's current term and vote as one line with a checksum, synced to disk before the vote is cast. A
 * voter that forgets its vote can vote twice, and one that reads a damaged term may never become leader again, so
 * damage fails the start. jraft's own file would accept flipped bits as a valid term.
 */
final class VoteFile implements RaftMetaStorage {
    static final String NAME = "vote";
    private static final Pattern LINE = Pattern.compile("term (\\d{1,18}) vote (\\S+) sum ([0-9a-f]{1,8})\n");

    private final Path file;
    private final FatalErrors fatalErrors;
    private final DiskSpace space;
    private long term;
    private PeerId vote = PeerId.emptyPeer();

    VoteFile(Path directory, FatalErrors fatalErrors, DiskSpace space) {
        this.file = directory.resolve(NAME);
        this.fatalErrors = fatalErrors;
        this.space = space;
    }

    @Override
    public synchronized boolean init(RaftMetaStorageOptions options) {
        try {
            DurableFiles.createPrivateDirectory(DurableFiles.directoryOf(file));
            // The file is created at the first start, so a file that is missing later has been lost.
            return Files.exists(file) ? read(Files.readAllBytes(file)) : setTermAndVotedFor(term, vote);
        } catch (IOException failed) {
            fatalErrors.report(new StoreException("cannot read the Raft vote file " + file + ": " + failed, failed));
            return false;
        }
    }

    private boolean read(byte[] content) {
        var line = LINE.matcher(new String(content, StandardCharsets.US_ASCII));
        if (!line.matches() || !line.group(3).equals(checksum(line.group(1), line.group(2)))) {
            fatalErrors.report(
                    new StoreException("the Raft vote file " + file + " is damaged. " + StoreException.REPLACE_DATA));
            return false;
        }
        term = Long.parseLong(line.group(1));
        vote = PeerId.emptyPeer();
        return line.group(2).equals("nobody") || vote.parse(line.group(2));
    }

    private static String checksum(String term, String vote) {
        var crc = new CRC32C();
        crc.update((term + " " + vote).getBytes(StandardCharsets.US_ASCII));
        return Long.toHexString(crc.getValue());
    }

    @Override
    public synchronized boolean setTermAndVotedFor(long newTerm, PeerId peer) {
        term = newTerm;
        vote = peer.copy();
        var name = vote.isEmpty() ? "nobody" : vote.toString();
        var line = "term " + term + " vote " + name + " sum " + checksum(Long.toString(term), name) + "\n";
        try {
            DurableFiles.replace(file, line.getBytes(StandardCharsets.US_ASCII));
            return true;
        } catch (IOException failed) {
            // Throw instead of returning false: jraft ignores the result in some places, and would continue with a vote
            // that a restart forgets.
            throw fatalErrors.reportAndWrap(
                    space.explain("cannot write the Raft vote file (" + failed.getMessage() + ")"));
        }
    }

    @Override
    public synchronized boolean setTerm(long newTerm) {
        return setTermAndVotedFor(newTerm, vote);
    }

    @Override
    public synchronized boolean setVotedFor(PeerId peer) {
        return setTermAndVotedFor(term, peer);
    }

    @Override
    public synchronized long getTerm() {
        return term;
    }

    @Override
    public synchronized PeerId getVotedFor() {
        return vote;
    }

    @Override
    public void shutdown() {}
}
