# Shows the plan on each merge request, and deploys the default branch. Include this file, and set these variables:
#
#   STACKCTL_HOST               the managers, as tcp://HOST[:PORT], separated by commas
#   STACKCTL_CA_DIGEST          the output of: stackctl swarm ca --digest
#   STACKCTL_STACK              the name of the stack
#   STACKCTL_SOURCE_REPOSITORY  the Git URL of stackctl, from which the jobs build the CLI
#   STACKCTL_SOURCE_COMMIT      a full commit ID in that repository
#   STACKCTL_CACHE_SECRET       a random value, as a protected and masked variable of the project; without it, each deploy builds the CLI
#
# Instead of the last three, you can set STACKCTL_IMAGE to the client image in your registry.
#
# To build images, let both jobs extend .stackctl-docker in your own file:
#
#   stackctl-diff: {extends: .stackctl-docker}
#   stackctl-deploy: {extends: .stackctl-docker}
#
# An admin lets only a push to main deploy. --workflow names the top-level pipeline file, not this included one:
#
#   stackctl swarm trust add shop --provider gitlab --repository-id ID --role deploy --stack shop \
#     --ref refs/heads/main --event push --workflow .gitlab-ci.yml
#   stackctl swarm trust add shop-review --provider gitlab --repository-id ID --role view --stack shop \
#     --event merge_request_event --workflow .gitlab-ci.yml

variables:
  STACKCTL_IMAGE: maven:3.10.0-eclipse-temurin-25
  STACKCTL_DOCKER_IMAGE: docker:28.5.1-dind
  # With --project in STACKCTL_OPTIONS, auto uses the files of the stack's last deploy, and a first deploy finds them as Compose does.
  # Otherwise it is the first of docker-compose.yml, compose.yaml, compose.yml and docker-compose.yaml that exists.
  STACKCTL_COMPOSE_FILES: auto
  STACKCTL_RULE: ""
  STACKCTL_OPTIONS: ""
  STACKCTL_DEPLOY_OPTIONS: --strict-images --timeout 15m

