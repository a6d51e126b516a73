package dev.penstock.cluster.machines;

import dev.penstock.testkit.TestPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Network namespaces of Linux on one bridge: each a machine of its own as far as the network goes, with a name that the others
 * know. They are numbered from 1. The bridge has an address too, which is where the test itself and Postgres are. All of it
 * ends with the sandbox. Confined to one thread.
 */
public final class Namespaces {
    private static final String BRIDGE = "hub";
    private static final String NETWORK = "10.213.0.";
    private static final String BRIDGE_ADDRESS = NETWORK + "254";

    /** What {@code ip netns exec} shows to a namespace in place of the files of {@code /etc}. */
    private static final Path SETTINGS = Path.of("/etc/netns");

    private final Sandbox sandbox;
    private final List<String> addresses = new ArrayList<>();
    private final List<Undo> faults = new ArrayList<>();

    private interface Undo {
        void run() throws IOException, InterruptedException;
    }

    private Namespaces(Sandbox sandbox) {
        this.sandbox = sandbox;
    }

    /** A sandbox has one such network. */
    public static Namespaces create(Sandbox sandbox, int count) throws IOException, InterruptedException {
        for (String shared : List.of("/run/netns", SETTINGS.toString())) {
            Shell.run("mount", "-t", "tmpfs", "-o", "X-mount.mkdir", "tmpfs", shared);
        }
        // Without an address of its own a bridge takes that of a port, and changes it when ports come and go.
        Shell.run("ip", "link", "add", "name", BRIDGE, "address", "02:00:00:00:00:fe", "up", "type", "bridge");
        Shell.run("ip", "addr", "add", BRIDGE_ADDRESS + "/24", "dev", BRIDGE);
        Namespaces namespaces = new Namespaces(sandbox);
        for (int i = 0; i < count; i++) {
            namespaces.add();
        }
        return namespaces;
    }

    /** Returns the number of the new namespace. */
    public int add() throws IOException, InterruptedException {
        int number = addresses.size() + 1;
        String name = host(number);
        Shell.run("ip", "netns", "add", name);
        addresses.add(NETWORK + number);
        Shell.run("ip", "link", "add", "name", link(number), "type", "veth", "peer", "name", "eth0", "netns", name);
        Shell.run("ip", "link", "set", "dev", link(number), "master", BRIDGE, "up");
        Shell.run("ip", "-n", name, "addr", "add", address(number) + "/24", "dev", "eth0");
        Shell.run("ip", "-n", name, "link", "set", "eth0", "up");
        Shell.run("ip", "-n", name, "link", "set", "lo", "up");
        publishAddresses();
        return number;
    }

    /** Gives the n-th namespace another address, as a pod gets one; connections to the old one are cut off. */
    public void move(int number) throws IOException, InterruptedException {
        String left = addresses.set(number - 1, NETWORK + (100 + number));
        Shell.run("ip", "-n", host(number), "addr", "del", left + "/24", "dev", "eth0");
        Shell.run("ip", "-n", host(number), "addr", "add", address(number) + "/24", "dev", "eth0");
        publishAddresses();
    }

    /** Writes into the same files, which running processes see. */
    private void publishAddresses() throws IOException {
        StringBuilder hosts = new StringBuilder("127.0.0.1 localhost\n");
        for (int i = 1; i <= addresses.size(); i++) {
            hosts.append(address(i)).append(' ').append(host(i)).append('\n');
        }
        for (int i = 1; i <= addresses.size(); i++) {
            Files.writeString(Files.createDirectories(SETTINGS.resolve(host(i))).resolve("hosts"), hosts);
        }
    }

    /** The name by which the namespaces find the n-th. */
    public String host(int number) {
        return "machine-" + number;
    }

    private static String link(int number) {
        return "m" + number;
    }

    /** The present address of the n-th namespace. */
    public String address(int number) {
        return addresses.get(number - 1);
    }

    public String bridgeAddress() {
        return BRIDGE_ADDRESS;
    }

    public String network() {
        return NETWORK + "0/24";
    }

    /** The command line that runs this command in the n-th namespace. */
    public List<String> inside(int number, List<String> command) {
        List<String> words = new ArrayList<>(List.of("ip", "netns", "exec", host(number)));
        words.addAll(command);
        return words;
    }

    /** Packets from one namespace to another vanish. Those in the other direction arrive. */
    public void drop(int from, int to) throws IOException, InterruptedException {
        dropOnArrival(inside(to, List.of()), "ip saddr " + address(from));
    }

