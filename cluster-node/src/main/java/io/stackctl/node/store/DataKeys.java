package io.stackctl.node.store;

import io.stackctl.cluster.Bytes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/*
 * The lock guards the keys and their file, and makes encrypting an entry atomic with recording its index, so an older
 * key is dropped only when no entry can still use it. Readers of the log take no lock: encrypting a large entry holds
 * the lock and is slow, and Raft sends a peer no heartbeat while it reads entries for that peer. Each key change is a
 * single replacement of the file. A rotation adds a new key in front, encrypts all new data with it, replaces the data
 * under older keys with a snapshot, and then drops those keys. A manager killed at any point restarts with every key
 * that its log and snapshots need. Entries before the start of the log may remain on disk without their key; see
 * LogEncryption.
 */
/**
 * The keys for a manager's data at rest: one that encrypts, and older keys for as long as they are needed to decrypt.
 * With an unlock key, the keys are themselves encrypted on disk, and a starting manager has none until it is unlocked.
 */
public final class DataKeys implements DataCiphers {
    private final KeyFile file;
    private KeyFile.Content content;
    private volatile List<Key> keys = List.of();
    private Optional<UnlockKey> activeUnlockKey = Optional.empty();
    /** Log entries up to this index may be encrypted with older keys. */
    private long lastOldKeyIndex;

    private long lastEncryptedIndex;

    /** A key and its cipher. */
    private record Key(Bytes key, DataCipher cipher) {
        static Key of(Bytes key) {
            return new Key(key, new DataCipher(key.toArray()));
        }

        boolean hasId(byte[] id) {
            return Arrays.equals(cipher.id(), id);
        }

        /** Omits the key. */
        @Override
        public String toString() {
            return "Key";
        }
    }

    private DataKeys(KeyFile file, KeyFile.Content content) {
        this.file = file;
        this.content = content;
        if (content instanceof KeyFile.Content.Plaintext(var plainKeys)) {
            keys = plainKeys.stream().map(Key::of).toList();
        }
    }

    /**
     * Loads the keys of a manager's Raft directory, which need not exist yet.
     *
     * @throws StoreException if the keys cannot be read
     */
    public static DataKeys load(Path raftDirectory) throws StoreException {
        var file = new KeyFile(raftDirectory.resolve("key"));
        return new DataKeys(file, file.read());
    }

    /** Whether the keys are encrypted on disk and have not been unlocked yet. */
    public synchronized boolean locked() {
        return content instanceof KeyFile.Content.Locked && keys.isEmpty();
    }

    /** Returns false if the unlock key is wrong. */
    public synchronized boolean unlock(UnlockKey unlockKey) {
        if (!(content instanceof KeyFile.Content.Locked locked)) {
            throw new IllegalStateException("the keys are not locked");
        }
        var opened = locked.open(unlockKey);
        opened.ifPresent(plainKeys -> {
            keys = plainKeys.stream().map(Key::of).toList();
            activeUnlockKey = Optional.of(unlockKey);
        });
        return opened.isPresent();
    }

    /** Returns the unlock key that encrypts the keys on disk, or empty if they are stored in plaintext. */
    public synchronized Optional<UnlockKey> unlockKey() {
        return activeUnlockKey;
    }

    /**
     * Generates the first key of a new directory. {@code dataExists} is whether data encrypted with an earlier key exists.
     */
    synchronized void ensureKey(boolean dataExists) throws IOException, StoreException {
        if (locked()) {
            throw new StoreException("the key file " + file + " is locked; the swarm's unlock key is required");
        }
        if (!keys.isEmpty()) {
            return;
        }
        if (dataExists) {
            throw new StoreException("the key file " + file
                    + " is missing, and the Raft log cannot be read without it; restore the file from a copy");
        }
        replace(List.of(Key.of(Bytes.of(UnlockKey.random()))), Optional.empty());
    }

    /** Returns the cipher for new data. */
    @Override
    public DataCipher current() {
        return keys.getFirst().cipher;
    }

    /**
     * Returns the cipher with this key ID, or empty if the key is unknown. Takes no lock: Raft reads the log for every
     * heartbeat, even while a large entry is being encrypted, and a leader that is silent for that long loses
     * leadership.
     */
    @Override
    public Optional<DataCipher> byId(byte[] id) {
        return keys.stream().filter(key -> key.hasId(id)).map(Key::cipher).findFirst();
    }

