// Preloaded into a daemon, to measure what /proc does not show. The benchmark reads the file $TROUPE_BENCH_METER.
#define _GNU_SOURCE
#include <fcntl.h>
#include <signal.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

static struct readings {
  _Atomic int64_t longest_turn; // CPU nanoseconds between two waits of the event loop
  _Atomic int64_t syncs;
  _Atomic int64_t bytes; // passed to pwrite; write_bytes in /proc counts whole folios of the page cache
  _Atomic int64_t searches; // directories that were made for the probes of a search for stray instances
} * shared;

__attribute__((constructor)) static void map_readings(void) {
  const char* path = getenv("TROUPE_BENCH_METER");
  int file = path != NULL ? open(path, O_RDWR) : -1;
  shared = mmap(NULL, sizeof *shared, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
  if (shared == MAP_FAILED) abort();
  close(file);
}

static int64_t thread_time(void) {
  struct timespec now;
  clock_gettime(CLOCK_THREAD_CPUTIME_ID, &now);
  return now.tv_sec * INT64_C(1000000000) + now.tv_nsec;
}

int epoll_pwait(int poller, struct epoll_event* events, int count, int timeout, const sigset_t* signals) {
  static _Thread_local int64_t turn_began;
  int64_t turn = thread_time() - turn_began;
  if (turn_began != 0 && turn > shared->longest_turn) shared->longest_turn = turn;
  int ready = (int)syscall(SYS_epoll_pwait, poller, events, count, timeout, signals, _NSIG / 8);
  turn_began = thread_time();
  return ready;
}

int epoll_wait(int poller, struct epoll_event* events, int count, int timeout) {
  return epoll_pwait(poller, events, count, timeout, NULL);
}

int mkdir(const char* path, mode_t mode) {
  if (strstr(path, "/glance-") != NULL) ++shared->searches;
  return (int)syscall(SYS_mkdirat, AT_FDCWD, path, mode);
}

int fsync(int file) {
  ++shared->syncs;
  return (int)syscall(SYS_fsync, file);
}

int fdatasync(int file) {
  ++shared->syncs;
  return (int)syscall(SYS_fdatasync, file);
}

ssize_t pwrite64(int file, const void* data, size_t size, off64_t offset) {
  ssize_t written = syscall(SYS_pwrite64, file, data, size, offset);
  if (written > 0) shared->bytes += written;
  return written;
}

ssize_t pwrite(int file, const void* data, size_t size, off_t offset) {
  return pwrite64(file, data, size, offset);
}
