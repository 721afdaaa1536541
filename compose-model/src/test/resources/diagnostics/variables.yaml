services:
  web:
    image: "registry.example/web:${TAG:?set TAG to the version}"
    command: echo ${5}
    deploy:
      replicas: ${WORD}
      labels:
        owner: "$OWNER"
        users: "${USERNAME?not set}:${HASHED_PASSWORD?not set}"
