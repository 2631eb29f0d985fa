// A shell removes the quotes from a --set argument, so a string field takes a number or a boolean as it was typed.
#pragma once

#include "text/source.h"
#include "value/value.h"

namespace pvg {

// Converts the numbers and booleans that the source's settings have put into string fields of the resource.
void quote_settings(Value& resource, const Source& source);

}  // namespace pvg
