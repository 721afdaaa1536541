/*
 * A server, and the client that asks it over TCP and UDP until it is told to stop and counts every request that fails.
 * Both are native, so that a machine with several engines and daemons on it has time for thousands of requests a second, and
 * linked statically, so that they run in a container of any image.
 *
 *   load serve PORT                   answers with 2 bytes; after SIGTERM it closes each connection with its next answer, then ends
 *   load ask HOST PORT FOLDER KIND... begins when FOLDER has a file `begin`, ends with a file `stop`, writes `counts`, then `ended`;
 *                                     while there is a file `pause` it has no connections, and says so with `resting=1`;
 *                                     `begin` holds the number of threads of each kind
 *
 * The kinds of requests: new (a connection each), kept (many on one connection), datagram (a socket each), flow (all from one socket).
 */
#define _GNU_SOURCE
#include <arpa/inet.h>
#include <errno.h>
#include <netdb.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <pthread.h>
#include <signal.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <time.h>
#include <unistd.h>

enum {
  MOST_THREADS_OF_A_KIND = 16,
  PAUSE_MS = 40,
  /* A kept connection is left after so many requests, so that they are spread over all servers again. */
  REQUESTS_OF_CONNECTION = 100,
  LIMIT_MS = 5000,
  /* Who asks by datagrams asks again, as resolvers do; how often that was needed is counted. */
  AGAIN_MS = 1000,
  SLOW_MS = 900,
  FAILURES_TOLD = 200,
  /* How long the server lives after SIGTERM: every kept connection has asked once more by then. */
  GRACE_MS = 2000,
  CONNECTIONS = 4096,
  TEXT = 512
};

static long now_ms(clockid_t clock) {
  struct timespec time;
  clock_gettime(clock, &time);
  return time.tv_sec * 1000L + time.tv_nsec / 1000000;
}

static void pause_ms(int ms) {
  struct timespec time = {ms / 1000, ms % 1000 * 1000000L};
  nanosleep(&time, NULL);
}

static void die(const char *what) {
  perror(what);
  exit(1);
}

/* ---- the server ---- */

static volatile sig_atomic_t leaving;

static void leave(int signal) {
  (void)signal;
  leaving = 1;
}

/* The end of the request that was read last may come with the next packet. */
static struct {
  int length;
  char text[TEXT];
} requests[CONNECTIONS];

static int listening(int type, int port) {
  struct sockaddr_in address = {.sin_family = AF_INET, .sin_port = htons(port), .sin_addr.s_addr = INADDR_ANY};
  int one = 1, fd = socket(AF_INET, type | SOCK_NONBLOCK, 0);
  if (fd < 0 || setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &one, sizeof one) ||
      bind(fd, (struct sockaddr *)&address, sizeof address) || (type == SOCK_STREAM && listen(fd, 1024)))
    die("listen");
  return fd;
}

static void watch(int epoll, int fd) {
  struct epoll_event event = {.events = EPOLLIN, .data.fd = fd};
  if (epoll_ctl(epoll, EPOLL_CTL_ADD, fd, &event)) die("epoll_ctl");
}

static void echo(int fd) {
  char text[TEXT];
  struct sockaddr_storage from;
  socklen_t size = sizeof from;
  for (ssize_t length; (length = recvfrom(fd, text, sizeof text, 0, (struct sockaddr *)&from, &size)) >= 0; size = sizeof from)
    sendto(fd, text, length, 0, (struct sockaddr *)&from, size);
}

/* Whether the connection stays open. */
static int answer(int fd) {
  char *text = requests[fd].text;
  ssize_t got = read(fd, text + requests[fd].length, TEXT - 1 - requests[fd].length);
  if (got <= 0) return got < 0 && errno == EAGAIN;
  requests[fd].length += got;
  text[requests[fd].length] = 0;
  char *end = strstr(text, "\r\n\r\n");
  if (!end) return requests[fd].length < TEXT - 1;
  int last = leaving || strstr(text, "Connection: close");
  requests[fd].length = 0;
  const char *said = last ? "HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: 2\r\n\r\nok"
                          : "HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nok";
  return write(fd, said, strlen(said)) > 0 && !last;
}

