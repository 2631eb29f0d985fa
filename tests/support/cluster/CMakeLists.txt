# The compiled parts of the in-memory cluster. The client and the clock run inside shell scripts, so they are built without sanitizers.
add_executable(cluster_client client.c)
add_library(cluster_clock MODULE clock.c)
set_target_properties(cluster_client cluster_clock PROPERTIES C_EXTENSIONS ON C_VISIBILITY_PRESET default COMPILE_OPTIONS "" LINK_OPTIONS "")
