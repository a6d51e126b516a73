# Passes frames between two tap devices, each after a delay: for kernels without netem. Ends when its standard input closes.
# Arguments: the delay in seconds, and the names of the two devices.
use strict;
use warnings;
use Time::HiRes qw(clock_gettime CLOCK_MONOTONIC);

my ($TUNSETIFF, $IFF_TAP_NO_PI) = (0x400454ca, 0x1002);
my ($delay, @names) = @ARGV;
my @taps = map {
    open(my $tap, '+<:raw', '/dev/net/tun') or die "/dev/net/tun: $!";
    my $request = pack('Z16 s x22', $_, $IFF_TAP_NO_PI);
    ioctl($tap, $TUNSETIFF, $request) or die "$_: $!";
    $tap;
} @names;
syswrite(STDOUT, "ready\n");

my $watched = '';
vec($watched, fileno($_), 1) = 1 for @taps, \*STDIN;
my @queue;    # [when it is due, where it goes, frame]
while (1) {
    my $now = clock_gettime(CLOCK_MONOTONIC);
    while (@queue && $queue[0][0] <= $now) {
        my (undef, $tap, $frame) = @{ shift @queue };
        syswrite($tap, $frame);
    }
    next if select(my $readable = $watched, undef, undef, @queue ? $queue[0][0] - $now : undef) <= 0;
    exit if vec($readable, fileno(STDIN), 1);
    for my $side (grep { vec($readable, fileno($taps[$_]), 1) } 0, 1) {
        sysread($taps[$side], my $frame, 65536) or next;
        push @queue, [clock_gettime(CLOCK_MONOTONIC) + $delay, $taps[1 - $side], $frame];
    }
}
