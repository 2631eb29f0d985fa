#include "fleet/overlay_server.h"

#include <sys/socket.h>
#include <sys/uio.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <csignal>
#include <cstring>
#include <exception>

namespace cli {

namespace {

constexpr std::string_view kName = "<overlay process>";
constexpr std::size_t kMaxMessageBytes = std::size_t{1} << 30U;

// A request is a sequence of fields, each prefixed with its size: the objects, then the name and the config of each overlay.
void append_field(std::string& request, std::string_view field) {
  const std::size_t size = field.size();
  request.append(reinterpret_cast<const char*>(&size), sizeof size).append(field);
}

std::string_view take_field(std::string_view& request) {
  std::size_t size = 0;
  request.remove_prefix(request.copy(reinterpret_cast<char*>(&size), sizeof size));
  const std::string_view field = request.substr(0, size);
  request.remove_prefix(field.size());
  return field;
}

// A one-byte message with room for one file descriptor.
struct DescriptorMessage {
  DescriptorMessage() {
    header.msg_iov = &data;
    header.msg_iovlen = 1;
    header.msg_control = control.data();
    header.msg_controllen = CMSG_SPACE(sizeof(int));
  }
  DescriptorMessage(const DescriptorMessage&) = delete;
  DescriptorMessage& operator=(const DescriptorMessage&) = delete;

  char byte = 0;
  iovec data = {&byte, 1};
  alignas(cmsghdr) std::array<char, 64> control{};
  msghdr header{};
};

bool send_descriptor(int socket, int descriptor) {
  DescriptorMessage message;
  cmsghdr* rights = CMSG_FIRSTHDR(&message.header);
  rights->cmsg_level = SOL_SOCKET;
  rights->cmsg_type = SCM_RIGHTS;
  rights->cmsg_len = CMSG_LEN(sizeof descriptor);
  std::memcpy(CMSG_DATA(rights), &descriptor, sizeof descriptor);
  return sendmsg(socket, &message.header, 0) == 1;
}

// Returns -1 when the other end is closed.
int receive_descriptor(int socket) {
  DescriptorMessage message;
  int descriptor = -1;
  if (recvmsg(socket, &message.header, 0) != 1) return descriptor;
  if (const cmsghdr* rights = CMSG_FIRSTHDR(&message.header)) std::memcpy(&descriptor, CMSG_DATA(rights), sizeof descriptor);
  return descriptor;
}

// The reply is the answer followed by one byte, 1 for success and 2 for failure, so that a truncated reply is recognized.
[[noreturn]] void handle(int connection, const pvg::OverlayFunction& function) {
  std::signal(SIGCHLD, SIG_DFL);
  try {
    std::string request;
    if (read_all(connection, kName, kMaxMessageBytes, request)) _exit(1);
    std::string_view rest = request;
    const std::string objects(take_field(rest));
    std::vector<pvg::Overlay> overlays;
    while (!rest.empty()) overlays.push_back({std::string(take_field(rest)), std::string(take_field(rest))});
    std::string answer;
    const bool ok = function(objects, overlays, answer);
    _exit(write_all(connection, answer + (ok ? '\1' : '\2'), kName) ? 1 : 0);
  } catch (const std::exception&) {
    _exit(1);
  }
}

// Runs until the parent closes the control socket or exits.
[[noreturn]] void serve(int control, const pvg::OverlayFunction& function) {
  std::signal(SIGCHLD, SIG_IGN);  // The system reaps the handlers.
  for (int connection = receive_descriptor(control); connection >= 0; connection = receive_descriptor(control)) {
    if (fork() == 0) {
      close(control);
      handle(connection, function);
    }
    close(connection);
    if (write_all(control, "+", kName)) break;
  }
  _exit(0);
}

}  // namespace

OverlayServer::OverlayServer(const pvg::OverlayFunction& function) {
  std::array<int, 2> ends{};
  if (socketpair(AF_UNIX, SOCK_STREAM, 0, ends.data()) != 0) {
    start_failure_ = failure_text("start", kName);
    return;
  }
  process_ = fork();
  if (process_ == 0) {
    close(ends[0]);
    serve(ends[1], function);
  }
  if (process_ < 0) start_failure_ = failure_text("start", kName);
  close(ends[1]);
  control_ = ends[0];
}

OverlayServer::~OverlayServer() {
  if (control_ >= 0) close(control_);
  if (process_ > 0) waitpid(process_, nullptr, 0);
}

Failure OverlayServer::connect(int& connection) {
  if (start_failure_) return start_failure_;
  const std::lock_guard lock(mutex_);
  std::array<int, 2> ends{};
  if (socketpair(AF_UNIX, SOCK_STREAM, 0, ends.data()) != 0) return failure_text("start", kName);
  // The descriptor stays open here until the server confirms it, because macOS can discard a socket that is only in transit.
  char confirmation = 0;
  const bool sent = send_descriptor(control_, ends[1]) && read(control_, &confirmation, 1) == 1;
  close(ends[1]);
  if (!sent) {
    close(ends[0]);
    return "the process that applies overlays has stopped";
  }
  connection = ends[0];
  return std::nullopt;
}

bool OverlayServer::apply(std::string_view objects, const std::vector<pvg::Overlay>& overlays, std::string& answer) {
  std::string request;
  append_field(request, objects);
  for (const pvg::Overlay& overlay : overlays) {
    append_field(request, overlay.name);
    append_field(request, overlay.config);
  }
  int connection = -1;
  Failure failure = connect(connection);
  answer.clear();
  if (!failure) {
    failure = write_all(connection, request, kName);
    shutdown(connection, SHUT_WR);
    if (!failure) failure = read_all(connection, kName, kMaxMessageBytes, answer);
    close(connection);
  }
  if (!failure && !answer.ends_with('\1') && !answer.ends_with('\2')) failure = "the process that applies overlays has stopped";
  if (failure) {
    answer = *failure;
    return false;
  }
  const bool ok = answer.back() == '\1';
  answer.pop_back();
  return ok;
}

}  // namespace cli
#include "cli/request.h"