static int serve(int port) {
  struct sigaction action = {.sa_handler = leave};
  sigaction(SIGTERM, &action, NULL);
  signal(SIGPIPE, SIG_IGN);
  int epoll = epoll_create1(0), tcp = listening(SOCK_STREAM, port), udp = listening(SOCK_DGRAM, port);
  watch(epoll, tcp);
  watch(epoll, udp);
  for (long end = 0; !end || now_ms(CLOCK_MONOTONIC) < end;) {
    struct epoll_event events[64];
    int count = epoll_wait(epoll, events, 64, 50);
    if (leaving && !end) end = now_ms(CLOCK_MONOTONIC) + GRACE_MS;
    for (int i = 0; i < count; i++) {
      int fd = events[i].data.fd;
      if (fd == udp) {
        echo(udp);
      } else if (fd == tcp) {
        int one = 1;
        for (int client; (client = accept4(tcp, NULL, NULL, SOCK_NONBLOCK)) >= 0;) {
          if (client >= CONNECTIONS) die("too many connections");
          requests[client].length = 0;
          setsockopt(client, IPPROTO_TCP, TCP_NODELAY, &one, sizeof one);
          watch(epoll, client);
        }
      } else if (!answer(fd)) {
        close(fd);
      }
    }
  }
  return 0;
}

/* ---- the client ---- */

struct kind {
  const char *name;
  int type;
  int requests_of_socket;
  long good, failed, slow, again;
};

static struct kind kinds[] = {
    {.name = "new", .type = SOCK_STREAM, .requests_of_socket = 1},
    {.name = "kept", .type = SOCK_STREAM, .requests_of_socket = REQUESTS_OF_CONNECTION},
    {.name = "datagram", .type = SOCK_DGRAM, .requests_of_socket = 1},
    {.name = "flow", .type = SOCK_DGRAM, .requests_of_socket = 1 << 30},
};

static const char *host, *port;
static volatile int stopped, paused;
static int resting;
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static char failures[FAILURES_TOLD][TEXT];
static int failures_told;

/* One request at a time, and where it stands when it fails. */
struct asking {
  struct kind *kind;
  int fd;
  unsigned number;
  long again, end;
  char why[TEXT / 2];
};

__attribute__((format(printf, 2, 3))) static int because(struct asking *asking, const char *format, ...) {
  va_list arguments;
  va_start(arguments, format);
  vsnprintf(asking->why, sizeof asking->why, format, arguments);
  va_end(arguments);
  return 0;
}

static int ready(int fd, short event, long end) {
  struct pollfd waiting = {.fd = fd, .events = event};
  long left = end - now_ms(CLOCK_MONOTONIC);
  return left > 0 && poll(&waiting, 1, left) > 0;
}

/* The name is asked for anew for every connection, as most programs do. A resolver has its own patience, and asks again after 5 s. */
static int connected(struct asking *asking) {
  struct addrinfo hints = {.ai_family = AF_INET, .ai_socktype = asking->kind->type}, *found;
  int error = getaddrinfo(host, port, &hints, &found);
  if (error) return because(asking, "name: %s", gai_strerror(error));
  asking->end = now_ms(CLOCK_MONOTONIC) + LIMIT_MS;
  asking->fd = socket(AF_INET, asking->kind->type | SOCK_NONBLOCK, 0);
  int one = 1, refused = 0;
  socklen_t size = sizeof refused;
  if (asking->kind->type == SOCK_STREAM) setsockopt(asking->fd, IPPROTO_TCP, TCP_NODELAY, &one, sizeof one);
  int result = connect(asking->fd, found->ai_addr, found->ai_addrlen);
  freeaddrinfo(found);
  if (result && errno != EINPROGRESS) return because(asking, "connect: %s", strerror(errno));
  if (result && !ready(asking->fd, POLLOUT, asking->end)) return because(asking, "connect: no answer");
  getsockopt(asking->fd, SOL_SOCKET, SO_ERROR, &refused, &size);
  return refused ? because(asking, "connect: %s", strerror(refused)) : 1;
}

