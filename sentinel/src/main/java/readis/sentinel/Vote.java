package readis.sentinel;

/// A sentinel's most recent vote in the elections for one master.
///
/// @param candidate the ID of the sentinel that received the vote, or [#NO_CANDIDATE]
record Vote(String candidate, long epoch) {

    /// The wire form of "no candidate". The file stores only a vote's epoch, so this is also the candidate after a restart.
    static final String NO_CANDIDATE = "*";
    static final Vote NONE = new Vote(NO_CANDIDATE, 0);

    boolean hasCandidate() {
        return !candidate.equals(NO_CANDIDATE);
    }

    /// The epoch stays used up, but the vote no longer counts for any candidate.
    Vote withoutCandidate() {
        return new Vote(NO_CANDIDATE, epoch);
    }
}
