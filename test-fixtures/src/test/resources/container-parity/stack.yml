# Swarm mode's virtual IPs need IPVS, which not every kernel has.
version: "3.9"
services:
  app:
    deploy: {endpoint_mode: dnsrr}