/* 0 when it failed, 1 when it was answered, 2 when that was the last answer of this connection. */
static int asked_stream(struct asking *asking) {
  char text[TEXT];
  int length = snprintf(text, sizeof text, "GET / HTTP/1.1\r\nHost: %s\r\n%s\r\n", host,
                        asking->kind->requests_of_socket == 1 ? "Connection: close\r\n" : "");
  if (write(asking->fd, text, length) != length) return because(asking, "write: %s", strerror(errno));
  for (length = 0; length < TEXT - 1;) {
    if (!ready(asking->fd, POLLIN, asking->end)) return because(asking, "read: no answer");
    ssize_t got = read(asking->fd, text + length, TEXT - 1 - length);
    if (got < 0) return because(asking, "read: %s", strerror(errno));
    if (got == 0) return because(asking, length ? "read: the answer is cut off" : "read: closed without an answer");
    length += got;
    text[length] = 0;
    char *body = strstr(text, "\r\n\r\n");
    if (body && strlen(body) >= 6) {
      if (strncmp(text, "HTTP/1.1 200", 12)) return because(asking, "answered with %.40s", text);
      return strstr(text, "Connection: close") ? 2 : 1;
    }
  }
  return because(asking, "an answer without an end");
}

static int asked_datagram(struct asking *asking) {
  char text[TEXT];
  for (int first = 1; now_ms(CLOCK_MONOTONIC) < asking->end; first = 0) {
    if (!first) asking->again++;
    /* What a datagram before met is told now, and is no answer to this one. */
    if (send(asking->fd, &asking->number, sizeof asking->number, 0) < 0) send(asking->fd, &asking->number, sizeof asking->number, 0);
    long next = now_ms(CLOCK_MONOTONIC) + AGAIN_MS;
    while (ready(asking->fd, POLLIN, next < asking->end ? next : asking->end)) {
      ssize_t got = recv(asking->fd, text, sizeof text, 0);
      if (got == sizeof asking->number && !memcmp(text, &asking->number, got)) return 1;
      if (got < 0 && errno != EAGAIN) return because(asking, "recv: %s", strerror(errno));
    }
  }
  return because(asking, "no answer");
}

static void count(struct asking *asking, int good, long begun) {
  long took = now_ms(CLOCK_MONOTONIC) - begun;
  struct sockaddr_in own = {0};
  socklen_t size = sizeof own;
  if (asking->fd >= 0) getsockname(asking->fd, (struct sockaddr *)&own, &size);
  pthread_mutex_lock(&lock);
  struct kind *kind = asking->kind;
  *(good ? &kind->good : &kind->failed) += 1;
  kind->slow += took >= SLOW_MS;
  kind->again += asking->again;
  if ((!good || asking->again || took >= SLOW_MS) && failures_told < FAILURES_TOLD) {
    long at = now_ms(CLOCK_REALTIME);
    time_t second = at / 1000;
    struct tm time;
    char clock[16];
    strftime(clock, sizeof clock, "%H:%M:%S", gmtime_r(&second, &time));
    snprintf(failures[failures_told++], TEXT, "%s %s.%03ld %s %s:%s from port %d: %s after %ld ms", good ? "slow" : "FAILED", clock,
             at % 1000, kind->name, host, port, ntohs(own.sin_port), good ? "answered" : asking->why, took);
  }
  pthread_mutex_unlock(&lock);
}

static void rest(int one) {
  pthread_mutex_lock(&lock);
  resting += one;
  pthread_mutex_unlock(&lock);
}

static void hang_up(struct asking *asking) {
  if (asking->fd >= 0) close(asking->fd);
  asking->fd = -1;
}

