# What keeps a cluster running: derived settings, capacity and placement rules, start scripts, and the repair of a full volume.
pravegagen_pytest(longevity cli .)
