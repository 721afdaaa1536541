# Traefik with certificates from Let's Encrypt. docs/guides/https.md explains each step.
#
#   stackctl network create --driver overlay traefik-public
#   DOMAIN=whoami.example.com EMAIL=you@example.com stackctl deploy -c samples/traefik/https.yml traefik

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
      - --entryPoints.web.http.redirections.entryPoint.to=websecure
      - --entryPoints.websecure.address=:443
      # By default, one open connection delays a stop by 10 s. The site is down meanwhile, because the next task needs the volume.
      - --entryPoints.web.transport.lifeCycle.graceTimeOut=2s
      - --entryPoints.websecure.transport.lifeCycle.graceTimeOut=2s
      - --certificatesResolvers.le.acme.caServer=${ACME_SERVER:-https://acme-v02.api.letsencrypt.org/directory}
      - --certificatesResolvers.le.acme.email=${EMAIL:?set EMAIL to the contact address for your certificates}
      - --certificatesResolvers.le.acme.storage=/certificates/acme.json
      - --certificatesResolvers.le.acme.httpChallenge.entryPoint=web
    security_opt: [label=disable] # SELinux would deny access to the socket.
    volumes:
      - /var/run/docker.sock:/var/run/docker.sock:ro
      - certificates:/certificates
    networks: [traefik-public]
    ports:
      - "80:80"
      - "443:443"
    deploy:
      placement:
        constraints: [node.role == manager]     # only managers list services

  whoami:
    image: traefik/whoami:v1.11
    networks: [traefik-public]
    deploy:
      replicas: 2
      labels:
        - traefik.enable=true
        - traefik.http.routers.whoami.rule=Host(`${DOMAIN:?set DOMAIN to a name that resolves to your nodes}`)
        - traefik.http.routers.whoami.entryPoints=websecure
        - traefik.http.routers.whoami.tls.certResolver=le
        - traefik.http.services.whoami.loadbalancer.server.port=80
        - traefik.swarm.lbswarm=true

volumes:
  certificates:
    # Another manager takes over with the same certificates. Two instances do no harm, so there is no lease,
    # which would stop Traefik whenever the managers lose quorum.
    x-standby: {interval: 30s, failover: auto, wait: 10s, lease: false}

networks:
  traefik-public:
    external: true
