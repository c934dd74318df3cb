package readis.storage;

import readis.protocol.Bytes;

/// Where something stands or could stand: a key in a database. Places have an order for the sake of hash tables that hold
/// them: clients choose the keys, and of keys that collide a [java.util.HashMap] makes a tree only when it can compare them.
///
/// @param database the index of the database
/// @param key the key
public record Place(int database, Bytes key) implements Comparable<Place> {

    @Override
    public int compareTo(Place other) {
        int byDatabase = Integer.compare(database, other.database);
        return byDatabase != 0 ? byDatabase : key.compareTo(other.key);
    }
}
