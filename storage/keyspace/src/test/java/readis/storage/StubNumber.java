package readis.storage;

/// An immutable value for the tests of the keyspace, which knows no real data type. It stands for a short string.
final class StubNumber extends Value {

    private final int number;
    private final boolean isShared;

    StubNumber(int number) {
        this(number, false);
    }

    private StubNumber(int number, boolean isShared) {
        this.number = number;
        this.isShared = isShared;
    }

    /// One that many keys may hold, like Redis's small integers.
    static StubNumber shared(int number) {
        return new StubNumber(number, true);
    }

    @Override
    public boolean isShared() {
        return isShared;
    }

    int number() {
        return number;
    }

    @Override
    public String type() {
        return "number";
    }

    @Override
    public String encoding() {
        return "int";
    }

    @Override
    public Value copy() {
        return new StubNumber(number);
    }

    /// Differs for every number, so that accounting for the wrong value shows.
    @Override
    public long weight() {
        return 16L + number;
    }

    @Override
    public void addTo(Fingerprint fingerprint) {
        fingerprint.mix(0).mix(number);
    }
}
