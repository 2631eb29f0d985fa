// A library for LD_PRELOAD that kills the process directly before its Nth rename. The variable KILL_AT_RENAME contains N.
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>

// NOLINTNEXTLINE(readability-inconsistent-declaration-parameter-name): The C library uses reserved names.
int rename(const char* from, const char* to) {
  static long count = 0;
  const char* limit = getenv("KILL_AT_RENAME");
  if (limit != NULL && ++count == strtol(limit, NULL, 10)) (void)raise(SIGKILL);
  return renameat(AT_FDCWD, from, AT_FDCWD, to);
}
