// JAVA_OPTS of the Pravega servers: JVM options and properties in one line.
#pragma once

#include <initializer_list>
#include <string>
#include <string_view>

#include "schema/table.h"

namespace pvg {

// The user's JVM options over the cluster's name, each property as -Dname=value, all sorted bytewise: pravega-operator
// controllers/pravega_segmentstore.go MakeSegmentstoreConfigMap, controllers/pravega_controller.go MakeControllerConfigMap.
[[nodiscard]] TextList java_options(std::string_view cluster, const TextList& jvm_options,
                                    std::initializer_list<const TextMap*> properties);
[[nodiscard]] TextList sorted_java_options(TextList merged, std::initializer_list<const TextMap*> properties);

// The options as the images' start scripts have to find them in a variable: they split it at blanks and then run it through
// `eval`, so what a shell would take for its own is quoted. Only ${NAME} is left to it, the container's variable.
[[nodiscard]] std::string start_script_text(TextList options);
[[nodiscard]] std::string start_script_text(std::string_view value);

}  // namespace pvg
