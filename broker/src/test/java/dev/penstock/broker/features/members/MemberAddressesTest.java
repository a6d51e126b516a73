package dev.penstock.broker.features.members;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class MemberAddressesTest {

    private final Map<String, InetAddress> names = new HashMap<>();
    private final AtomicLong nanos = new AtomicLong();
    private final MemberAddresses members =
            new MemberAddresses(() -> List.of("a", "b"), this::resolve, Runnable::run, nanos::get);

    private InetAddress[] resolve(String host) throws UnknownHostException {
        InetAddress address = names.get(host);
        if (address == null) {
            throw new UnknownHostException(host);
        }
        return new InetAddress[] {address};
    }

    private static InetAddress address(int last) throws UnknownHostException {
        return InetAddress.getByAddress(new byte[] {10, 0, 0, (byte) last});
    }

    @Test
    void shouldKnowAMemberThatCameLaterOrBackWithAnotherAddress() throws UnknownHostException {
        names.put("a", address(1));
        assertThat(members.get()).containsExactly(address(1));

        names.put("a", address(2));
        names.put("b", address(3));
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(10));

        assertThat(members.get()).containsExactlyInAnyOrder(address(2), address(3));
    }

    @Test
    void shouldTakeNobodyOnThisMachineForAMember() {
        names.put("a", InetAddress.getLoopbackAddress());

        assertThat(members.get()).isEmpty();
    }
}
