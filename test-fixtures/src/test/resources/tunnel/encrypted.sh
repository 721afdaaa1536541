# Two nodes with a cable between them, which is listened to. Runs in test-fixtures/emulated-machine.
# Its arguments are the command of a node.
scratch=$(mktemp -d)
in_node() { node=$1; shift; ip netns exec "node$node" "$@"; }
# What it waits for comes, or the whole machine is ended from outside.
await() { until "$@" >/dev/null 2>&1; do sleep 0.1; done; }

ip netns add node1
ip netns add node2
ip link add eth0 netns node1 type veth peer name eth0 netns node2
# The second node advertises a secondary address, from which the kernel does not send by default.
ip -n node2 address add 172.31.0.102/24 dev eth0
for node in 1 2; do
  ip -n node$node link set lo up
  ip -n node$node address add 172.31.0.$node/24 dev eth0
  ip -n node$node link set eth0 up
  # Whoever is strict about where packets come from is so about these, too.
  in_node $node sh -c 'echo 1 > /proc/sys/net/ipv4/conf/all/rp_filter'
done

in_node 1 "$@" 1 2 1390 >$scratch/first-1 2>&1 &
first=$!
in_node 2 "$@" 2 1 1390 || exit
wait $first || { cat $scratch/first-1; exit; }
cat $scratch/first-1

bridge=$(ip -n node1 -o link show type bridge | cut -d' ' -f2 | tr -d :)
ip netns exec node1 tcpdump -Z root -ni eth0 -U -w $scratch/wire 2>$scratch/listens-wire &
on_wire=$!
ip netns exec node1 tcpdump -Z root -ni "$bridge" -U -w $scratch/inside 2>$scratch/listens-inside &
inside=$!
await grep -q listening $scratch/listens-wire
await grep -q listening $scratch/listens-inside

(while :; do echo SECRET-IN-THE-CLEAR; done) | head -c 400000 >$scratch/text
# The end of its own input would end the connection.
sleep 600 | in_node 2 busybox nc -l -p 7000 >$scratch/got &
await in_node 2 sh -c 'busybox netstat -ltn | grep -q :7000'
in_node 1 busybox nc 10.50.0.2 7000 <$scratch/text &
await cmp $scratch/text $scratch/got
in_node 1 busybox ping -c 1 -W 5 -s 1362 10.50.0.2 >$scratch/ping || cat $scratch/ping
# As after a restart of the daemon.
in_node 1 "$@" 1 2 1390 || exit
in_node 1 busybox ping -c 1 -W 5 10.50.0.2 >$scratch/again || cat $scratch/again
await grep -aq SECRET-IN-THE-CLEAR $scratch/inside
kill $on_wire $inside
wait $on_wire $inside

seen() { tcpdump -Z root -nr $scratch/wire "$@" 2>/dev/null | wc -l; }
echo "lines that can be read: $(grep -ac SECRET-IN-THE-CLEAR $scratch/inside) inside, $(grep -ac SECRET-IN-THE-CLEAR $scratch/wire) on the wire"
echo "on the wire: $(seen udp port 4788) packets of WireGuard, $(seen ip and not udp port 4788) others, $(seen 'ip[6:2] & 0x3fff != 0') in pieces"
[ "$(grep -ac SECRET-IN-THE-CLEAR $scratch/wire)" = 0 ] && [ "$(seen udp port 4788)" -gt 100 ] && [ "$(seen ip and not udp port 4788)" = 0 ] &&
  [ "$(seen 'ip[6:2] & 0x3fff != 0')" = 0 ] && grep -q ' 0% packet loss' $scratch/ping && grep -q ' 0% packet loss' $scratch/again && echo "RESULT ok"