    @Override
    public synchronized byte[] seal(long index, Encoder encoder) {
        var sealed = encoder.encode(current());
        lastEncryptedIndex = Math.max(lastEncryptedIndex, index);
        return sealed;
    }

    /** Records the last index of the log that was just opened. */
    synchronized void onLogOpened(long lastIndex) {
        lastEncryptedIndex = Math.max(lastEncryptedIndex, lastIndex);
        lastOldKeyIndex = lastEncryptedIndex;
    }

    /**
     * Sets, changes or removes the unlock key. Setting one also adds a new data key, so that new data never uses a key
     * that was stored in plaintext or under another unlock key.
     */
    public synchronized void setUnlockKey(Optional<UnlockKey> next) throws IOException {
        if (next.equals(activeUnlockKey)) {
            return;
        }
        var nextKeys = new ArrayList<Key>();
        if (next.isPresent()) {
            nextKeys.add(Key.of(Bytes.of(UnlockKey.random())));
        }
        nextKeys.addAll(keys);
        replace(nextKeys, next);
        lastOldKeyIndex = lastEncryptedIndex;
    }

    /** Whether there are older keys. */
    public synchronized boolean hasOlderKeys() {
        return keys.size() > 1;
    }

    /**
     * Drops the older keys unless any data may still use them. {@code firstIndex} is the first index of the log, and
     * {@code snapshots} holds the snapshots' key IDs.
     */
    synchronized boolean dropOlderKeys(long firstIndex, List<Bytes> snapshots) throws IOException {
        boolean needed = firstIndex <= lastOldKeyIndex
                || snapshots.stream().anyMatch(id -> keys.stream().skip(1).anyMatch(key -> key.hasId(id.toArray())));
        if (needed || !hasOlderKeys()) {
            return false;
        }
        replace(List.of(keys.getFirst()), activeUnlockKey);
        return true;
    }

    private void replace(List<Key> next, Optional<UnlockKey> nextUnlockKey) throws IOException {
        file.write(next.stream().map(Key::key).toList(), nextUnlockKey);
        keys = List.copyOf(next);
        activeUnlockKey = nextUnlockKey;
    }

    /** Reloads the keys after the Raft directory was created without this instance, as by a restore. */
    public synchronized void reload() throws StoreException {
        clear();
        content = file.read();
        if (content instanceof KeyFile.Content.Plaintext(var plainKeys)) {
            keys = plainKeys.stream().map(Key::of).toList();
        }
    }

    /** Clears the keys after the directory and its data have been removed. */
    public synchronized void clear() {
        content = new KeyFile.Content.Missing();
        keys = List.of();
        activeUnlockKey = Optional.empty();
        lastOldKeyIndex = 0;
        lastEncryptedIndex = 0;
    }

    /** Encrypts data that this manager stores outside its log. The result starts with the key ID. */
    public synchronized byte[] seal(byte[] context, byte[] plain) {
        var cipher = current();
        var sealed = cipher.seal(context, plain);
        var envelope = Arrays.copyOf(cipher.id(), DataCipher.ID_BYTES + sealed.length);
        System.arraycopy(sealed, 0, envelope, DataCipher.ID_BYTES, sealed.length);
        return envelope;
    }

    /** Decrypts the output of {@link #seal(byte[], byte[])}. Returns empty if it was modified or its key is unknown. */
    public synchronized Optional<byte[]> open(byte[] context, byte[] envelope) {
        if (envelope.length < DataCipher.ID_BYTES) {
            return Optional.empty();
        }
        return byId(Arrays.copyOf(envelope, DataCipher.ID_BYTES))
                .flatMap(cipher -> cipher.open(
                        context,
                        java.nio.ByteBuffer.wrap(
                                envelope, DataCipher.ID_BYTES, envelope.length - DataCipher.ID_BYTES)));
    }

    /** Whether the data was encrypted with the current key. */
    public synchronized boolean isCurrent(byte[] envelope) {
        return envelope.length >= DataCipher.ID_BYTES
                && keys.getFirst().hasId(Arrays.copyOf(envelope, DataCipher.ID_BYTES));
    }
}
