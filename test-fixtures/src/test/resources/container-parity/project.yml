services:
  app:
    container_name: shop-application
    expose: [80]
    volumes: ["./data:/data", "./private.conf:/private.conf:ro", "./theme:/theme"]
