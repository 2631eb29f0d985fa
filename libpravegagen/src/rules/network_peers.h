// Rules about the addresses and pods that NetworkPolicies and load balancers admit.
#pragma once

#include <vector>

#include "program/address.h"
#include "resources/render_config.h"
#include "resources/resource.h"
#include "schema/context.h"

namespace pvg {

// Warns if the rendered range differs from the written one. With host bits, the user can have meant a single address.
void check_normalized(const AddressRange& range, const FieldPath& path, DecodeContext& context);
void check_address_ranges(const TextList& ranges, const FieldPath& list, DecodeContext& context);
void check_peers(const std::vector<NetworkPolicyPeer>& peers, const FieldPath& list, DecodeContext& context);

// Checks `clients` and `metrics`. The context belongs to the RenderConfig.
void check_policy_peers(const Program& program, const NetworkPolicyConfig& config, DecodeContext& context);

}  // namespace pvg
