# Shows the plan on each pull request, and deploys when it is merged. The four repository variables are not secrets.
name: deploy

on:
  pull_request:
  push:
    branches: [main]

permissions:
  contents: read
  id-token: write

concurrency: deploy-${{ github.ref }}

jobs:
  stack:
    # Pull requests from forks get no OIDC token.
    if: github.event_name == 'push' || github.event.pull_request.head.repo.full_name == github.repository
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
      - uses: ./.github/actions/stackctl
        with:
          host: ${{ vars.STACKCTL_HOST }}
          ca-digest: ${{ vars.STACKCTL_CA_DIGEST }}
          client-url: ${{ vars.STACKCTL_CLIENT_URL }}
          client-sha256: ${{ vars.STACKCTL_CLIENT_SHA256 }}
          stack: shop
