# An invalid property value must give the same diagnostic by every route that can carry it. The test all-routes covers every property.
pravegagen_script_test(routes cli ${CMAKE_CURRENT_SOURCE_DIR}/run.py $<TARGET_FILE:pravegagen> --seed=${PRAVEGAGEN_SEED})
pravegagen_script_test(deployment-routes cli ${CMAKE_CURRENT_SOURCE_DIR}/deployments.py $<TARGET_FILE:pravegagen> --seed=${PRAVEGAGEN_SEED})
pravegagen_pytest(user-settings cli test_user_settings.py SAMPLED)
