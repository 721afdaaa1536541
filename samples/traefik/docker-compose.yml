# Traefik as the HTTP entry point of a cluster. It discovers services on all nodes by their labels.
#
#   stackctl network create --driver overlay traefik-public
#   stackctl deploy -c samples/traefik/docker-compose.yml traefik
#   curl -H 'Host: whoami.example.com' http://ANY-NODE/
#
# Traefik also routes to services of other stacks that are on traefik-public and have labels like those of `whoami`.
# https.yml is the same stack with certificates from Let's Encrypt.

version: "3.8"

services:
  traefik:
    image: traefik:v3.7.1
    command:
      - --global.checkNewVersion=false
      - --providers.swarm.endpoint=unix:///var/run/docker.sock
      - --providers.swarm.exposedByDefault=false
      - --providers.swarm.network=traefik-public
      - --providers.swarm.refreshSeconds=3
      - --entryPoints.web.address=:80
    security_opt: [label=disable] # SELinux would deny access to the socket.
    volumes:
      - /var/run/docker.sock:/var/run/docker.sock:ro
    networks: [traefik-public]
    ports:
      - "80:80"
    deploy:
      placement:
        constraints: [node.role == manager]     # only managers list services

  whoami:
    image: traefik/whoami:v1.11
    networks: [traefik-public]
    deploy:
      replicas: 2
      labels:
        traefik.enable: "true"
        traefik.http.routers.whoami.rule: Host(`whoami.example.com`)
        traefik.http.services.whoami.loadbalancer.server.port: "80"
        # Use the service's virtual IP. Traefik's own list of tasks is up to 15 s old, so requests would fail during updates.
        traefik.swarm.lbswarm: "true"

networks:
  traefik-public:
    external: true
