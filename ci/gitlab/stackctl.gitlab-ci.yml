# Shows the plan on each merge request, and deploys the default branch. Include this file, and set these variables:
#
#   STACKCTL_IMAGE      the client image in your registry
#   STACKCTL_HOST       the managers, as tcp://HOST[:PORT], separated by commas
#   STACKCTL_CA_DIGEST  the output of: stackctl swarm ca --digest
#   STACKCTL_STACK      the name of the stack
#
# An admin lets only a push to main deploy. --workflow names the top-level pipeline file, not this included one:
#
#   stackctl swarm trust add shop --provider gitlab --repository-id ID --role deploy --stack shop \
#     --ref refs/heads/main --event push --workflow .gitlab-ci.yml
#   stackctl swarm trust add shop-review --provider gitlab --repository-id ID --role view --stack shop \
#     --event merge_request_event --workflow .gitlab-ci.yml

variables:
  # If the default is missing, compose.yaml, compose.yml or docker-compose.yaml is used.
  # With --project in STACKCTL_OPTIONS, an empty value finds the files as Compose does. The client image cannot build images.
  STACKCTL_COMPOSE_FILES: docker-compose.yml
  STACKCTL_RULE: ""
  STACKCTL_OPTIONS: ""
  STACKCTL_DEPLOY_OPTIONS: --strict-images --on-failure rollback --timeout 15m

.stackctl:
  image: $STACKCTL_IMAGE
  id_tokens:
    STACKCTL_ID_TOKEN:
      aud: stackctl:$STACKCTL_CA_DIGEST
  before_script:
    # Outside the project directory, so that the certificate cannot end up in a cache or an artifact.
    - export STACKCTL_CERTIFICATE="$(mktemp -d)/job.pem"
    - stackctl swarm trust login --rule "$STACKCTL_RULE"
    - |
      if [ "$STACKCTL_COMPOSE_FILES" = docker-compose.yml ]; then
        for file in docker-compose.yml compose.yaml compose.yml docker-compose.yaml; do
          if [ -e "$file" ]; then STACKCTL_COMPOSE_FILES=$file; break; fi
        done
      fi
    - stackctl diff ${STACKCTL_COMPOSE_FILES:+-c "$STACKCTL_COMPOSE_FILES"} -o markdown $STACKCTL_OPTIONS -- "$STACKCTL_STACK" > stackctl-plan.md

stackctl-diff:
  extends: .stackctl
  stage: test
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event" && $CI_MERGE_REQUEST_SOURCE_PROJECT_ID == $CI_PROJECT_ID
  script:
    - cat stackctl-plan.md
  artifacts:
    expose_as: stackctl plan
    paths: [stackctl-plan.md]

stackctl-deploy:
  extends: .stackctl
  stage: deploy
  resource_group: stackctl-$STACKCTL_STACK
  # GitLab keeps an older pipeline from overwriting a newer deploy only in a job with an environment.
  environment: $STACKCTL_STACK
  rules:
    - if: $CI_PIPELINE_SOURCE == "push" && $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH
  script:
    - stackctl deploy ${STACKCTL_COMPOSE_FILES:+-c "$STACKCTL_COMPOSE_FILES"} --report junit=stackctl-deploy.xml --message="$CI_COMMIT_TITLE" $STACKCTL_OPTIONS $STACKCTL_DEPLOY_OPTIONS -- "$STACKCTL_STACK"
  artifacts:
    when: always
    paths: [stackctl-plan.md]
    reports:
      junit: stackctl-deploy.xml
