services:
  web:
    image: test/echo:1
    restart: unless-stopped
    expose: [80]
    tmpfs: ["/cache:uid=33,exec"]
    volumes: ["./site:/site:ro", "./data:/data", /anonymous]
