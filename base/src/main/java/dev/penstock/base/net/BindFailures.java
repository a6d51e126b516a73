package dev.penstock.base.net;

import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.channels.UnresolvedAddressException;

/** Says why a node cannot listen at an address. A name or an address may only be late, which needs another remedy than a port in use. Pure. */
public final class BindFailures {

    private BindFailures() {}

    /**
     * Returns the cause with its remedy. It goes by the words of the C library.
     *
     * @param setting such as {@code http.bind}
     */
    public static String explain(Throwable failure, String setting) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            String message = String.valueOf(cause.getMessage());
            if (cause instanceof UnresolvedAddressException
                    || cause instanceof UnknownHostException
                    || message.contains("Unresolved address")) {
                return "its name does not resolve. Start the node again when it does, or correct " + setting + ".";
            }
            if (message.contains("assign requested address")) {
                return "no interface of this machine has that address. Start the node again when one has, or correct "
                        + setting + ".";
            }
            if (message.contains("ddress already in use")) {
                return "the address is already in use. Stop the program that listens there, or configure another "
                        + setting + ".";
            }
            if (cause instanceof SocketException && message.contains("Permission denied")) {
                return "this user may not listen there. Configure a port from 1024 on in " + setting + ".";
            }
        }
        return failure.getMessage() + ". Check " + setting + ".";
    }
}
