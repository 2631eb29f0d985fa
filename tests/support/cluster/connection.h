// The client side of the protocol that gateway.py describes.
#pragma once

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

enum { kBrokenGateway = 70 };

// Sends a request, and returns the stream from which the reply can be read.
static inline FILE* send_request(const char* request, size_t size) {
  struct sockaddr_un address = {.sun_family = AF_UNIX};
  const char* path = getenv("CLUSTER_SOCKET");
  if (path == NULL || strlen(path) >= sizeof address.sun_path) _exit(kBrokenGateway);
  memcpy(address.sun_path, path, strlen(path) + 1);
  const int connection = socket(AF_UNIX, SOCK_STREAM, 0);
  if (connection < 0 || connect(connection, (struct sockaddr*)&address, sizeof address) != 0) _exit(kBrokenGateway);
  if (write(connection, request, size) != (ssize_t)size) _exit(kBrokenGateway);
  shutdown(connection, SHUT_WR);
  FILE* reply = fdopen(connection, "r");
  if (reply == NULL) _exit(kBrokenGateway);
  return reply;
}
