package dev.penstock.storage.backup;

import java.io.IOException;

/** Another process works in the target, so nothing was changed. */
public final class TargetBusyException extends IOException {

    private static final long serialVersionUID = 1L;

    TargetBusyException(String message) {
        super(message);
    }
}
