package readis.pubsub;

/// A [Studio] that also has the commands on keys.
class KeyStudio extends Studio {

    @Override
    protected boolean withKeys() {
        return true;
    }
}