    /** Packets between the two vanish in both directions. */
    public void separate(int one, int other) throws IOException, InterruptedException {
        drop(one, other);
        drop(other, one);
    }

    /** Packets between the namespace and this port of the bridge vanish in both directions. */
    public void dropPort(int number, int port) throws IOException, InterruptedException {
        dropOnArrival(inside(number, List.of()), "ip saddr " + BRIDGE_ADDRESS + " tcp sport " + port);
        dropOnArrival(List.of(), "ip saddr " + address(number) + " tcp dport " + port);
    }

    /** What the namespace sends from this port to the bridge vanishes. */
    public void dropResponses(int number, int port) throws IOException, InterruptedException {
        dropOnArrival(List.of(), "ip saddr " + address(number) + " tcp sport " + port);
    }

    /** All its packets vanish at the same moment. It still answers ARP, because the router of a cloud reports no lost machine. */
    public void unplug(int number) throws IOException, InterruptedException {
        List<String> place = inside(number, List.of());
        String table = "table inet fault" + faults.size();
        String chain = "chain %1$ss { type filter hook %1$s priority 0; policy drop; }; ";
        nft(place, "add " + table + " { " + chain.formatted("input") + chain.formatted("output") + "}");
        faults.add(() -> nft(place, "delete " + table));
    }

    /** The namespace neither gets nor sends packets above 1,000 bytes, as behind a tunnel whose MTU is too small and unknown. */
    public void dropLarge(int number) throws IOException, InterruptedException {
        dropOnArrival(inside(number, List.of()), "iif eth0 meta length > 1000");
        String sent = "ip saddr " + address(number) + " meta length > 1000";
        dropOnArrival(List.of(), sent);
        for (int other = 1; other <= addresses.size(); other++) {
            dropOnArrival(inside(other, List.of()), "iif eth0 " + sent);
        }
    }

    /** The namespace loses this share of the packets that other namespaces send to it. */
    public void lose(int number, int percent) throws IOException, InterruptedException {
        String match = "iif eth0 ip saddr != " + BRIDGE_ADDRESS + " numgen random mod 100 < " + percent;
        dropOnArrival(inside(number, List.of()), match);
    }

    /** A sender would learn of a rule on its own side, because its call fails. */
    private void dropOnArrival(List<String> place, String match) throws IOException, InterruptedException {
        String table = "table inet fault" + faults.size();
        nft(place, "add " + table + " { chain arrivals { type filter hook input priority 0; " + match + " drop; }; }");
        faults.add(() -> nft(place, "delete " + table));
    }

    private void nft(List<String> place, String rules) throws IOException, InterruptedException {
        Path file = Files.writeString(sandbox.scratch().resolve("rules.nft"), rules + "\n");
        List<String> command = new ArrayList<>(place);
        command.addAll(List.of("nft", "-f", file.toString()));
        Shell.run(command);
    }

    /** Resets the open TCP connections of the namespace. */
    public void resetConnections(int number) throws IOException, InterruptedException {
        Shell.run(inside(number, List.of("ss", "--kill", "--tcp", "--numeric", "state", "established")));
    }

    /** Every packet to and from the namespace takes this much longer. */
    public void delay(int number, Duration delay) throws IOException, InterruptedException {
        faults.add(DelayLine.insert(link(number), BRIDGE, delay)::remove);
    }

    /** Limits the rate at which the namespace receives. */
    public void limit(int number, long bitsPerSecond) throws IOException, InterruptedException {
        String link = link(number);
        String rate = bitsPerSecond + "bit";
        Shell.run("tc", "qdisc", "add", "dev", link, "root", "tbf", "rate", rate, "burst", "128kb", "latency", "50ms");
        faults.add(() -> Shell.run("tc", "qdisc", "del", "dev", link, "root"));
    }

    /** Ends all drops, losses, delays and limits. */
    public void heal() throws IOException, InterruptedException {
        while (!faults.isEmpty()) {
            faults.remove(faults.size() - 1).run();
        }
    }

    /** Starts a Postgres that also listens on the bridge, where the namespaces log in with a password. */
    public TestPostgres startPostgres(Sandbox sandbox) throws IOException {
        TestPostgres postgres = new TestPostgres();
        sandbox.watchdog().watchPostgres(postgres.dataDirectory());
        postgres.start("listen_addresses=127.0.0.1," + bridgeAddress());
        return postgres;
    }
}
