# Delays frames on a bridge, as tc's netem does, for kernels without netem. A frame for the hardware
# address 02:78:X goes to 02:77:X after the delay. Ends when its standard input ends.
#
# perl delay.pl NAME BRIDGE DELAY_MS JITTER_MS
use strict;
use warnings;
use Time::HiRes qw(time);

my ($name, $bridge, $delay_ms, $jitter_ms) = @ARGV;
my ($TUNSETIFF, $TUNSETOFFLOAD) = (0x400454ca, 0x400454d0);
my $TAP_WITH_OFFLOAD_HEADER = 0x5002;
my $CHECKSUM_AND_SEGMENTATION = 0x3;    # TCP hands over 64 KB at once, as to a network card.
my ($DESTINATION, $SOURCE) = (10, 16);    # Positions in a frame, behind the offload header.
my ($DIRECT, $DELAYED) = ("\x02\x77", "\x02\x78");
my $MAX_FRAME_BYTES = 66_000;
my $MAX_WAITING = 20_000;    # Frames; more are lost, as in a full queue of a router.

open(my $tap, '+<', '/dev/net/tun') or die "/dev/net/tun: $!";
binmode($tap);
ioctl($tap, $TUNSETIFF, pack('Z16 S x22', $name, $TAP_WITH_OFFLOAD_HEADER)) or die "$name: $!";
ioctl($tap, $TUNSETOFFLOAD, $CHECKSUM_AND_SEGMENTATION) or die "$name: $!";
# A new address would disturb the browsers of other tests. Fails on a kernel without IPv6.
system('ip', 'link', 'set', $name, 'addrgenmode', 'none');
system('ip', 'link', 'set', $name, 'txqueuelen', $MAX_WAITING, 'master', $bridge, 'up') == 0
  or die "$name in $bridge";

my @waiting;    # [when due, frame], the next one first

sub receive {
  sysread($tap, my $frame, $MAX_FRAME_BYTES) or return;
  return if substr($frame, $DESTINATION, 2) ne $DELAYED || @waiting >= $MAX_WAITING;
  substr($frame, $DESTINATION, 2, $DIRECT);
  substr($frame, $SOURCE, 2, $DELAYED);    # Otherwise the bridge would look for the sender here.
  my $due = time() + ($delay_ms + rand() * $jitter_ms) / 1_000;
  my $place = @waiting;
  $place-- while $place > 0 && $waiting[$place - 1][0] > $due;
  splice(@waiting, $place, 0, [$due, $frame]);
}

$| = 1;
print "ready\n";

while (1) {
  my $timeout = @waiting ? $waiting[0][0] - time() : undef;
  $timeout = 0 if defined $timeout && $timeout < 0;
  my $ready = '';
  vec($ready, $_, 1) = 1 for fileno(STDIN), fileno($tap);
  next if select($ready, undef, undef, $timeout) < 0;
  exit 0 if vec($ready, fileno(STDIN), 1) && !sysread(STDIN, my $nothing, 1);
  receive() if vec($ready, fileno($tap), 1);
  syswrite($tap, shift(@waiting)->[1]) while @waiting && $waiting[0][0] <= time();
}
