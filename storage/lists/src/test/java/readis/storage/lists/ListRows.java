package readis.storage.lists;

import readis.storage.Rooms;

/// The commands on lists with a small limit, so that tiny lists have all encodings.
final class ListRows {

    /// The commands on lists; a list of more than two elements is a quicklist.
    static final Rooms FEW = withLimit("2");

    private ListRows() {
    }

    /// The commands on lists with this `list-max-listpack-size`.
    static Rooms withLimit(String limit) {
        return (keyspace, clock) -> {
            ListRoom room = new ListRoom(keyspace, clock);
            room.directives().getFirst().set(limit);
            return room.rows();
        };
    }
}
