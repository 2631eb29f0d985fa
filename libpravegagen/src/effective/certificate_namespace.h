// The DNS name of a pod contains its namespace, so a generated Certificate has that name only if the input specifies the namespace.
#pragma once

#include "effective/rendered_servers.h"
#include "program/render_config_read.h"

namespace pvg::effective {

// Reports each resource without a namespace whose clients would reject its Certificate.
void check_certificate_namespaces(const Program& program, const RunConfig& config, RenderedServers& servers, Diagnostics& diagnostics);

}  // namespace pvg::effective
