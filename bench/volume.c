// volume FILE SIZE_MB LATENCY_US IOPS MB_PER_S
// Mounts a file in memory over FILE, which answers like a cloud volume without a volatile cache.
// SIGUSR1 turns the limits on, and SIGUSR2 turns them off. The program ends with the mount.
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <linux/fuse.h>
#include <poll.h>
#include <signal.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/mount.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/uio.h>
#include <time.h>
#include <unistd.h>

enum { MAX_WAITING = 65536, MAX_WRITE_BYTES = 1 << 20, BYTES_PER_OPERATION = 256 << 10 };

struct request {
  double due;
  uint64_t id, offset;
  uint32_t bytes;
  bool is_write;
};

static int fuse;
static char *content;
static uint64_t size;
static double latency, operations_per_second, bytes_per_second, busy_until;
static volatile sig_atomic_t is_limited;
static struct request waiting[MAX_WAITING];
static unsigned first, next;

static double now(void) {
  struct timespec time;
  clock_gettime(CLOCK_MONOTONIC, &time);
  return time.tv_sec + time.tv_nsec * 1e-9;
}

static void on_signal(int number) { is_limited = number == SIGUSR1; }

static void reply(uint64_t id, int error, void *body, size_t bytes) {
  struct fuse_out_header header = {sizeof header + bytes, -error, id};
  struct iovec parts[] = {{&header, sizeof header}, {body, bytes}};
  if (writev(fuse, parts, 2) < 0 && errno != ENOENT) perror("reply");
}

// A request waits for its share of the volume's rate, and then for the latency.
static void reply_later(struct request request) {
  if (is_limited) {
    double time = now(), start = busy_until > time ? busy_until : time;
    double by_count = (request.bytes + BYTES_PER_OPERATION - 1) / BYTES_PER_OPERATION / operations_per_second;
    double by_size = request.bytes / bytes_per_second;
    busy_until = start + (by_count > by_size ? by_count : by_size);
    request.due = start + latency;
  }
  waiting[next++ % MAX_WAITING] = request;
}

static void reply_to_due_requests(void) {
  while (first != next && waiting[first % MAX_WAITING].due <= now()) {
    struct request *request = &waiting[first++ % MAX_WAITING];
    if (request->is_write) {
      struct fuse_write_out written = {.size = request->bytes};
      reply(request->id, 0, &written, sizeof written);
    } else {
      reply(request->id, 0, content + request->offset, request->bytes);
    }
  }
}

static void await_request(void) {
  double seconds = first == next ? 1 : waiting[first % MAX_WAITING].due - now();
  if (seconds > 0) {
    struct timespec limit = {(time_t)seconds, (long)((seconds - (time_t)seconds) * 1e9)};
    ppoll(&(struct pollfd){.fd = fuse, .events = POLLIN}, 1, &limit, NULL);
  }
}

static void serve(struct fuse_in_header *header) {
  uint64_t id = header->unique;
  switch (header->opcode) {
    case FUSE_INIT: {
      struct fuse_init_out limits = {
          .major = 7,
          .minor = 31,
          .flags = FUSE_ASYNC_READ | FUSE_BIG_WRITES | FUSE_ASYNC_DIO | FUSE_MAX_PAGES,
          .max_background = 1024,
          .congestion_threshold = 1024,
          .max_write = MAX_WRITE_BYTES,
          .max_pages = MAX_WRITE_BYTES / 4096};
      reply(id, 0, &limits, sizeof limits);
      break;
    }
    case FUSE_GETATTR:
    case FUSE_SETATTR: {
      struct fuse_attr_out file = {.attr_valid = 1 << 30, .attr = {.ino = 1, .size = size, .mode = S_IFREG | 0600, .nlink = 1}};
      reply(id, 0, &file, sizeof file);
      break;
    }
    case FUSE_OPEN:
      reply(id, 0, &(struct fuse_open_out){0}, sizeof(struct fuse_open_out));
      break;
    case FUSE_READ: {
      struct fuse_read_in *asked = (void *)(header + 1);
      uint64_t left = asked->offset < size ? size - asked->offset : 0;
      reply_later((struct request){.id = id, .offset = asked->offset, .bytes = asked->size < left ? asked->size : left});
      break;
    }
    case FUSE_WRITE: {
      struct fuse_write_in *asked = (void *)(header + 1);
      memcpy(content + asked->offset, asked + 1, asked->size);
      reply_later((struct request){.id = id, .bytes = asked->size, .is_write = true});
      break;
    }
    case FUSE_STATFS:
      reply(id, 0, &(struct fuse_statfs_out){.st = {.bsize = 4096, .frsize = 4096}}, sizeof(struct fuse_statfs_out));
      break;
    case FUSE_RELEASE:
    case FUSE_DESTROY:
      reply(id, 0, NULL, 0);
      break;
    case FUSE_FORGET:
    case FUSE_BATCH_FORGET:
    case FUSE_INTERRUPT:
      break;
    default:
      reply(id, ENOSYS, NULL, 0);
  }
}

int main(int count, char **arguments) {
  if (count != 6) {
    fputs("Usage: volume FILE SIZE_MB LATENCY_US IOPS MB_PER_S\n", stderr);
    return 2;
  }
  size = strtoull(arguments[2], NULL, 10) << 20;
  latency = atof(arguments[3]) * 1e-6;
  operations_per_second = atof(arguments[4]);
  bytes_per_second = atof(arguments[5]) * 1e6;
  content = mmap(NULL, size, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
  prctl(PR_SET_TIMERSLACK, 1);
  prctl(PR_SET_IO_FLUSHER, 1, 0, 0, 0); // Its allocations must not wait for write-back to this volume.
  signal(SIGUSR1, on_signal);
  signal(SIGUSR2, on_signal);

  char options[100];
  fuse = open("/dev/fuse", O_RDWR | O_NONBLOCK);
  snprintf(options, sizeof options, "fd=%d,rootmode=100000,user_id=0,group_id=0,allow_other", fuse);
  if (content == MAP_FAILED || fuse < 0 || mount("volume", arguments[1], "fuse", 0, options) != 0) {
    perror("volume");
    return 1;
  }
  static _Alignas(8) char request[MAX_WRITE_BYTES + 8192];
  for (;;) {
    reply_to_due_requests();
    if (read(fuse, request, sizeof request) >= 0) {
      serve((struct fuse_in_header *)request);
    } else if (errno == ENODEV) {
      return 0;
    } else {
      await_request();
    }
  }
}
