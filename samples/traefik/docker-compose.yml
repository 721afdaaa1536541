# Traefik as a reverse proxy for a cluster. It discovers services on any node by their labels.
#
#   stackctl network create --driver overlay traefik-public
#   stackctl deploy -c samples/traefik/docker-compose.yml traefik
#   curl -H 'Host: whoami.example.com' http://ANY-NODE/
#
# Traefik also discovers services in other stacks, if they are on traefik-public and have labels like those of `whoami`.

version: "3.8"

services:
  traefik:
    image: traefik:v3.5.0
    command:
      - --providers.swarm.endpoint=unix:///run/stackctl/docker.sock
      - --providers.swarm.exposedByDefault=false
      - --providers.swarm.network=traefik-public
      - --entryPoints.web.address=:80
    # Mount the directory, not the socket: the daemon recreates the socket when it restarts.
    volumes:
      - /run/stackctl:/run/stackctl:ro
    networks: [traefik-public]
    ports:
      - "80:80"
    deploy:
      placement:
        constraints: [node.role == manager]     # only managers can list services

  whoami:
    image: traefik/whoami:v1.11
    networks: [traefik-public]
    deploy:
      replicas: 2
      labels:
        traefik.enable: "true"
        traefik.http.routers.whoami.rule: Host(`whoami.example.com`)
        traefik.http.services.whoami.loadbalancer.server.port: "80"
        # Route to the service's virtual IP, which is always current. Traefik notices task changes only after some seconds.
        traefik.swarm.lbswarm: "true"

networks:
  traefik-public:
    external: true
