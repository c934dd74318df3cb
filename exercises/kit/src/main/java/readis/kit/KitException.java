package readis.kit;

import readis.report.NotGraded;

/// Something about an exercise or a call of the grader is wrong, and the message says what: no bug of the kit's.
public final class KitException extends RuntimeException {

    public KitException(String message) {
        super(message);
    }

    KitException(NotGraded cause) {
        super(cause.getMessage(), cause);
    }
}
