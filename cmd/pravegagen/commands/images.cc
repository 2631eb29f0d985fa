// pravegagen images
#include "cli/messages.h"
#include "cli/options.h"
#include "cli/print_result.h"

namespace cli {

namespace {

// Every Pravega image is reported as unmaintained, so failing on PVG1325 would make --strict unusable with this command.
const OptionRow kImagesStrict = {"strict", "", "", "",
                                 "Treat warnings about the input as errors. Warnings about unmaintained or vulnerable images "
                                 "(PVG1325) remain warnings"};

}  // namespace

Command images_command() {
  return {"images",
          "[FILE|DIR|-]...",
          "List the container images in the rendered manifests",
          "List every container image in the rendered manifests, including the images of init containers, sidecars and Jobs. This "
          "command does not contact a registry.\n\n"
          "It warns about the Pravega, BookKeeper and ZooKeeper images that pravegagen knows to be unmaintained or vulnerable (PVG1325). "
          "It does not scan the images. These warnings do not change the exit code.\n\n"
          "To pin the images, look up their digests with a tool such as crane, and pass the resulting file to --image-lock.\n",
          run_options({kImagesStrict}),
          "  # Pull all images\n"
          "  pravegagen images cluster.yaml | xargs -n1 docker pull\n\n"
          "  # Pin the images to digests\n"
          "  for image in $(pravegagen images cluster.yaml); do\n"
          "    echo \"$image $(crane digest \"$image\")\"\n"
          "  done > images.lock\n"
          "  pravegagen render --image-lock=images.lock cluster.yaml\n\n"
          "  # Generate a software bill of materials\n"
          "  pravegagen images -o cyclonedx --image-lock=images.lock cluster.yaml\n",
          [](const Arguments& arguments) { return print_action(arguments, "images"); }};
}

}  // namespace cli
