// Makes an object match its manifest, and leaves the field ownership that a later `kubectl apply --server-side` needs.
#pragma once

#include <string>

#include "apply/session.h"
#include "execution/cluster.h"

namespace cli {

// Returns the words of a server-side apply that reads standard input and prints JSON. The default field manager is that of kubectl, so that
// users can alternate between the two commands.
[[nodiscard]] Session::Words server_side_apply(const std::string& field_manager);

[[nodiscard]] Session::Reply update_object(Session& session, const pvg::execution::Write& write);

}  // namespace cli