.stackctl:
  image: $STACKCTL_IMAGE
  id_tokens:
    STACKCTL_ID_TOKEN:
      aud: stackctl:$STACKCTL_CA_DIGEST
  cache:
    paths: [.stackctl-client.tar]
    when: always
  before_script:
    - |
      if ! command -v stackctl >/dev/null; then
        stackctl_fail() { echo "$1" >&2; exit 1; }
        [ -n "${STACKCTL_SOURCE_REPOSITORY-}" ] ||
          stackctl_fail 'there is no stackctl on the PATH: set STACKCTL_SOURCE_REPOSITORY and STACKCTL_SOURCE_COMMIT, or set STACKCTL_IMAGE to the client image'
        expr "x${STACKCTL_SOURCE_COMMIT-}" : 'x[0-9a-f]\{40\}$' >/dev/null ||
          stackctl_fail 'STACKCTL_SOURCE_COMMIT must be a commit ID of 40 digits, because a branch or a tag can move: use the output of "git rev-parse HEAD"'
        case $(echo "${STACKCTL_SOURCE_REPOSITORY%/}" | tr '[:upper:]' '[:lower:]' | sed 's/\.git$//') in
          . | *[:/]"$(echo "$CI_PROJECT_PATH" | tr '[:upper:]' '[:lower:]')")
            stackctl_fail 'STACKCTL_SOURCE_REPOSITORY names the repository of this pipeline: name the repository of stackctl instead' ;;
        esac

        # A cache must be in the project directory. It leaves that during the job, so that --project cannot upload it.
        stackctl_work=$(mktemp -d)
        stackctl_archive=$stackctl_work/client.tar
        stackctl_prefix=$stackctl_work/$STACKCTL_SOURCE_COMMIT-$(uname -s)-$(uname -m)
        export XDG_CACHE_HOME="$stackctl_work/cache"
        [ ! -f .stackctl-client.tar ] || mv .stackctl-client.tar "$stackctl_archive"
        trap '[ ! -f "$stackctl_archive" ] || mv "$stackctl_archive" "$CI_PROJECT_DIR/.stackctl-client.tar"; rm -rf "$stackctl_work"' EXIT
        if [ "$STACKCTL_CACHE_POLICY" != pull-push ]; then
          echo 'This job restores no cache. To keep the CLI, protect the branch, and set STACKCTL_CACHE_SECRET as a protected and masked variable.'
          rm -f "$stackctl_archive"
        fi
        if [ ! -f "$stackctl_archive" ] || ! tar -xf "$stackctl_archive" -C "$stackctl_work" || [ ! -x "$stackctl_prefix/bin/stackctl" ]; then
          rm -rf "$stackctl_archive" "$stackctl_prefix"
          (
            git -c init.defaultBranch=main init --quiet "$stackctl_work/source"
            cd "$stackctl_work/source" || exit
            # Only this GitLab gets the job's token. The runner sets a private CA only for its own checkout.
            GIT_TERMINAL_PROMPT=0 git ${CI_SERVER_TLS_CA_FILE:+-c "http.$CI_SERVER_URL.sslCAInfo=$CI_SERVER_TLS_CA_FILE"} \
              -c "credential.$CI_SERVER_URL.helper=!printf 'username=gitlab-ci-token\npassword=%s\n' \"\$CI_JOB_TOKEN\"; :" \
              fetch --quiet --depth 1 -- "$STACKCTL_SOURCE_REPOSITORY" "$STACKCTL_SOURCE_COMMIT" ||
              stackctl_fail "cannot fetch the commit $STACKCTL_SOURCE_COMMIT: check STACKCTL_SOURCE_REPOSITORY and STACKCTL_SOURCE_COMMIT, and that this job may read that repository"
            git -c core.autocrlf=false checkout --quiet --detach "$STACKCTL_SOURCE_COMMIT"
            # An empty Maven repository, because another job may have written ~/.m2. The build needs no token.
            export MAVEN_OPTS="${MAVEN_OPTS-} -Dmaven.repo.local=$stackctl_work/maven" MAVEN_ARGS="${MAVEN_ARGS-} -Dmaven.repo.local=$stackctl_work/maven"
            unset STACKCTL_ID_TOKEN
            ./install --client --prefix "$stackctl_prefix"
          )
          [ "$STACKCTL_CACHE_POLICY" != pull-push ] || tar -cf "$stackctl_archive" -C "$stackctl_work" "${stackctl_prefix##*/}"
        fi
        export PATH="$stackctl_prefix/bin:$PATH"
      fi
    - |
      if [ -n "${STACKCTL_DOCKER_PROGRAMS-}" ]; then
        # The service copies its programs before it starts the engine, so they are complete once that answers.
        stackctl_docker=$(mktemp -d) stackctl_attempts=0
        until { cp "$STACKCTL_DOCKER_PROGRAMS/docker" "$stackctl_docker/" && "$stackctl_docker/docker" version; } >"$stackctl_docker/log" 2>&1; do
          stackctl_attempts=$((stackctl_attempts + 1))
          if [ "$stackctl_attempts" = 60 ]; then
            cat "$stackctl_docker/log" >&2
            echo "the docker service does not answer: the runner must be privileged, and share the volume $STACKCTL_DOCKER_PROGRAMS with its services" >&2
            exit 1
          fi
          sleep 1
        done
        mkdir -p "${DOCKER_CONFIG:-$HOME/.docker}/cli-plugins"
        cp "$STACKCTL_DOCKER_PROGRAMS/docker-buildx" "${DOCKER_CONFIG:-$HOME/.docker}/cli-plugins/"
        export PATH="$stackctl_docker:$PATH"
      fi
    # Outside the project directory, so that the certificate cannot end up in a cache or an artifact.
    - export STACKCTL_CERTIFICATE="$(mktemp -d)/job.pem"
    - stackctl swarm trust login --rule "$STACKCTL_RULE"
    - |
      # stackctl_choose_files OPTION...: sets stackctl_files. A project gets none, so that the CLI chooses them.
      stackctl_choose_files() {
        stackctl_files=$STACKCTL_COMPOSE_FILES
        if [ "$stackctl_files" = auto ]; then
          stackctl_files=docker-compose.yml
          for option in "$@"; do
            case $option in
              -c* | --compose-file*) stackctl_files=docker-compose.yml; break ;;
              --project | --project=true) stackctl_files= ;;
            esac
          done
        fi
        if [ "$stackctl_files" = docker-compose.yml ]; then
          for file in docker-compose.yml compose.yaml compose.yml docker-compose.yaml; do
            if [ -e "$file" ]; then stackctl_files=$file; break; fi
          done
        fi
      }
      stackctl_failed() {
        [ "$1" != 8 ] ||
          echo 'The deploy would do harm, so nothing was changed. Correct the cause, or add the token above to x-accept in the compose file.' >&2
        exit "$1"
      }
    - stackctl_choose_files $STACKCTL_OPTIONS
    - stackctl diff ${stackctl_files:+-c "$stackctl_files"} -o markdown $STACKCTL_OPTIONS -- "$STACKCTL_STACK" > stackctl-plan.md

