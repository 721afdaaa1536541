# Functions that make hosts out of namespaces, each with an address 192.0.2.N, and containers on bridges of theirs. PEER is the server of the containers.
mount -t tmpfs tmpfs /run
mkdir -p /run/netns
ip link set lo up
ip link add lab0 type bridge
ip link set lab0 up

# host N: with a way to the world, which leads nowhere.
host() {
  ip netns add h$1
  ip link add p$1 type veth peer name eth0 netns h$1
  ip link set p$1 master lab0 up
  ip -n h$1 address add 192.0.2.$1/24 dev eth0
  ip -n h$1 link set eth0 up
  ip -n h$1 link set lo up
  ip -n h$1 route add default via 192.0.2.254
  ip netns exec h$1 sh -c 'echo 1 > /proc/sys/net/ipv4/ip_forward'
}

# bridge N NAME SUBNET: on host N, as an engine makes it; its gateway is SUBNET.24N.
bridge() {
  ip -n h$1 link add $2 type bridge
  ip -n h$1 address add $3.24$1/24 dev $2
  ip -n h$1 link set $2 mtu 1450 up
  ip netns exec h$1 nft "table ip engine { chain post { type nat hook postrouting priority 100; ip saddr $3.0/24 oifname != $2 masquerade; }; }"
}

mac() { printf '02:42:%02x:%02x:%02x:%02x' $(echo $1 | tr . ' '); }

# container N BRIDGE ADDRESS NAME: serves port 80, tcp and udp, with its name and what it sees of the client.
container() {
  ip netns add $4
  ip -n h$1 link add v$4 type veth peer name eth0 netns $4
  ip -n h$1 link set v$4 mtu 1450 master $2 up
  ip -n $4 link set eth0 address $(mac $3) mtu 1450 up
  ip -n $4 address add $3/24 dev eth0
  ip -n $4 link set lo up
  ip -n $4 route add default via ${3%.*}.24$1
  ip netns exec $4 perl "$PEER" serve $4 80 > /dev/null 2>&1 &
  until ip netns exec $4 grep -q ':0050 ' /proc/self/net/udp; do sleep 0.05; done
}

# Its name has at most 15 characters.
vx() { echo vx-${1#br-}; }

# tunnel N BRIDGE ID, reach N DEVICE ADDRESS M: the address is behind host M.
tunnel() {
  ip -n h$1 link add $(vx $2) type vxlan id $3 dstport 4789 nolearning proxy
  ip -n h$1 link set $(vx $2) mtu 1450 master $2 up
}
reach() {
  ip netns exec h$1 bridge fdb replace $(mac $3) dev $2 dst 192.0.2.$4 self permanent
  ! ip -n h$1 link show $2 | grep -q master || ip netns exec h$1 bridge fdb replace $(mac $3) dev $2 master static
  ip -n h$1 neigh replace $3 lladdr $(mac $3) dev $2 nud permanent
}

# transit N: this host's interface on the way by which hosts pass on connections.
transit() {
  ip -n h$1 link add vx-transit address $(mac 198.19.0.$1) type vxlan id 16777215 dstport 4789 nolearning
  ip -n h$1 link set vx-transit mtu 1450 up
  ip -n h$1 address add 198.19.0.$1/16 dev vx-transit
}
