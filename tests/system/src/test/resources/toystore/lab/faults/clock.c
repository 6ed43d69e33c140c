/*
 * Sets the wall clock of one node forward or back on command. This library is loaded with
 * LD_PRELOAD. It intercepts the calls with which the node reads the wall clock. The monotonic clock
 * does not change, just as when a user sets the clock of a machine.
 *
 * TOYCLOCK_DIRECTORY  a directory with one file for each node, named after the node. The file
 *                     contains the offset in nanoseconds as a 64-bit number. This library and
 *                     ClockShim.java map the file into memory. The library does not affect a
 *                     process that is not a node, or whose file is missing.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <fcntl.h>
#include <limits.h>
#include <stdatomic.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

static _Atomic int64_t *offset_ns;

/* Finds the argument after "--node" in the command line, whose arguments are separated by zeros. */
static const char *node_name(char *arguments, ssize_t length) {
  for (char *at = arguments; at < arguments + length; at += strlen(at) + 1) {
    char *next = at + strlen(at) + 1;
    if (strcmp(at, "--node") == 0 && next < arguments + length) {
      return next;
    }
  }
  return NULL;
}

__attribute__((constructor)) static void open_control(void) {
  const char *directory = getenv("TOYCLOCK_DIRECTORY");
  if (directory == NULL) {
    return;
  }
  static char arguments[65536];
  int fd = open("/proc/self/cmdline", O_RDONLY | O_CLOEXEC);
  if (fd < 0) {
    return;
  }
  ssize_t length = 0;
  ssize_t more;
  while (length < (ssize_t)sizeof arguments - 1 &&
         (more = read(fd, arguments + length, sizeof arguments - 1 - length)) > 0) {
    length += more;
  }
  close(fd);
  const char *node = node_name(arguments, length);
  char path[PATH_MAX];
  if (node == NULL || snprintf(path, sizeof path, "%s/%s", directory, node) >= (int)sizeof path) {
    return;
  }
  fd = open(path, O_RDONLY | O_CLOEXEC);
  if (fd < 0) {
    return;
  }
  void *at = mmap(NULL, sizeof(int64_t), PROT_READ, MAP_SHARED, fd, 0);
  close(fd);
  if (at != MAP_FAILED) {
    offset_ns = at;
  }
}

static int64_t offset(void) {
  return offset_ns == NULL ? 0 : atomic_load(offset_ns);
}

static void add(struct timespec *time) {
  int64_t ns = time->tv_nsec + offset() % 1000000000;
  time->tv_sec += offset() / 1000000000 + (ns >= 1000000000) - (ns < 0);
  time->tv_nsec = (ns + 1000000000) % 1000000000;
}

int clock_gettime(clockid_t clock, struct timespec *time) {
  static int (*real)(clockid_t, struct timespec *);
  if (real == NULL) {
    *(void **)&real = dlsym(RTLD_NEXT, "clock_gettime");
  }
  int result = real(clock, time);
  if (result == 0 && (clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE)) {
    add(time);
  }
  return result;
}

int gettimeofday(struct timeval *restrict now, void *restrict zone) {
  struct timespec time;
  (void)zone;
  int result = clock_gettime(CLOCK_REALTIME, &time);
  now->tv_sec = time.tv_sec;
  now->tv_usec = time.tv_nsec / 1000;
  return result;
}

time_t time(time_t *at) {
  struct timespec now;
  clock_gettime(CLOCK_REALTIME, &now);
  if (at != NULL) {
    *at = now.tv_sec;
  }
  return now.tv_sec;
}