# Adds a Docker Engine. The job's image has no Docker CLI, so the service shares its own, which is statically linked, along with its certificates.
.stackctl-docker:
  extends: .stackctl
  services:
    - name: $STACKCTL_DOCKER_IMAGE
      alias: docker
      entrypoint:
        - sh
        - -ec
        - |
          mkdir -p /certs/client
          cp -f /usr/local/bin/docker /usr/local/libexec/docker/cli-plugins/docker-buildx /certs/client/
          exec dockerd-entrypoint.sh
  variables:
    DOCKER_HOST: tcp://docker:2376
    DOCKER_TLS_CERTDIR: /certs
    DOCKER_TLS_VERIFY: "1"
    DOCKER_CERT_PATH: /certs/client
    STACKCTL_DOCKER_PROGRAMS: /certs/client
    # The engine requests the registries' tokens itself, because the client image has no CA certificates for Buildx.
    BUILDKIT_NO_CLIENT_TOKEN: "true"

stackctl-diff:
  extends: .stackctl
  stage: test
  variables:
    STACKCTL_CACHE_POLICY: pull-push
  cache:
    key: stackctl-diff-$STACKCTL_SOURCE_COMMIT
    policy: $STACKCTL_CACHE_POLICY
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
  # A merge request's pipeline can write the protected caches if a maintainer starts it, and a restored cache can replace any file of the project.
  # This job therefore restores only a cache whose key such a pipeline cannot know. The policy "push" restores nothing.
  variables:
    STACKCTL_CACHE_POLICY: push
    CACHE_FALLBACK_KEY: ""
  cache:
    key: stackctl-deploy-$STACKCTL_SOURCE_COMMIT-$STACKCTL_CACHE_SECRET
    policy: $STACKCTL_CACHE_POLICY
  rules:
    - if: >-
        $CI_PIPELINE_SOURCE == "push" && $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH && $CI_COMMIT_REF_PROTECTED == "true" && $STACKCTL_CACHE_SECRET &&
        ($CACHE_FALLBACK_KEY == null || $CACHE_FALLBACK_KEY == "")
      variables:
        STACKCTL_CACHE_POLICY: pull-push
    - if: $CI_PIPELINE_SOURCE == "push" && $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH
  script:
    - stackctl_choose_files $STACKCTL_OPTIONS $STACKCTL_DEPLOY_OPTIONS
    - stackctl deploy ${stackctl_files:+-c "$stackctl_files"} --report junit=stackctl-deploy.xml --message="$CI_COMMIT_TITLE" $STACKCTL_OPTIONS $STACKCTL_DEPLOY_OPTIONS -- "$STACKCTL_STACK" || stackctl_failed $?
  artifacts:
    when: always
    paths: [stackctl-plan.md]
    reports:
      junit: stackctl-deploy.xml
