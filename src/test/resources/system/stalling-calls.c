/* Loaded with LD_PRELOAD: delays writes and syncs while a rule exists. See StallingCalls.java. */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <fnmatch.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/uio.h>
#include <unistd.h>

static int read_link(const char *link, char target[PATH_MAX]) {
  ssize_t length = readlink(link, target, PATH_MAX - 1);
  if (length > 0) target[length] = 0;
  return length > 0;
}

/* A rule is a symbolic link whose target is a pattern of paths. */
static int applies(const char *rule, int descriptor) {
  char link[PATH_MAX], pattern[PATH_MAX], file[PATH_MAX];
  snprintf(link, sizeof link, "%s/%s", getenv("STALLING_RULES"), rule);
  if (!read_link(link, pattern)) return 0;
  snprintf(link, sizeof link, "/proc/self/fd/%d", descriptor);
  return read_link(link, file) && fnmatch(pattern, file, 0) == 0;
}

static void before_write(int descriptor) {
  while (applies("WRITES_HANG", descriptor)) usleep(50000);
  if (applies("WRITES_TAKE_4_S", descriptor)) sleep(4);
}

static void before_sync(int descriptor) {
  while (applies("SYNCS_HANG", descriptor)) usleep(50000);
  if (applies("SYNCS_TAKE_20_S", descriptor)) sleep(20);
}

#define REAL(name) ((__typeof__(&name)) dlsym(RTLD_NEXT, #name))

ssize_t write(int descriptor, const void *bytes, size_t length) {
  before_write(descriptor);
  return REAL(write)(descriptor, bytes, length);
}

ssize_t pwrite64(int descriptor, const void *bytes, size_t length, off64_t position) {
  before_write(descriptor);
  return REAL(pwrite64)(descriptor, bytes, length, position);
}

ssize_t writev(int descriptor, const struct iovec *parts, int count) {
  before_write(descriptor);
  return REAL(writev)(descriptor, parts, count);
}

int fsync(int descriptor) {
  before_sync(descriptor);
  return REAL(fsync)(descriptor);
}

int fdatasync(int descriptor) {
  before_sync(descriptor);
  return REAL(fdatasync)(descriptor);
}
