package readis.server.check;

/// The program did not do what the stage specifies. The message is written for the program's author.
final class StageFailure extends RuntimeException {

    private static final long serialVersionUID = 1;

    StageFailure(String message) {
        super(message);
    }
}