static void *ask(void *argument) {
  struct asking asking = {.kind = argument, .fd = -1};
  int left = 0;
  while (!stopped) {
    if (paused) {
      hang_up(&asking);
      left = 0;
      rest(1);
      while (paused && !stopped) pause_ms(PAUSE_MS);
      rest(-1);
      continue;
    }
    long begun = now_ms(CLOCK_MONOTONIC);
    asking.end = begun + LIMIT_MS;
    int answered = 0;
    asking.again = 0;
    asking.number++;
    if (left > 0 || connected(&asking)) {
      if (left <= 0) left = asking.kind->requests_of_socket;
      answered = asking.kind->type == SOCK_STREAM ? asked_stream(&asking) : asked_datagram(&asking);
    }
    count(&asking, answered, begun);
    left = answered == 1 ? left - 1 : 0;
    if (left <= 0) hang_up(&asking);
    pause_ms(PAUSE_MS);
  }
  return NULL;
}

static int exists(const char *name) { return access(name, F_OK) == 0; }

/* In one step, so that a reader never sees half of it. */
static void write_counts(int threads) {
  FILE *file = fopen("counts.next", "w");
  if (!file) die("counts.next");
  pthread_mutex_lock(&lock);
  for (size_t i = 0; i < sizeof kinds / sizeof *kinds; i++)
    fprintf(file, "%s.good=%ld\n%s.failed=%ld\n%s.slow=%ld\n%s.again=%ld\n", kinds[i].name, kinds[i].good, kinds[i].name,
            kinds[i].failed, kinds[i].name, kinds[i].slow, kinds[i].name, kinds[i].again);
  fprintf(file, "resting=%d\n", resting == threads);
  for (int i = 0; i < failures_told; i++) fprintf(file, "%s\n", failures[i]);
  pthread_mutex_unlock(&lock);
  if (fclose(file) || rename("counts.next", "counts")) die("counts");
}

static struct kind *kind_named(const char *name) {
  for (size_t i = 0; i < sizeof kinds / sizeof *kinds; i++)
    if (!strcmp(kinds[i].name, name)) return &kinds[i];
  fprintf(stderr, "load: no such kind of request: %s\n", name);
  exit(2);
}

/* It may have been started before the servers, or while some of them have yet to listen. */
static void await_server(struct kind *kind) {
  while (!exists("begin")) pause_ms(PAUSE_MS);
  for (int up = 0; !up && !exists("stop"); pause_ms(PAUSE_MS)) {
    struct asking asking = {.kind = kind, .fd = -1};
    up = connected(&asking) && (kind->type == SOCK_STREAM ? asked_stream(&asking) : asked_datagram(&asking));
    if (asking.fd >= 0) close(asking.fd);
  }
}

static int threads_of_a_kind(void) {
  int wanted = 0;
  FILE *file = fopen("begin", "r");
  if (!file || fscanf(file, "%d", &wanted) != 1 || wanted < 1 || wanted > MOST_THREADS_OF_A_KIND) die("the number in begin");
  fclose(file);
  return wanted;
}

int main(int count, char **words) {
  if (count == 3 && !strcmp(words[1], "serve")) return serve(atoi(words[2]));
  if (count < 6 || strcmp(words[1], "ask") || count - 5 > (int)(sizeof kinds / sizeof *kinds)) {
    fprintf(stderr, "usage: load serve PORT | load ask HOST PORT FOLDER KIND...\n");
    return 2;
  }
  signal(SIGPIPE, SIG_IGN);
  host = words[2];
  port = words[3];
  if (chdir(words[4])) die(words[4]);
  for (int i = 5; i < count; i++) await_server(kind_named(words[i]));
  int of_a_kind = threads_of_a_kind();
  pthread_t threads[MOST_THREADS_OF_A_KIND * (sizeof kinds / sizeof *kinds)];
  int started = 0;
  for (int i = 5; i < count; i++)
    for (int j = 0; j < of_a_kind; j++)
      if (pthread_create(&threads[started++], NULL, ask, kind_named(words[i]))) die("pthread_create");
  while (!exists("stop")) {
    pause_ms(200);
    paused = exists("pause");
    write_counts(started);
  }
  stopped = 1;
  for (int i = 0; i < started; i++) pthread_join(threads[i], NULL);
  write_counts(started);
  fclose(fopen("ended", "w"));
  return 0;
}
