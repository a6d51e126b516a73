package dev.penstock.peers.systems;

import dev.penstock.peers.measure.Receiver;
import dev.penstock.peers.process.Testbed;
import dev.penstock.peers.report.Work;
import software.amazon.awssdk.core.util.VersionInfo;

/** Penstock with the AWS SDK, which signs each request and checks each MD5. */
final class PenstockSqs extends PenstockCluster {

    PenstockSqs(Testbed testbed) throws Exception {
        super(testbed, null);
    }

    @Override
    public String description() {
        return "AWS SDK " + VersionInfo.SDK_VERSION + "; fsync on a quorum";
    }

    @Override
    public boolean offers(Work work) {
        return work == Work.BY_10;
    }

    @Override
    public Receiver receiver(String queue, int batch) throws InterruptedException {
        return sdkReceiver(queue, batch);
    }
}
