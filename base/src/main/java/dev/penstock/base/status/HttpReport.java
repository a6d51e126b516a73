package dev.penstock.base.status;

import dev.penstock.base.tls.CertificateEnd;
import java.util.List;

/**
 * What happened on a node's HTTP port within the last {@link #WINDOW_SECONDS}.
 *
 * @param reloadFails whether the files hold a new certificate that cannot be used
 * @param limitsReached names of the limits that clients have reached
 * @param denied number of requests that were refused with 401 or 403
 */
public record HttpReport(CertificateEnd certificate, boolean reloadFails, List<String> limitsReached, long denied) {

    /** Two attempts to reload a certificate fit in. */
    public static final int WINDOW_SECONDS = 10;

    public HttpReport {
        limitsReached = List.copyOf(limitsReached);
    }
}
