// The POSIX functions that the command uses and that wasi-libc does not declare. scripts/wasm includes this header before all sources.
#pragma once

#include <sys/types.h>

extern "C" {
int chmod(const char* path, mode_t mode);
mode_t umask(mode_t mask);
int mkstemp(char* pattern);
char* mkdtemp(char* pattern);
char* realpath(const char* path, char* buffer);
}
