// A Job that finds out whether a stream can be made, which is later than that the controller answers: segment stores
// must serve, and bookies take what these write. It makes one in a scope of its own, looks at it, and takes both away
// again.
#pragma once

#include <string>

#include "compare/object_difference.h"
#include "value/value.h"

namespace pvg {

struct StreamCheck {
  std::string cluster;
  const ComparedObject* controller = nullptr;  // its Deployment: image, accounts of users and the like are taken from it
  const ComparedObject* service = nullptr;     // what clients of the controller connect to
  bool tls = false;
  std::string credentials;  // a Secret with the keys pravega.client.auth.method and pravega.client.auth.token; empty:
                            // none are asked for
  Value job_metadata = {};  // See Platform::job_metadata.
};

[[nodiscard]] Value stream_check_job(const StreamCheck& check);

}  // namespace pvg
