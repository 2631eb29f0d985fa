# What keeps a cluster running: derived settings, capacity and placement rules, start scripts, and the repair of a full volume.
foreach(name IN ITEMS settings rules start_scripts repair)
  pravegagen_script_test(longevity_${name} cli ${CMAKE_CURRENT_SOURCE_DIR}/${name}.py $<TARGET_FILE:pravegagen>)
endforeach()
