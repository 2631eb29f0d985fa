// Finds the fields of an overlaid Kubernetes object that the API server would reject or ignore.
#pragma once

#include "schema/context.h"
#include "value/value.h"

namespace pvg {

// Checks the built-in kinds that pravegagen generates. Objects of other kinds are not checked.
void check_object_fields(const Value& object, DecodeContext& context);

}  // namespace pvg
