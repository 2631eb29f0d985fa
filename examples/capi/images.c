/* Lists the container images in the rendered objects. */
#include <pravegagen/pravegagen.h>
#include <stdio.h>
#include <string.h>

static const char text[] =
    "apiVersion: zookeeper.pravega.io/v1beta1\n"
    "kind: ZookeeperCluster\n"
    "metadata: {name: zk, namespace: streams}\n";

int main(void) {
  const pvg_input input = {"cluster.yaml", text, sizeof text - 1};
  pvg_options options = PVG_OPTIONS_INIT;
  pvg_result *result = NULL;
  pvg_text output;
  options.format = PVG_FORMAT_TEXT;
  if (pvg_images(&input, 1, &options, &result) != PVG_OK) return 1;
  if (pvg_result_output(result, &output) != PVG_OK) return 1;
  printf("%.*s\n", (int)strcspn(output.data, "\n"), output.data);
  pvg_result_free(result);
  return 0;
}
/* Prints:
zookeeper:3.9.6
*/
