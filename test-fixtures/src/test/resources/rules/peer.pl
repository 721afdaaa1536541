use strict; use warnings; use IO::Socket::INET; use IO::Socket::IP; use IO::Select;
# serve NAME PORT [ADDRESS]: tells its name and the client's address for each line and datagram. After the line "stay" it never closes its side;
#   the line "release" has it say "late" on all such connections.
# ask tcp|udp HOST PORT [COUNT [FROM]]: what each new connection hears. With FROM, they use consecutive source ports.
# talk tcp|udp HOST PORT [FROM]: one connection, from that port; passes on what it reads, and tells the answers. "shut" closes its side, "hear" only listens.
# A HOST or ADDRESS with colons is of IPv6. Without an ADDRESS both kinds are served.
my ($verb, @a) = @ARGV; $| = 1; $SIG{PIPE} = 'IGNORE';
if ($verb eq 'serve') {
    my ($name, $port, $address) = @a;
    my $ipv4 = ($address // '') =~ /:/ ? undef : $address;
    my $tcp = IO::Socket::INET->new(LocalAddr => $ipv4, LocalPort => $port, Listen => 64, ReuseAddr => 1) or die $!;
    my $tcp6 = defined $ipv4 ? 0 : IO::Socket::IP->new(LocalHost => '::', LocalPort => $port, Listen => 64, ReuseAddr => 1, V6Only => 1) || 0;
    my $udp6 = defined $ipv4 ? 0 : IO::Socket::IP->new(LocalHost => '::', LocalPort => $port, Proto => 'udp', V6Only => 1) || 0;
    # Last: who sees it in the kernel's list knows that all listen.
    my $udp = IO::Socket::INET->new(LocalAddr => $ipv4, LocalPort => $port, Proto => 'udp') or die $!;
    my $all = IO::Select->new($tcp, $udp, $tcp6 || (), $udp6 || ());
    my %stay;
    while (1) {
        for my $s ($all->can_read) {
            if ($s == $tcp || $s == $tcp6) { my $c = $s->accept or next; $all->add($c); }
            elsif ($s == $udp) { my $from = $udp->recv(my $x, 100); my (undef, $ip) = sockaddr_in($from); $udp->send("$name " . inet_ntoa($ip), 0, $from); }
            elsif ($s == $udp6) { my $from = $udp6->recv(my $x, 100); $udp6->send("$name " . $udp6->peerhost, 0, $from); }
            elsif (sysread($s, my $x, 100)) {
                $stay{$s} = $s if $x =~ /stay/;
                if ($x =~ /release/) { syswrite($_, "late\n") for values %stay; }
                syswrite($s, "$name " . ($s->peerhost // '?') . "\n");
            }
            else { $all->remove($s); close $s unless $stay{$s}; }
        }
    }
}
sub kind { $_[0] =~ /:/ ? 'IO::Socket::IP' : 'IO::Socket::INET' }
my ($proto, $host, $port, $count) = @a;
if ($verb eq 'talk') {
    my $s = kind($host)->new(PeerAddr => $host, PeerPort => $port, Proto => $proto, Timeout => 5, $a[3] ? (LocalPort => $a[3], ReuseAddr => 1) : ()) or die $!;
    while (my $line = <STDIN>) {
        if ($line eq "shut\n") { shutdown $s, 1; print $line; next; }
        if ($line ne "hear\n") { syswrite($s, $line); }
        elsif (!IO::Select->new($s)->can_read(5)) { print "silence\n"; next; }
        my $length = sysread($s, my $answer, 100);
        chomp $answer if $length;
        print $length ? "$answer\n" : "ended\n";
    }
    exit;
}
for (1 .. $count // 1) {
    my $s = kind($host)->new(PeerAddr => $host, PeerPort => $port, Proto => $proto, Timeout => 1.5, $a[4] ? (LocalPort => $a[4]++) : ());
    if (!$s) { print $!{ECONNREFUSED} ? "refused\n" : $!{ETIMEDOUT} ? "timeout\n" : "$!\n"; next; }
    syswrite($s, "x\n");
    if (!IO::Select->new($s)->can_read(1.5)) { print "silence\n"; next; }
    if (defined sysread($s, my $answer, 100)) { chomp $answer; print "$answer\n"; } else { print $!{ECONNREFUSED} ? "refused\n" : "$!\n"; }
}
