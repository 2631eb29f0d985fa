// Every action there is, once: what the command calls it, what it takes, and what does it. The functions of the C API and pvg_call() are
// ways to it.
#pragma once

#include <cstdint>
#include <string_view>

#include "capi/call.h"
#include "capi/capi_result.h"
#include "capi/interface.h"
#include "capi/request.h"
#include "commands/status.h"
#include "schema/context.h"

namespace pvg::capi {

// Needs one that there is.
[[nodiscard]] const Action& action_of(std::string_view function);

// Whether the action has the enum pvg_format.
[[nodiscard]] bool has_format(const Action& action, std::int32_t format);

// Tells what of a call its action does not take, or misses.
void check_call(const Call& call, DecodeContext& context);

// Of a call that was checked.
[[nodiscard]] const Action& action_of(const Call& call);
[[nodiscard]] Request request_of(const Call& call);

void report_status(const Watched& watched, std::int32_t format, pvg_result& made);

}  // namespace pvg::capi
