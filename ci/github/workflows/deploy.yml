# Shows the plan on each pull request, and deploys when it is merged. The repository variables are not secrets.
# An admin lets only this file, on a push to main, deploy:
#
#   stackctl swarm trust add shop --provider github --repository-id ID --role deploy --stack shop \
#     --ref refs/heads/main --event push --workflow .github/workflows/deploy.yml
#   stackctl swarm trust add shop-review --provider github --repository-id ID --role view --stack shop \
#     --event pull_request --workflow .github/workflows/deploy.yml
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
          # The CLI is built from this source, unless there is a client URL or the runner has stackctl.
          source-repository: ${{ vars.STACKCTL_SOURCE_REPOSITORY }}
          source-commit: ${{ vars.STACKCTL_SOURCE_COMMIT }}
          client-url: ${{ vars.STACKCTL_CLIENT_URL }}
          client-sha256: ${{ vars.STACKCTL_CLIENT_SHA256 }}
          stack: shop
