// Made by scripts/generate/property-catalogue from the tables in this folder; do not edit. properties.cc says what the words
// mean.
pravega(both, choice, "ThreadLeakDetectionLevel").otherwise("None").one_of("None|Light|Aggressive").strict()
    .since(r(9)).note("debug aid; Aggressive halts JVM"),
pravega(segment_store, int32, "attributeindex.attributeSegment.rolling.size.bytes").otherwise("33554432").in(bytes)
    .at_least(1).strict().alias("attributeindex.attributeSegmentRollingSizeBytes", r(3)).since(r(8)),
pravega(segment_store, int32, "attributeindex.indexPage.size.bytes.max").otherwise("32767").in(bytes).at_least(1024)
    .at_most(32767).strict().alias("attributeindex.maxIndexPageSizeBytes", r(5)).since(r(8)),
pravega(segment_store, int32, "attributeindex.readBlockSize").otherwise("1048576").strict().since(r(3)).removed(r(5))
    .note("removed; inert on later versions"),
pravega(segment_store, int32, "attributeindex.updateCountThresholdForSnapshot").otherwise("50000").strict()
    .since(r(3)).removed(r(5)).note("removed; inert on later versions"),
pravega(segment_store, int32, "autoScale.cache.cleanUp.interval.seconds").otherwise("300").advised(1).strict()
    .alias("autoScale.cacheCleanUpInSeconds", r(3)).since(r(8)).note("unit: seconds"),
pravega(segment_store, int32, "autoScale.cache.expiry.seconds").otherwise("1200").at_least(1).strict()
    .alias("autoScale.cacheExpiryInSeconds", r(3)).since(r(8)).note("unit: seconds"),
pravega(segment_store, boolean, "autoScale.controller.connect.security.auth.enable").otherwise("false").strict()
    .alias("autoScale.authEnabled", r(3)).since(r(8)).note("webhook: must match spec.authentication.enabled"),
pravega(segment_store, boolean, "autoScale.controller.connect.security.tls.enable").otherwise("false").strict()
    .alias("autoScale.tlsEnabled", r(3)).since(r(8)),
pravega(segment_store, path, "autoScale.controller.connect.security.tls.truststore.location")
    .alias("autoScale.tlsCertFile", r(3)).since(r(8)).note("lowercase s in truststore, unlike other keys"),
pravega(segment_store, boolean, "autoScale.controller.connect.security.tls.validateHostName.enable").otherwise("true")
    .strict().alias("autoScale.validateHostName", r(4)).since(r(8)),
pravega(segment_store, uri, "autoScale.controller.connect.uri").otherwise("tcp://localhost:9090")
    .alias("autoScale.controllerUri", r(3)).since(r(8)).effect(Effect::image, 0)
    .note("overridden by image entrypoint (CONTROLLER_URL)"),
pravega(segment_store, int32, "autoScale.cooldown.time.seconds").otherwise("600").strict()
    .alias("autoScale.cooldownInSeconds", r(3)).since(r(8)).note("unit: seconds"),
pravega(segment_store, int32, "autoScale.mute.time.seconds").otherwise("600").strict()
    .alias("autoScale.muteInSeconds", r(3)).since(r(8)).note("unit: seconds"),
pravega(segment_store, text, "autoScale.requestStream.name").otherwise("_requeststream").immutable(Immutable::unknown)
    .alias("autoScale.requestStream", r(3)).since(r(8)),
pravega(segment_store, text, "autoScale.security.auth.token.signingKey.basis").otherwise("secret").secret()
    .alias("autoScale.tokenSigningKey", r(3)).since(r(8))
    .note("must equal controller delegationToken.signingKey.basis"),
pravega(segment_store, int32, "autoScale.threadPool.size").otherwise("10").at_least(1).at_most(10000).strict()
    .alias("autoScale.threadPoolSize", r(5)).since(r(8)),
pravega(segment_store, text, "azure.connect.config.access.key").secret().since(r(13)).removed(r(15))
    .instead("azure.connection.string").note("removed; inert on later versions"),
pravega(segment_store, text, "azure.connection.string").immutable(Immutable::unknown).secret()
    .alias("azure.connectionString", kNever).since(r(13)),
pravega(segment_store, text, "azure.container").immutable(Immutable::data).since(r(13))
    .note("data location, not webhook-enforced"),
pravega(segment_store, boolean, "azure.container.create").otherwise("false").since(r(13))
    .note("creates container at start"),
pravega(segment_store, uri, "azure.endpoint").immutable(Immutable::unknown).since(r(13)),
pravega(segment_store, path, "azure.prefix").otherwise("/").immutable(Immutable::data).since(r(13))
    .note("data location, not webhook-enforced"),
pravega(segment_store, int32, "bookkeeper.ack.quorum.size").otherwise("2").at_least(1).strict()
    .alias("bookkeeper.bkAckQuorumSize", r(3)).since(r(8)).note("operator defaults 3, code 2"),
pravega(segment_store, text, "bookkeeper.connect.security.auth.pwd").immutable(Immutable::data).secret()
    .alias("bookkeeper.bkPass", r(3)).since(r(8)),
pravega(segment_store, boolean, "bookkeeper.connect.security.tls.enable").otherwise("false").strict()
    .alias("bookkeeper.tlsEnabled", r(3)).since(r(8)),
pravega(segment_store, path, "bookkeeper.connect.security.tls.trustStore.location")
    .otherwise("config/client.truststore.jks").alias("bookkeeper.tlsTrustStorePath", r(3)).since(r(8)),
pravega(segment_store, path, "bookkeeper.connect.security.trustStore.pwd.location")
    .alias("bookkeeper.tlsTrustStorePasswordPath", r(4)).since(r(8)).note("no .tls. segment, unlike sibling key"),
pravega(segment_store, choice, "bookkeeper.digest.type.name").otherwise("CRC32C").one_of("CRC32C|MAC|CRC32|DUMMY")
    .immutable(Immutable::unknown).alias("bookkeeper.digestType", r(7)).since(r(8))
    .note("unknown value silently becomes CRC32C"),
pravega(segment_store, int32, "bookkeeper.ensemble.size").otherwise("3").at_least(1).strict()
    .alias("bookkeeper.bkEnsembleSize", r(3)).since(r(8)).note("operator defaults 3"),
pravega(segment_store, path, "bookkeeper.ledger.path").immutable(Immutable::webhook)
    .alias("bookkeeper.bkLedgerPath", r(3)).since(r(8)).note("webhook-immutable"),
pravega(segment_store, int32, "bookkeeper.ledger.size.max").otherwise("1073741824").in(bytes).at_least(1).strict()
    .alias("bookkeeper.bkLedgerMaxSize", r(3)).since(r(8)),
pravega(segment_store, path, "bookkeeper.networkTopology.script.location")
    .otherwise("/opt/pravega/scripts/sample-bookkeeper-topology.sh")
    .alias("bookkeeper.networkTopologyScriptFileName", r(7)).since(r(8)).note("script path inside container"),
pravega(segment_store, int32, "bookkeeper.read.batch.size").otherwise("64").at_least(1).strict()
    .alias("bookkeeper.readBatchSize", r(7)).since(r(8)),
pravega(segment_store, int32, "bookkeeper.read.timeout.milliseconds").otherwise("30000").in(milliseconds).strict()
    .alias("bookkeeper.bkReadTimeoutMillis", kNever).since(r(8)).note("client rounds up to whole seconds"),
pravega(segment_store, int32, "bookkeeper.readTimeoutMillis").otherwise("30000").in(milliseconds).strict().since(r(3))
    .removed(r(8)).instead("bookkeeper.read.timeout.milliseconds")
    .note("renamed read.timeout.milliseconds; alias is bkReadTimeoutMillis"),
pravega(segment_store, int32, "bookkeeper.user.tcp.timeout.milliseconds").otherwise("10000").in(milliseconds).strict()
    .since(r(14)),
pravega(segment_store, int32, "bookkeeper.write.attempts.count.max").otherwise("5").at_least(1).strict()
    .alias("bookkeeper.maxWriteAttempts", r(3)).since(r(8))
    .needs("bookkeeper.write.timeout.milliseconds >= bookkeeper.write.attempts.count.max; bookkeeper.write.timeout.milliseconds * bookkeeper.write.attempts.count.max <= 2147483647"),
pravega(segment_store, int32, "bookkeeper.write.outstanding.bytes.max").otherwise("268435456").in(bytes).at_least(1)
    .strict().alias("bookkeeper.maxOutstandingBytes", r(6, 1)).since(r(8)),
pravega(segment_store, int32, "bookkeeper.write.quorum.racks.count.min").otherwise("2").strict()
    .alias("bookkeeper.minNumRacksPerWriteQuorum", r(7)).since(r(8)),
pravega(segment_store, boolean, "bookkeeper.write.quorum.racks.minimumCount.enable").otherwise("false").strict()
    .alias("bookkeeper.enforceMinNumRacksPerWriteQuorum", r(7)).since(r(8))
    .note("webhook accepts only true, false, empty; false if E=1"),
pravega(segment_store, int32, "bookkeeper.write.quorum.size").otherwise("3").at_least(1).strict()
    .alias("bookkeeper.bkWriteQuorumSize", r(3)).since(r(8)).note("operator defaults 3"),
pravega(segment_store, int32, "bookkeeper.write.timeout.milliseconds").otherwise("60000").in(milliseconds).at_least(1)
    .strict().alias("bookkeeper.bkWriteTimeoutMillis", r(3)).since(r(8)).note("client rounds up to whole seconds"),
pravega(segment_store, int32, "bookkeeper.zk.connect.sessionTimeout.milliseconds").otherwise("10000").in(milliseconds)
    .at_least(1).strict().alias("bookkeeper.zkSessionTimeoutMillis", r(3))
    .alias("bookkeeper.zkConnectionTimeoutMillis", r(3)).since(r(8))
    .note("one key feeds session and connection timeout"),
pravega(segment_store, list, "bookkeeper.zk.connect.uri").otherwise("localhost:2181").immutable(Immutable::unknown)
    .alias("bookkeeper.zkAddress", r(3)).since(r(8)).effect(Effect::image, 0)
    .note("overridden by image entrypoint (BK_ZK_URL or ZK_URL)"),
pravega(segment_store, int32, "bookkeeper.zk.metadata.hierarchy.depth").otherwise("2").at_least(0).at_most(1000)
    .strict().immutable(Immutable::data).alias("bookkeeper.zkHierarchyDepth", r(3)).since(r(8))
    .note("data location, not webhook-enforced"),
pravega(segment_store, path, "bookkeeper.zk.metadata.path").otherwise("/segmentstore/containers")
    .immutable(Immutable::data).alias("bookkeeper.zkMetadataPath", r(3)).since(r(8))
    .note("data location, not webhook-enforced"),
pravega(client, boolean, "cli.channel.auth").otherwise("true").since(r(10)).effect(Effect::cli, 0)
    .note("admin CLI only; inert under operator"),
pravega(client, boolean, "cli.channel.tls").otherwise("false").since(r(10)).effect(Effect::cli, 0)
    .note("admin CLI only; inert under operator"),
pravega(client, boolean, "cli.controller.connect.channel.auth").otherwise("false").since(r(9)).removed(r(10))
    .effect(Effect::cli, 0).note("admin CLI only; renamed"),
pravega(client, boolean, "cli.controller.connect.channel.tls").otherwise("false").since(r(9)).removed(r(10))
    .effect(Effect::cli, 0).note("admin CLI only; renamed"),
pravega(client, text, "cli.controller.connect.credentials.pwd").secret().since(r(9)).removed(r(10))
    .effect(Effect::cli, 0).note("admin CLI only; renamed"),
pravega(client, text, "cli.controller.connect.credentials.username").since(r(9)).removed(r(10)).effect(Effect::cli, 0)
    .note("admin CLI only; renamed"),
pravega(client, text, "cli.controller.connect.grpc.uri").otherwise("localhost:9090").since(r(9))
    .effect(Effect::cli, 0).note("admin CLI only; inert under operator"),
pravega(client, text, "cli.controller.connect.rest.uri").otherwise("localhost:9091").since(r(9))
    .effect(Effect::cli, 0).note("admin CLI only; inert under operator"),
pravega(client, path, "cli.controller.connect.trustStore.location").since(r(9)).removed(r(10)).effect(Effect::cli, 0)
    .note("admin CLI only; renamed"),
pravega(client, text, "cli.credentials.pwd").secret().since(r(10)).effect(Effect::cli, 0)
    .note("admin CLI only; inert under operator"),
pravega(client, text, "cli.credentials.username").since(r(10)).effect(Effect::cli, 0)
    .note("admin CLI only; inert under operator"),
pravega(client, choice, "cli.store.metadata.backend").otherwise("SEGMENTSTORE").one_of("SEGMENTSTORE|ZOOKEEPER")
    .since(r(9)).effect(Effect::cli, 0).note("admin CLI only; parsed, no reader"),
pravega(client, int32, "cli.trustStore.access.token.ttl.seconds").otherwise("10").at_least(1).since(r(10))
    .effect(Effect::cli, 0).note("admin CLI only; parsed, no reader"),
pravega(client, path, "cli.trustStore.location").since(r(10)).effect(Effect::cli, 0)
    .note("admin CLI only; inert under operator"),
pravega(controller, path, "config.file").otherwise("conf/controller.config.properties").alias("conf.file", kNever)
    .note("launcher sets it; conf.file takes precedence"),
pravega(both, list, "configMapVolumeMounts").effect(Effect::operator_reads, 0)
    .note("operator-only: configmap:subpath=mountpath; missing colon or = panics"),
pravega(segment_store, boolean, "containers.data.integrity.checks.enabled").otherwise("false").strict().since(r(13)),
pravega(segment_store, int32, "containers.eventprocessor.iteration.delay.ms").otherwise("1000").in(milliseconds)
    .at_least(1).strict().since(r(10)),
pravega(segment_store, int32, "containers.eventprocessor.operation.timeout.ms").otherwise("5000").in(milliseconds)
    .at_least(1).strict().since(r(10)),
pravega(segment_store, int32, "containers.extended.attribute.cached.count.max").otherwise("4096").at_least(1).strict()
    .alias("containers.maxCachedExtendedAttributeCount", r(3)).since(r(8)),
pravega(segment_store, int32, "containers.metadataStore.init.timeout.seconds").otherwise("30").at_least(1).strict()
    .alias("containers.metadataStoreInitTimeoutSeconds", r(5)).since(r(8)).note("unit: seconds"),
pravega(segment_store, int32, "containers.segment.active.count.max").otherwise("25000").at_least(1).strict()
    .alias("containers.maxActiveSegmentCount", r(3)).since(r(8)),
pravega(segment_store, int32, "containers.segment.eviction.concurrent.count.max").otherwise("2500").at_least(1)
    .strict().alias("containers.maxConcurrentSegmentEvictionCount", r(3)).since(r(8)),
pravega(segment_store, int32, "containers.segment.metadata.expiry.seconds").otherwise("60").at_least(60).strict()
    .alias("containers.segmentMetadataExpirationSeconds", r(3)).since(r(8)).note("unit: seconds"),
pravega(segment_store, int32, "containers.segment.transient.delete.timeout.ms").otherwise("30000").in(milliseconds)
    .at_least(1).strict().since(r(11)),
pravega(segment_store, int32, "containers.storage.snapshot.timeout.seconds").otherwise("60").at_least(1).strict()
    .since(r(9, 1)).note("unit: seconds"),
pravega(controller, text, "controller.cluster.name").otherwise("pravega-cluster").immutable(Immutable::data)
    .alias("controller.service.cluster", r(5)).since(r(8)).note("defaults from CLUSTER_NAME env set by operator"),
pravega(controller, int32, "controller.container.count").otherwise("4").at_least(1).at_most(100000).strict()
    .immutable(Immutable::webhook).alias("controller.containerCount", r(5)).since(r(8))
    .note("webhook-immutable; must equal pravegaservice.container.count"),
pravega(controller, boolean, "controller.dumpStackOnShutdown.enable").otherwise("false").strict()
    .alias("controller.dumpStackOnShutdown", r(5)).since(r(8)),
pravega(controller, int32, "controller.health.frequency.seconds").otherwise("10").at_least(1).strict().since(r(10))
    .note("unit: seconds"),
pravega(controller, boolean, "controller.hostMonitor.enable").otherwise("true").strict()
    .alias("controller.hostMonitorEnabled", r(5)).since(r(8)).needs("controller.hostMonitor.enable")
    .note("without it nobody hands out segment containers"),
pravega(controller, int32, "controller.listCompletedTxn.max.records").otherwise("500").strict().since(r(12)),
pravega(controller, int32, "controller.metrics.dynamicCache.eviction.duration.minutes").otherwise("3").advised(1)
    .at_most(153722867).strict().alias("controller.metrics.dynamicCacheEvictionDurationMinutes", r(5)).since(r(8))
    .needs("controller.metrics.dynamicCache.eviction.duration.minutes > 0 and controller.metrics.dynamicCache.eviction.duration.minutes <= 153722867 if controller.metrics.statistics.enable"),
pravega(controller, int32, "controller.metrics.dynamicCache.size").otherwise("100000").advised(1).strict()
    .alias("controller.metrics.dynamicCacheSize", r(3)).since(r(8))
    .needs("controller.metrics.dynamicCache.size > 0 if controller.metrics.statistics.enable"),
pravega(controller, text, "controller.metrics.influxDB.connect.credentials.pwd").secret()
    .alias("controller.metrics.influxDBPassword", r(5)).since(r(8)),
pravega(controller, text, "controller.metrics.influxDB.connect.credentials.username")
    .alias("controller.metrics.influxDBUserName", r(5)).since(r(8)),
pravega(controller, text, "controller.metrics.influxDB.connect.db.name").otherwise("pravega")
    .alias("controller.metrics.influxDBName", r(5)).since(r(8)),
pravega(controller, uri, "controller.metrics.influxDB.connect.uri").otherwise("http://localhost:8086")
    .alias("controller.metrics.influxDBURI", r(5)).since(r(8)),
pravega(controller, boolean, "controller.metrics.influxDB.reporter.enable").otherwise("false").strict()
    .alias("controller.metrics.enableInfluxDBReporter", r(5)).since(r(8)),
pravega(controller, text, "controller.metrics.influxDB.retention").alias("controller.metrics.influxDBRetention", r(5))
    .since(r(8)),
pravega(controller, int32, "controller.metrics.output.frequency.seconds").otherwise("60").advised(1).strict()
    .alias("controller.metrics.outputFrequencySeconds", r(5)).since(r(8))
    .needs("controller.metrics.output.frequency.seconds > 0 if controller.metrics.statistics.enable"),
pravega(controller, text, "controller.metrics.prefix").otherwise("pravega")
    .alias("controller.metrics.metricsPrefix", r(3)).since(r(8)).effect(Effect::image, 0)
    .note("overridden by image entrypoint (pod HOSTNAME)"),
pravega(controller, boolean, "controller.metrics.prometheus.enable").otherwise("false").strict().since(r(11)),
pravega(controller, boolean, "controller.metrics.statistics.enable").otherwise("false").strict()
    .alias("controller.metrics.enableStatistics", r(3)).since(r(8)).note("controller ignores bare metrics.* keys"),
pravega(controller, text, "controller.metrics.statsD.connect.host").otherwise("localhost")
    .alias("controller.metrics.statsDHost", r(3)).since(r(8)),
pravega(controller, int32, "controller.metrics.statsD.connect.port").otherwise("8125").advised(1).at_most(65535)
    .strict().alias("controller.metrics.statsDPort", r(3)).since(r(8))
    .needs("controller.metrics.statsD.connect.port >= 0 and controller.metrics.statsD.connect.port <= 65535 if controller.metrics.statistics.enable and controller.metrics.statsD.reporter.enable"),
pravega(controller, boolean, "controller.metrics.statsD.reporter.enable").otherwise("false").strict()
    .alias("controller.metrics.enableStatsDReporter", r(5)).since(r(8)),
pravega(controller, int32, "controller.min.bucket.redistribution.interval.in.seconds").otherwise("10").strict()
    .since(r(15)).note("seconds"),
pravega(controller, boolean, "controller.pravegaTables.enable").otherwise("true").strict().immutable(Immutable::data)
    .alias("controller.usePravegaTables", r(5)).since(r(8))
    .needs("controller.pravegaTables.enable if release >= 0.10.0")
    .note("data location, not webhook-enforced; without tables there are no reader groups"),
pravega(controller, int32, "controller.rebalance.interval.seconds.min").otherwise("10").at_least(1).strict()
    .alias("controller.minRebalanceIntervalSeconds", r(5)).since(r(8)).note("unit: seconds"),
pravega(controller, boolean, "controller.request.replyWithStackTraceOnError.enable").otherwise("false").strict()
    .alias("controller.replyWithStackTraceOnError", r(5)).since(r(8)),
pravega(controller, boolean, "controller.request.tracing.enable").otherwise("true").strict()
    .alias("controller.requestTracingEnabled", r(5)).since(r(8)),
pravega(controller, int32, "controller.retention.bucket.count").otherwise("1").at_most(100000).strict()
    .immutable(Immutable::webhook).alias("controller.retention.bucketCount", r(5)).since(r(8))
    .note("webhook-immutable"),
pravega(controller, int32, "controller.retention.frequency.minutes").otherwise("30").strict()
    .alias("controller.retention.frequencyMinutes", r(5)).since(r(8)).note("unit: minutes"),
pravega(controller, int32, "controller.retention.thread.count").otherwise("1").at_least(1).at_most(10000).strict()
    .alias("controller.retention.threadCount", r(5)).since(r(8)),
pravega(controller, text, "controller.scale.request.readerGroup.name").otherwise("scaleGroup")
    .immutable(Immutable::unknown).alias("controller.scale.ReaderGroup", r(5)).since(r(8)),
pravega(controller, text, "controller.scale.request.stream.name").otherwise("_requeststream")
    .immutable(Immutable::unknown).alias("controller.scale.streamName", r(5)).since(r(8)),
pravega(controller, text, "controller.security.auth.delegationToken.signingKey.basis").secret()
    .alias("controller.auth.tokenSigningKey", r(5)).since(r(8))
    .note("must equal autoScale.security.auth.token.signingKey.basis"),
pravega(controller, int32, "controller.security.auth.delegationToken.ttl.seconds").otherwise("600").at_least(-1)
    .strict().alias("controller.auth.accessTokenTtlSeconds", r(6)).since(r(8)).note("unit: seconds; -1: for ever"),
pravega(controller, boolean, "controller.security.auth.enable").otherwise("false").strict()
    .alias("controller.auth.enabled", r(5)).since(r(8))
    .needs("controller.security.auth.delegationToken.signingKey.basis != '' if controller.security.auth.enable")
    .note("operator sets AUTHORIZATION_ENABLED env"),
pravega(controller, boolean, "controller.security.auth.readerGroupStreams.writesWithReadPermissions.enable")
    .otherwise("true").strict().since(r(9)),
pravega(controller, text, "controller.security.auth.token.signingKey.basis").secret().effect(Effect::dead, 0)
    .instead("controller.security.auth.delegationToken.signingKey.basis")
    .note("dead: docs only; code reads delegationToken.signingKey.basis"),
pravega(controller, path, "controller.security.pwdAuthHandler.accountsDb.location")
    .alias("controller.auth.userPasswordFile", r(5)).since(r(8)),
pravega(controller, boolean, "controller.security.tls.enable").otherwise("false").strict()
    .alias("controller.auth.tlsEnabled", r(5)).since(r(8)),
pravega(controller, list, "controller.security.tls.protocolVersion").otherwise("TLSv1.2,TLSv1.3")
    .one_of("TLSv1.2|TLSv1.3").strict().since(r(10)),
pravega(controller, path, "controller.security.tls.server.certificate.location")
    .alias("controller.auth.tlsCertFile", r(5)).since(r(8)),
pravega(controller, path, "controller.security.tls.server.keyStore.location")
    .alias("controller.rest.tlsKeyStoreFile", r(5)).since(r(8)),
pravega(controller, path, "controller.security.tls.server.keyStore.pwd.location")
    .alias("controller.rest.tlsKeyStorePasswordFile", r(5)).since(r(8)),
pravega(controller, path, "controller.security.tls.server.privateKey.location")
    .alias("controller.auth.tlsKeyFile", r(5)).since(r(8)),
pravega(controller, path, "controller.security.tls.trustStore.location").alias("controller.auth.tlsTrustStore", r(5))
    .since(r(8)),
pravega(controller, int32, "controller.segmentstore.connect.channel.timeoutSeconds").otherwise("120").at_least(1)
    .strict().since(r(7, 3)).note("seconds"),
pravega(controller, text, "controller.segmentstore.connect.channel.tls")
    .alias("controller.auth.segmentStoreTlsEnabled", r(6)).since(r(8))
    .note("string; empty follows controller TLS flag"),
pravega(controller, text, "controller.segmentstore.connect.host.nameOrIp").otherwise("localhost")
    .alias("controller.service.hostIp", r(5)).since(r(8)),
pravega(controller, int32, "controller.segmentstore.connect.port").otherwise("12345").advised(1).at_most(65535)
    .strict().alias("controller.service.hostPort", r(5)).since(r(8)).needs("controller.segmentstore.connect.port > 0"),
pravega(controller, text, "controller.server.store.host.type").effect(Effect::dead, 0)
    .note("dead: entrypoint sets it; nothing reads"),
pravega(controller, int32, "controller.service.asyncTaskPool.size").otherwise("80").at_least(1).at_most(10000)
    .strict().alias("controller.service.asyncTaskPoolSize", r(5)).since(r(8)),
pravega(controller, text, "controller.service.rest.listener.host.ip").otherwise("0.0.0.0")
    .alias("controller.service.restIp", r(5)).since(r(8)),
pravega(controller, int32, "controller.service.rest.listener.port").otherwise("9091").at_least(1).at_most(65535)
    .strict().alias("controller.service.restPort", r(5)).since(r(8)).effect(Effect::fixed, 0).instead("10080")
    .note("operator sets and probes 10080; option breaks probe"),
pravega(controller, int32, "controller.service.rpc.listener.port").otherwise("9090").at_least(1).at_most(65535)
    .strict().alias("controller.service.port", r(5)).since(r(8)).effect(Effect::fixed, 0).instead("9090")
    .note("operator probe and service expect 9090"),
pravega(controller, text, "controller.service.rpc.published.host.nameOrIp").otherwise("{null}")
    .alias("controller.service.publishedRPCHost", r(5)).since(r(8)),
pravega(controller, int32, "controller.service.rpc.published.port").otherwise("9090").advised(1).at_most(65535)
    .strict().alias("controller.service.publishedRPCPort", r(5)).since(r(8))
    .needs("controller.service.rpc.published.port > 0"),
pravega(controller, int32, "controller.transaction.execution.timeBound.days").otherwise("1").strict().since(r(9))
    .note("unit: days"),
pravega(controller, int64, "controller.transaction.lease.count.max").otherwise("600000").in(milliseconds).at_least(1)
    .strict().alias("controller.transaction.maxLeaseValue", r(5)).since(r(8)).note("milliseconds despite name"),
pravega(controller, int32, "controller.transaction.lease.count.min").otherwise("10000").in(milliseconds).strict()
    .alias("controller.transaction.minLeaseValue", r(5)).since(r(8)).note("milliseconds despite name"),
pravega(controller, int32, "controller.transaction.ttl.hours").otherwise("24").at_least(0).strict()
    .alias("controller.transaction.ttlHours", r(5)).since(r(8)).note("unit: hours"),
pravega(controller, int32, "controller.watermarking.bucket.count").otherwise("100").at_most(100000).strict()
    .immutable(Immutable::webhook).alias("controller.watermarking.bucketCount", r(6)).since(r(8))
    .note("webhook-immutable"),
pravega(controller, int32, "controller.watermarking.frequency.seconds").otherwise("10").strict()
    .alias("controller.watermarking.frequencySeconds", r(6)).since(r(8)).note("unit: seconds"),
pravega(controller, int32, "controller.watermarking.thread.count").otherwise("10").at_least(1).at_most(10000).strict()
    .alias("controller.watermarking.threadCount", r(6)).since(r(8)),
pravega(controller, int32, "controller.zk.connect.retries.count.max").otherwise("5").at_least(1).strict()
    .alias("controller.maxRetries", r(5)).since(r(8)),
pravega(controller, int32, "controller.zk.connect.retries.interval.milliseconds").otherwise("5000").in(milliseconds)
    .at_least(1).strict().alias("controller.zk.retryIntervalMillis", r(5)).since(r(8)),
pravega(controller, boolean, "controller.zk.connect.security.enable").otherwise("false").strict()
    .alias("controller.secureConnection", r(5)).since(r(8)),
pravega(controller, path, "controller.zk.connect.security.tls.trustStore.location")
    .alias("controller.zk.tlsTrustStoreFile", r(5)).since(r(8)),
pravega(controller, path, "controller.zk.connect.security.tls.trustStore.pwd.location")
    .otherwise("zk.tlsTrustStorePasswordFile").since(r(8)).note("code bug: legacy name became default; no alias"),
pravega(controller, int32, "controller.zk.connect.session.timeout.milliseconds").otherwise("10000").in(milliseconds)
    .at_least(1).strict().alias("controller.sessionTimeoutMillis", r(5)).since(r(8))
    .note("spelled session.timeout; segment store uses sessionTimeout"),
pravega(controller, list, "controller.zk.connect.uri").otherwise("localhost:2181").immutable(Immutable::unknown)
    .alias("controller.zkURL", kNever).since(r(8)).effect(Effect::image, 0)
    .note("overridden by image entrypoint (ZK_URL)"),
pravega(controller, boolean, "controller.zk.secureConnection").effect(Effect::dead, 0)
    .instead("controller.zk.connect.security.enable")
    .note("dead: docs alias; code alias is controller.secureConnection"),
pravega(controller, text, "controller.zk.tlsTrustStorePasswordFile").since(r(5)).removed(r(8))
    .instead("controller.zk.connect.security.tls.trustStore.pwd.location")
    .note("alias lost in rename; docs still list it"),
pravega(controller, uri, "controller.zk.url").otherwise("localhost:2181").since(r(5)).removed(r(8))
    .instead("controller.zk.connect.uri").note("renamed zk.connect.uri; alias is zkURL"),
pravega(segment_store, int32, "durablelog.checkpoint.commit.count.min").otherwise("300").advised(1).strict()
    .alias("durablelog.checkpointMinCommitCount", r(3)).since(r(8))
    .needs("durablelog.checkpoint.commit.count.min <= durablelog.checkpoint.commit.threshold.count"),
pravega(segment_store, int64, "durablelog.checkpoint.commit.length.total").otherwise("268435456").in(bytes).advised(1)
    .strict().alias("durablelog.checkpointTotalCommitLengthThreshold", r(3)).since(r(8)),
pravega(segment_store, int32, "durablelog.checkpoint.commit.threshold.count").otherwise("300").advised(1).strict()
    .alias("durablelog.checkpointCommitCountThreshold", r(3)).since(r(8)),
pravega(segment_store, int32, "durablelog.start.retry.delay.millis").otherwise("60000").in(milliseconds).at_least(1)
    .strict().alias("durablelog.startRetryDelayMillis", r(3)).since(r(8)),
pravega(segment_store, int32, "durablelog.throttler.max.batching.delay.millis").otherwise("50").in(milliseconds)
    .at_least(1).strict().since(r(10, 2)),
pravega(segment_store, int32, "durablelog.throttler.max.delay.millis").otherwise("25000").in(milliseconds).at_least(1)
    .strict().since(r(10, 2)),
pravega(segment_store, int32, "durablelog.throttler.operation.log.size.max").otherwise("1000000").at_least(1).strict()
    .since(r(10, 2)),
pravega(segment_store, int32, "durablelog.throttler.operation.log.size.target").otherwise("950000").at_least(1)
    .strict().since(r(10, 2))
    .needs("durablelog.throttler.operation.log.size.target < durablelog.throttler.operation.log.size.max"),
pravega(both, list, "emptyDirVolumeMounts").effect(Effect::operator_reads, 0)
    .note("operator-only: name=path, comma separated"),
pravega(segment_store, text, "extendeds3.accessKey").secret().since(r(3)).removed(r(7))
    .note("removed; inert on later versions"),
pravega(segment_store, text, "extendeds3.bucket").immutable(Immutable::data).since(r(3))
    .effect(Effect::image_with_ecs, 0)
    .note("overridden by entrypoint (EXTENDEDS3_BUCKET); data location, not webhook-enforced"),
pravega(segment_store, int32, "extendeds3.concat.smallObject.threshold.size").otherwise("1048576").in(bytes)
    .at_least(1).alias("extendeds3.smallObjectSizeLimitForConcat", r(7)).since(r(8)).effect(Effect::dead, r(13))
    .note("dead since 0.13: parsed, no reader"),
pravega(segment_store, uri, "extendeds3.connect.config.uri").immutable(Immutable::unknown).secret()
    .alias("extendeds3.configUri", r(7)).since(r(8)).effect(Effect::image_with_ecs, 0)
    .note("URI embeds identity and secretKey; entrypoint overrides option"),
pravega(segment_store, text, "extendeds3.namespace").since(r(3)).removed(r(7))
    .note("removed; inert on later versions"),
pravega(segment_store, boolean, "extendeds3.noneMatch.enable").otherwise("false")
    .alias("extendeds3.useNoneMatch", r(3)).since(r(8)),
pravega(segment_store, path, "extendeds3.prefix").otherwise("/").immutable(Immutable::data).since(r(7))
    .effect(Effect::image_with_ecs, 0)
    .note("overridden by entrypoint (EXTENDEDS3_PREFIX); data location, not webhook-enforced"),
pravega(segment_store, text, "extendeds3.root").otherwise("/").since(r(3)).removed(r(7)).instead("extendeds3.prefix")
    .note("removed; inert on later versions"),
pravega(segment_store, text, "extendeds3.secretKey").secret().since(r(3)).removed(r(7))
    .note("removed; inert on later versions"),
pravega(segment_store, uri, "extendeds3.url").since(r(3)).removed(r(7)).instead("extendeds3.connect.config.uri")
    .note("removed; inert on later versions"),
pravega(segment_store, boolean, "filesystem.replace.enable").otherwise("false").strict().since(r(7, 2))
    .effect(Effect::dead, r(13)).note("dead since 0.13: parsed, no reader"),
pravega(segment_store, path, "filesystem.root").otherwise("/fs/").immutable(Immutable::data).since(r(3))
    .effect(Effect::image_with_filesystem, 0).note("data location; entrypoint overrides (NFS_MOUNT) when set"),
pravega(segment_store, text, "gcp.account.type").otherwise("service_account").since(r(13)),
pravega(segment_store, text, "gcp.bucket").immutable(Immutable::data).since(r(13))
    .note("data location, not webhook-enforced"),
pravega(segment_store, text, "gcp.client.email").since(r(13)),
pravega(segment_store, text, "gcp.client.id").since(r(13)),
pravega(segment_store, path, "gcp.prefix").otherwise("/").immutable(Immutable::data).since(r(13))
    .note("data location, not webhook-enforced"),
pravega(segment_store, text, "gcp.private.key").secret().since(r(13))
    .note("Java escapes unescaped; spaces break JAVA_OPTS splitting"),
pravega(segment_store, text, "gcp.private.key.id").secret().since(r(13)),
pravega(segment_store, text, "gcp.project.id").immutable(Immutable::unknown).since(r(13)),
pravega(segment_store, boolean, "gcp.useMock").otherwise("false").since(r(13)).note("test only"),
pravega(segment_store, int32, "hdfs.block.size").otherwise("1048576").in(bytes).advised(1)
    .alias("hdfs.blockSize", r(3)).since(r(8)),
pravega(segment_store, text, "hdfs.connect.uri").otherwise("localhost:9000").immutable(Immutable::unknown)
    .alias("hdfs.hdfsUrl", r(3)).since(r(8)).effect(Effect::image_with_hdfs, 0)
    .note("overridden by entrypoint (HDFS_URL) when set"),
pravega(segment_store, class_name, "hdfs.fs.impl").otherwise("org.apache.hadoop.hdfs.DistributedFileSystem")
    .alias("hdfs.hdfsImpl", kNever).since(r(15)),
pravega(segment_store, boolean, "hdfs.replaceDataNodesOnFailure.enable").otherwise("true")
    .alias("hdfs.replaceDataNodesOnFailure", r(3)).since(r(8)).note("code default true; sample file shows false"),
pravega(segment_store, int32, "hdfs.replication.factor").otherwise("3").advised(1).at_most(32767)
    .alias("hdfs.replication", r(3)).since(r(8)).note("cast to short"),
pravega(segment_store, path, "hdfs.root").immutable(Immutable::data).alias("hdfs.hdfsRoot", r(3)).since(r(8))
    .effect(Effect::image_with_hdfs, 0)
    .note("overridden by entrypoint (HDFS_ROOT) when set; data location, not webhook-enforced"),
pravega(both, list, "hostPathVolumeMounts").effect(Effect::operator_reads, 0)
    .note("operator-only: name=path, comma separated"),
pravega(both, path, "log.dir").otherwise("logs").note("launcher sets it"),
pravega(both, choice, "log.level").otherwise("INFO").one_of("TRACE|DEBUG|INFO|WARN|ERROR|OFF")
    .note("logback root level; debugLogging sets env instead"),
pravega(both, text, "log.name").note("launcher sets segmentstore or controller"),
pravega(both, path, "logback.configurationFile").otherwise("conf/logback.xml")
    .note("logging config; launcher sets it"),
pravega(segment_store, text, "metrics.csvEndpoint").otherwise("/tmp/csv").since(r(3)).removed(r(5))
    .note("removed; inert on later versions"),
pravega(segment_store, int32, "metrics.dynamicCache.eviction.duration.minutes").otherwise("3").advised(1)
    .at_most(153722867).strict().alias("metrics.dynamicCacheEvictionDurationMinutes", r(5)).since(r(8))
    .needs("metrics.dynamicCache.eviction.duration.minutes > 0 and metrics.dynamicCache.eviction.duration.minutes <= 153722867 if metrics.statistics.enable")
    .note("unit: minutes"),
pravega(segment_store, int32, "metrics.dynamicCache.size").otherwise("100000").advised(1).strict()
    .alias("metrics.dynamicCacheSize", r(3)).since(r(8))
    .needs("metrics.dynamicCache.size > 0 if metrics.statistics.enable"),
pravega(segment_store, int32, "metrics.dynamicCacheEvictionDurationMs").otherwise("30").strict().since(r(3))
    .removed(r(5)).instead("metrics.dynamicCache.eviction.duration.minutes").note("removed; inert on later versions"),
pravega(segment_store, boolean, "metrics.enableCSVReporter").otherwise("true").strict().since(r(3)).removed(r(5))
    .note("removed; inert on later versions"),
pravega(segment_store, boolean, "metrics.enableConsoleReporter").otherwise("false").strict().since(r(3)).removed(r(5))
    .note("removed; inert on later versions"),
pravega(segment_store, boolean, "metrics.enableGangliaReporter").otherwise("false").strict().since(r(3)).removed(r(5))
    .note("removed; inert on later versions"),
pravega(segment_store, boolean, "metrics.enableGraphiteReporter").otherwise("false").strict().since(r(3))
    .removed(r(5)).note("removed; inert on later versions"),
pravega(segment_store, boolean, "metrics.enableJMXReporter").otherwise("false").strict().since(r(3)).removed(r(5))
    .note("removed; inert on later versions"),
pravega(segment_store, boolean, "metrics.enableStatsdReporter").otherwise("true").strict().since(r(3)).removed(r(5))
    .instead("metrics.statsD.reporter.enable").note("removed; inert on later versions"),
pravega(segment_store, text, "metrics.gangliaHost").otherwise("localhost").since(r(3)).removed(r(5))
    .note("removed; inert on later versions"),
pravega(segment_store, int32, "metrics.gangliaPort").otherwise("8649").at_least(1).strict().since(r(3)).removed(r(5))
    .note("removed; inert on later versions"),
pravega(segment_store, text, "metrics.graphiteHost").otherwise("localhost").since(r(3)).removed(r(5))
    .note("removed; inert on later versions"),
pravega(segment_store, int32, "metrics.graphitePort").otherwise("2003").at_least(1).strict().since(r(3)).removed(r(5))
    .note("removed; inert on later versions"),
pravega(segment_store, text, "metrics.influxDB.connect.credentials.pwd").secret()
    .alias("metrics.influxDBPassword", r(5)).since(r(8)),
pravega(segment_store, text, "metrics.influxDB.connect.credentials.username").alias("metrics.influxDBUserName", r(5))
    .since(r(8)),
pravega(segment_store, text, "metrics.influxDB.connect.db.name").otherwise("pravega")
    .alias("metrics.influxDBName", r(5)).since(r(8)),
pravega(segment_store, uri, "metrics.influxDB.connect.uri").otherwise("http://localhost:8086")
    .alias("metrics.influxDBURI", r(5)).since(r(8)),
pravega(segment_store, boolean, "metrics.influxDB.reporter.enable").otherwise("false").strict()
    .alias("metrics.enableInfluxDBReporter", r(5)).since(r(8)).note("code default false; sample file shows true"),
pravega(segment_store, text, "metrics.influxDB.retention").alias("metrics.influxDBRetention", r(5)).since(r(8)),
pravega(segment_store, text, "metrics.jmxDomain").otherwise("domain").since(r(3)).removed(r(5))
    .note("removed; inert on later versions"),
pravega(segment_store, text, "metrics.metrics.prefix").effect(Effect::dead, 0).instead("metrics.prefix")
    .note("dead: sample config typo; code reads metrics.prefix"),
pravega(segment_store, int32, "metrics.output.frequency.seconds").otherwise("60").advised(1).strict()
    .alias("metrics.outputFrequencySeconds", r(5)).since(r(8))
    .needs("metrics.output.frequency.seconds > 0 if metrics.statistics.enable").note("unit: seconds"),
pravega(segment_store, text, "metrics.prefix").otherwise("pravega").alias("metrics.metricsPrefix", r(3)).since(r(8))
    .effect(Effect::image, 0).note("overridden by image entrypoint (pod HOSTNAME)"),
pravega(segment_store, boolean, "metrics.prometheus.enable").otherwise("false").strict().since(r(11)),
pravega(segment_store, boolean, "metrics.statistics.enable").otherwise("false").strict()
    .alias("metrics.enableStatistics", r(3)).since(r(8))
    .note("segment store only; controller needs controller.metrics prefix"),
pravega(segment_store, text, "metrics.statsD.connect.host").otherwise("localhost").alias("metrics.statsDHost", r(3))
    .since(r(8)),
pravega(segment_store, int32, "metrics.statsD.connect.port").otherwise("8125").advised(1).at_most(65535).strict()
    .alias("metrics.statsDPort", r(3)).since(r(8))
    .needs("metrics.statsD.connect.port >= 0 and metrics.statsD.connect.port <= 65535 if metrics.statistics.enable and metrics.statsD.reporter.enable"),
pravega(segment_store, boolean, "metrics.statsD.reporter.enable").otherwise("false").strict()
    .alias("metrics.enableStatsDReporter", r(5)).since(r(8)),
pravega(segment_store, int32, "metrics.statsOutputFrequencySeconds").otherwise("60").strict().since(r(3))
    .removed(r(5)).instead("metrics.output.frequency.seconds").note("removed; inert on later versions"),
pravega(both, text, "pravega.client.auth.*").secret().note("prefix: any suffix reaches the client auth plugin"),
pravega(both, boolean, "pravega.client.auth.loadDynamic").otherwise("false")
    .note("loads Credentials plugin; system property"),
pravega(both, text, "pravega.client.auth.method").note("as whom a server comes to a controller; system property"),
pravega(both, text, "pravega.client.auth.token").secret().note("client credentials payload; system property"),
pravega(client, int32, "pravega.client.endOfDataNotification.poll.interval.seconds").otherwise("120").at_least(1)
    .effect(Effect::client, 0).note("client library; unit seconds"),
pravega(both, int32, "pravega.client.internal.threadpool.size").at_least(1).at_most(10000).strict()
    .note("embedded client pool size"),
pravega(client, int32, "pravega.client.segmentNotification.poll.interval.seconds").otherwise("120").at_least(1)
    .effect(Effect::client, 0).note("client library; unit seconds"),
pravega(segment_store, path, "pravega.configurationFile").otherwise("conf/config.properties")
    .note("launcher sets it; overriding replaces whole file"),
pravega(segment_store, boolean, "pravegaservice.admin.gateway.enable").otherwise("false").strict().since(r(10)),
pravega(segment_store, int32, "pravegaservice.admin.gateway.port").otherwise("9999").advised(1).at_most(65535)
    .strict().since(r(10))
    .needs("pravegaservice.admin.gateway.port >= 0 and pravegaservice.admin.gateway.port <= 65535 if pravegaservice.admin.gateway.enable"),
pravega(segment_store, int32, "pravegaservice.admin.listener.port").effect(Effect::dead, 0)
    .instead("pravegaservice.admin.gateway.port")
    .note("dead: operator master injects 9999; code reads admin.gateway.port"),
pravega(segment_store, boolean, "pravegaservice.bookkeeper.connect.security.enable").effect(Effect::dead, 0)
    .instead("bookkeeper.connect.security.tls.enable")
    .note("dead: docs only; use bookkeeper.connect.security.tls.enable"),
pravega(segment_store, int32, "pravegaservice.cache.generation.duration.seconds").otherwise("1").at_least(1).strict()
    .alias("pravegaservice.cacheGenerationTimeSeconds", r(3)).since(r(8)).note("unit: seconds"),
pravega(segment_store, int64, "pravegaservice.cache.size.max").otherwise("4294967296").in(bytes).at_least(1).strict()
    .alias("pravegaservice.cacheMaxSize", r(3)).since(r(8))
    .needs("pravegaservice.cache.size.max < jvm.direct if release >= 0.11.0; pravegaservice.cache.size.max <= 274877906944")
    .note("operator requires it; accepts quantity, JVM needs plain integer"),
pravega(segment_store, int32, "pravegaservice.cache.time.seconds.max").otherwise("1800").advised(1).strict()
    .alias("pravegaservice.cacheMaxTimeSeconds", r(3)).since(r(8)).note("unit: seconds"),
pravega(segment_store, int32, "pravegaservice.cache.utilization.percent.max").otherwise("90").at_least(1).at_most(100)
    .strict().alias("pravegaservice.cacheMaxUtilizationPercent", r(6)).since(r(8)),
pravega(segment_store, int32, "pravegaservice.cache.utilization.percent.target").otherwise("75").at_least(1)
    .at_most(100).strict().alias("pravegaservice.cacheTargetUtilizationPercent", r(6)).since(r(8))
    .needs("pravegaservice.cache.utilization.percent.target <= pravegaservice.cache.utilization.percent.max"),
pravega(segment_store, text, "pravegaservice.cluster.name").effect(Effect::dead, 0)
    .instead("pravegaservice.clusterName").note("dead: sample config uses it; code reads clusterName"),
pravega(segment_store, text, "pravegaservice.clusterName").otherwise("pravega-cluster").immutable(Immutable::data)
    .since(r(3)).effect(Effect::rendered, 0).note("operator sets it from CR name"),
pravega(segment_store, int32, "pravegaservice.container.count").at_least(1).at_most(100000).strict()
    .immutable(Immutable::webhook).alias("pravegaservice.containerCount", r(3)).since(r(8))
    .note("webhook-immutable; image file sets 4; match controller.container.count"),
pravega(segment_store, int32, "pravegaservice.container.parallelStarts").otherwise("2").at_least(1).strict()
    .since(r(8)),
pravega(segment_store, choice, "pravegaservice.dataLog.impl.name").otherwise("INMEMORY").one_of("BOOKKEEPER|INMEMORY")
    .strict().immutable(Immutable::webhook).alias("pravegaservice.dataLogImplementation", r(3)).since(r(8))
    .note("webhook-immutable; image config.properties sets BOOKKEEPER"),
pravega(segment_store, int32, "pravegaservice.default.all.connections.max.outstanding.bytes").otherwise("536870912")
    .in(bytes).strict().since(r(14)).effect(Effect::dead, 0).note("dead: ConnectionTracker uses compiled default"),
pravega(segment_store, int32, "pravegaservice.default.single.connections.max.outstanding.bytes")
    .otherwise("134217728").in(bytes).strict().since(r(15)).effect(Effect::dead, 0)
    .note("dead: ConnectionTracker uses compiled default"),
pravega(segment_store, int32, "pravegaservice.health.interval.seconds").otherwise("10").at_least(1).strict()
    .since(r(10)).note("unit: seconds"),
pravega(segment_store, text, "pravegaservice.instance.id").since(r(8)).note("renamed from instanceId without alias"),
pravega(segment_store, text, "pravegaservice.instanceId").since(r(4)).removed(r(8))
    .instead("pravegaservice.instance.id").note("renamed instance.id; no alias"),
pravega(segment_store, boolean, "pravegaservice.readOnly.enable").otherwise("false").strict()
    .alias("pravegaservice.readOnlySegmentStore", r(3)).since(r(8)).needs("not pravegaservice.readOnly.enable")
    .note("a controller has to write before it is ready"),
pravega(segment_store, boolean, "pravegaservice.request.replyWithStackTraceOnError.enable").otherwise("false")
    .strict().alias("pravegaservice.replyWithStackTraceOnError", r(4)).since(r(8)),
pravega(segment_store, boolean, "pravegaservice.rest.listener.enable").otherwise("true").strict().since(r(10)),
pravega(segment_store, text, "pravegaservice.rest.listener.host").otherwise("localhost").since(r(10)),
pravega(segment_store, int32, "pravegaservice.rest.listener.port").otherwise("6061").at_least(1).at_most(65535)
    .strict().since(r(10)).note("operator health probe hardcodes 6061"),
pravega(segment_store, boolean, "pravegaservice.security.tls.certificate.autoReload.enable").otherwise("false")
    .strict().alias("pravegaservice.enableTlsReload", r(6)).since(r(8)),
pravega(segment_store, boolean, "pravegaservice.security.tls.enable").otherwise("false").strict()
    .alias("pravegaservice.enableTls", r(3)).since(r(8)),
pravega(segment_store, list, "pravegaservice.security.tls.protocolVersion").otherwise("TLSv1.2,TLSv1.3")
    .one_of("TLSv1.2|TLSv1.3").strict().since(r(10)),
pravega(segment_store, path, "pravegaservice.security.tls.server.certificate.location")
    .alias("pravegaservice.certFile", r(3)).since(r(8)),
pravega(segment_store, path, "pravegaservice.security.tls.server.keyStore.location").since(r(10)),
pravega(segment_store, path, "pravegaservice.security.tls.server.keyStore.pwd.location").since(r(10)),
pravega(segment_store, path, "pravegaservice.security.tls.server.privateKey.location")
    .alias("pravegaservice.keyFile", r(3)).since(r(8)),
pravega(segment_store, path, "pravegaservice.security.tls.server.privateKey.password.location").since(r(10))
    .effect(Effect::dead, 0).note("dead: declared, never read"),
pravega(segment_store, text, "pravegaservice.service.listener.host.nameOrIp")
    .alias("pravegaservice.listeningIPAddress", r(3)).since(r(8))
    .note("empty means host address; external access forces 0.0.0.0"),
pravega(segment_store, int32, "pravegaservice.service.listener.port").otherwise("12345").at_least(1).at_most(65535)
    .strict().alias("pravegaservice.listeningPort", r(3)).since(r(8))
    .note("operator defaults 12345; change recreates pods"),
pravega(segment_store, text, "pravegaservice.service.published.host.nameOrIp")
    .alias("pravegaservice.publishedIPAddress", r(3)).since(r(8)).effect(Effect::image_outside, 0),
pravega(segment_store, int32, "pravegaservice.service.published.port").at_least(1).at_most(65535)
    .alias("pravegaservice.publishedPort", r(3)).since(r(8)).effect(Effect::image_outside, 0)
    .note("the listener's port when left out or no number; set under external access"),
pravega(segment_store, choice, "pravegaservice.storage.impl.name").otherwise("HDFS")
    .one_of("FILESYSTEM|HDFS|EXTENDEDS3|S3|AZURE|GCP|INMEMORY").or_other().strict().immutable(Immutable::webhook)
    .alias("pravegaservice.storageImplementation", r(3)).since(r(8)).effect(Effect::image_with_storage, 0)
    .note("webhook-immutable; entrypoint overrides from TIER2_STORAGE"),
pravega(segment_store, choice, "pravegaservice.storage.layout").otherwise("CHUNKED_STORAGE")
    .one_of("CHUNKED_STORAGE|ROLLING_STORAGE").strict().immutable(Immutable::unknown).since(r(8)),
pravega(segment_store, int32, "pravegaservice.storageThreadPool.size").effect(Effect::dead, 0)
    .instead("pravegaservice.threadPool.storage.size")
    .note("dead: entrypoint key; code reads threadPool.storage.size"),
pravega(segment_store, int32, "pravegaservice.threadPool.core.size").otherwise("30").at_least(1).at_most(10000)
    .strict().alias("pravegaservice.threadPoolSize", r(3)).since(r(8)),
pravega(segment_store, int32, "pravegaservice.threadPool.lowPriorityTasks.size").otherwise("10").at_least(1)
    .at_most(10000).strict().alias("pravegaservice.lowPriorityThreadPoolSize", kNever).since(r(8)),
pravega(segment_store, int32, "pravegaservice.threadPool.storage.size").otherwise("200").at_least(1).at_most(10000)
    .strict().alias("pravegaservice.storageThreadPoolSize", r(3)).since(r(8)),
pravega(segment_store, int32, "pravegaservice.zk.connect.retries.count.max").otherwise("5").advised(1).strict()
    .alias("pravegaservice.zkRetryCount", r(3)).since(r(8)),
pravega(segment_store, int32, "pravegaservice.zk.connect.retries.interval.milliseconds").otherwise("5000")
    .in(milliseconds).advised(1).strict().alias("pravegaservice.zkRetrySleepMs", r(3)).since(r(8)),
pravega(segment_store, boolean, "pravegaservice.zk.connect.security.enable").otherwise("false").strict()
    .alias("pravegaservice.secureZK", r(4)).since(r(8)),
pravega(segment_store, path, "pravegaservice.zk.connect.security.tls.trustStore.location")
    .alias("pravegaservice.zkTrustStore", r(4)).since(r(8)),
pravega(segment_store, path, "pravegaservice.zk.connect.security.tls.trustStore.pwd.location")
    .alias("pravegaservice.zkTrustStorePasswordPath", r(4)).since(r(8)),
pravega(segment_store, int32, "pravegaservice.zk.connect.sessionTimeout.milliseconds").otherwise("10000")
    .in(milliseconds).at_least(1).strict().alias("pravegaservice.zkSessionTimeoutMs", r(3)).since(r(8))
    .note("spelled sessionTimeout; controller uses session.timeout"),
pravega(segment_store, list, "pravegaservice.zk.connect.uri").otherwise("localhost:2181")
    .immutable(Immutable::unknown).alias("pravegaservice.zkURL", r(3)).since(r(8)).effect(Effect::image, 0)
    .note("overridden by image entrypoint (ZK_URL)"),
pravega(segment_store, int32, "readindex.memoryRead.length.min").otherwise("4096").in(bytes).advised(1).strict()
    .alias("readindex.memoryReadMinLength", r(3)).since(r(8)),
pravega(segment_store, int32, "readindex.storageRead.alignment").otherwise("1048576").in(bytes).advised(1).strict()
    .alias("readindex.storageReadAlignment", r(3)).since(r(8)),
pravega(segment_store, int32, "readindex.storageRead.timeout.default.millis").otherwise("30000").in(milliseconds)
    .strict().alias("readindex.storageReadDefaultTimeoutMillis", r(3)).since(r(8)),
pravega(both, list, "reservedPortList").effect(Effect::dead, 0).instead("spec.reservedPortList")
    .note("dead: spec-level field on operator master, not an option"),
pravega(segment_store, int32, "rocksdb.cacheBlockSizeKB").otherwise("32").strict().since(r(4)).removed(r(7))
    .note("removed; inert on later versions"),
pravega(segment_store, text, "rocksdb.dbDir").otherwise("/tmp/pravega/cache").since(r(3)).removed(r(7))
    .note("removed; inert on later versions"),
pravega(segment_store, boolean, "rocksdb.directReads").otherwise("false").strict().since(r(5)).removed(r(7))
    .note("removed; inert on later versions"),
pravega(segment_store, boolean, "rocksdb.memoryOnly").otherwise("false").strict().since(r(6)).removed(r(7))
    .note("removed; inert on later versions"),
pravega(segment_store, int32, "rocksdb.readCacheSizeMB").otherwise("8").strict().since(r(4)).removed(r(7))
    .note("removed; inert on later versions"),
pravega(segment_store, int32, "rocksdb.writeBufferSizeMB").otherwise("64").strict().since(r(4)).removed(r(7))
    .note("removed; inert on later versions"),
pravega(segment_store, text, "s3.bucket").immutable(Immutable::data).since(r(11))
    .note("data location, not webhook-enforced"),
pravega(segment_store, text, "s3.connect.config.access.key").secret().since(r(11)),
pravega(segment_store, boolean, "s3.connect.config.assumeRole.enable").otherwise("false").since(r(11)),
pravega(segment_store, text, "s3.connect.config.region").otherwise("us-east-1").since(r(11)),
pravega(segment_store, text, "s3.connect.config.role").since(r(11)),
pravega(segment_store, text, "s3.connect.config.secret.key").secret().since(r(11)),
pravega(segment_store, uri, "s3.connect.config.uri").immutable(Immutable::unknown).alias("s3.configUri", kNever)
    .since(r(11)),
pravega(segment_store, boolean, "s3.connect.config.uri.override").otherwise("false").since(r(11)),
pravega(segment_store, boolean, "s3.noneMatch.enable").otherwise("false").alias("s3.useNoneMatch", kNever)
    .since(r(11)),
pravega(segment_store, path, "s3.prefix").otherwise("/").immutable(Immutable::data).since(r(11))
    .note("data location, not webhook-enforced"),
pravega(both, boolean, "singlenode.admin.gateway.enable").otherwise("true").since(r(10)).effect(Effect::standalone, 0)
    .note("standalone mode only; inert under operator"),
pravega(both, int32, "singlenode.admin.gateway.port").otherwise("9999").at_least(1).at_most(65535).since(r(10))
    .effect(Effect::standalone, 0).note("standalone mode only; inert under operator"),
pravega(both, boolean, "singlenode.controller.rest.enable").otherwise("true")
    .alias("singlenode.enableRestServer", r(4)).since(r(8)).effect(Effect::standalone, 0)
    .note("standalone mode only; inert under operator"),
pravega(both, int32, "singlenode.controller.rest.port").otherwise("9091").at_least(1).at_most(65535)
    .alias("singlenode.restServerPort", r(3)).since(r(8)).effect(Effect::standalone, 0)
    .note("standalone mode only; inert under operator"),
pravega(both, int32, "singlenode.controller.rpc.port").otherwise("9090").at_least(1).at_most(65535)
    .alias("singlenode.controllerPort", r(3)).since(r(8)).effect(Effect::standalone, 0)
    .note("standalone mode only; inert under operator"),
pravega(both, boolean, "singlenode.metrics.enable").otherwise("false").since(r(10)).effect(Effect::standalone, 0)
    .note("standalone mode only; inert under operator"),
pravega(both, boolean, "singlenode.metrics.influx.enable").otherwise("false").since(r(10))
    .effect(Effect::standalone, 0).note("standalone mode only; inert under operator"),
pravega(both, boolean, "singlenode.metrics.prometheus.enable").otherwise("false").since(r(11))
    .effect(Effect::standalone, 0).note("standalone mode only; inert under operator"),
pravega(both, int32, "singlenode.metrics.reporting.interval").otherwise("60").since(r(10))
    .effect(Effect::standalone, 0).note("standalone mode only; inert under operator"),
pravega(both, text, "singlenode.security.auth.credentials.pwd").secret().alias("singlenode.passwd", r(3)).since(r(8))
    .effect(Effect::standalone, 0).note("standalone mode only; inert under operator"),
pravega(both, text, "singlenode.security.auth.credentials.username").alias("singlenode.userName", r(3)).since(r(8))
    .effect(Effect::standalone, 0).note("standalone mode only; inert under operator"),
pravega(both, boolean, "singlenode.security.auth.enable").otherwise("false").alias("singlenode.enableAuth", r(3))
    .since(r(8)).effect(Effect::standalone, 0).note("standalone mode only; inert under operator"),
pravega(both, path, "singlenode.security.auth.pwdAuthHandler.accountsDb.location")
    .alias("singlenode.passwdFile", r(3)).since(r(8)).effect(Effect::standalone, 0)
    .note("standalone mode only; inert under operator"),
pravega(both, path, "singlenode.security.tls.certificate.location").alias("singlenode.certFile", r(3)).since(r(8))
    .effect(Effect::standalone, 0).note("standalone mode only; inert under operator"),
pravega(both, boolean, "singlenode.security.tls.enable").otherwise("false").alias("singlenode.enableTls", r(3))
    .since(r(8)).effect(Effect::standalone, 0).note("standalone mode only; inert under operator"),
pravega(both, path, "singlenode.security.tls.keyStore.location").alias("singlenode.keyStoreJKS", r(4, 1)).since(r(8))
    .effect(Effect::standalone, 0).note("standalone mode only; inert under operator"),
pravega(both, path, "singlenode.security.tls.keyStore.pwd.location")
    .alias("singlenode.keyStoreJKSPasswordFile", r(4, 1)).since(r(8)).effect(Effect::standalone, 0)
    .note("standalone mode only; inert under operator"),
pravega(both, path, "singlenode.security.tls.privateKey.location").alias("singlenode.keyFile", r(3)).since(r(8))
    .effect(Effect::standalone, 0).note("standalone mode only; inert under operator"),
pravega(both, list, "singlenode.security.tls.protocolVersion").otherwise("TLSv1.2,TLSv1.3").one_of("TLSv1.2|TLSv1.3")
    .since(r(10)).effect(Effect::standalone, 0).note("standalone mode only; inert under operator"),
pravega(both, path, "singlenode.security.tls.trustStore.location").alias("singlenode.trustStoreJKS", r(4, 1))
    .since(r(8)).effect(Effect::standalone, 0).note("standalone mode only; inert under operator"),
pravega(both, int32, "singlenode.segmentStore.port").otherwise("6000").at_least(1).at_most(65535)
    .alias("singlenode.segmentstorePort", r(3)).since(r(8)).effect(Effect::standalone, 0)
    .note("standalone mode only; inert under operator"),
pravega(both, boolean, "singlenode.segmentStore.tls.certificate.autoReload.enable").otherwise("false")
    .alias("singlenode.segmentstoreEnableTlsReload", r(6)).since(r(8)).effect(Effect::standalone, 0)
    .note("standalone mode only; inert under operator"),
pravega(both, text, "singlenode.singlenode.keyStoreJKS").since(r(4)).removed(r(4, 1)).effect(Effect::standalone, 0)
    .note("removed; inert on later versions"),
pravega(both, text, "singlenode.singlenode.keyStoreJKSPassword").secret().since(r(4)).removed(r(4, 1))
    .effect(Effect::standalone, 0).note("removed; inert on later versions"),
pravega(both, int32, "singlenode.zk.port").otherwise("4000").at_least(1).at_most(65535)
    .alias("singlenode.zkPort", r(3)).since(r(8)).effect(Effect::standalone, 0)
    .note("standalone mode only; inert under operator"),
pravega(segment_store, int32, "storage.appends.buffer.size.bytes.max").otherwise("1048576").in(bytes).advised(1)
    .strict().since(r(8)).needs("storage.appends.buffer.size.bytes.max > 0 if release >= 0.11.0"),
pravega(segment_store, boolean, "storage.appends.enable").otherwise("true").strict().since(r(8)),
pravega(segment_store, boolean, "storage.commit.lazy.enable").otherwise("true").strict().since(r(9)).removed(r(13))
    .note("removed; inert on later versions"),
pravega(segment_store, int64, "storage.concat.size.bytes.max").otherwise("9223372036854775807").in(bytes).advised(1)
    .strict().since(r(8)).needs("storage.concat.size.bytes.max > 0 if release >= 0.11.0"),
pravega(segment_store, int64, "storage.concat.size.bytes.min").otherwise("0").in(bytes).advised(0).strict()
    .since(r(8)),
pravega(segment_store, boolean, "storage.defrag.inline.enable").otherwise("true").strict().since(r(9)),
pravega(segment_store, int32, "storage.garbage.collection.attempts.max").otherwise("3").advised(1).strict()
    .since(r(9)).needs("storage.garbage.collection.attempts.max > 0 if release >= 0.11.0"),
pravega(segment_store, int32, "storage.garbage.collection.concurrency.max").otherwise("10").advised(1).strict()
    .since(r(9)).needs("storage.garbage.collection.concurrency.max > 0 if release >= 0.11.0"),
pravega(segment_store, int32, "storage.garbage.collection.delay.seconds").otherwise("60").advised(1).strict()
    .since(r(9)).needs("storage.garbage.collection.delay.seconds > 0 if release >= 0.11.0").note("unit: seconds"),
pravega(segment_store, int32, "storage.garbage.collection.queue.size.max").otherwise("16384").at_least(1).strict()
    .since(r(9)).effect(Effect::dead, r(10)).note("dead since 0.10: parsed, no reader"),
pravega(segment_store, int32, "storage.garbage.collection.sleep.millis").otherwise("10").in(milliseconds).at_least(1)
    .strict().since(r(9, 1)).effect(Effect::dead, 0).note("dead: parsed, no reader"),
pravega(segment_store, int32, "storage.garbage.collection.sleep.seconds").otherwise("60").strict().since(r(9))
    .removed(r(9, 1)).instead("storage.garbage.collection.sleep.millis").note("removed; inert on later versions"),
pravega(segment_store, int32, "storage.garbage.collection.txn.batch.size.max").otherwise("5000").at_least(1).strict()
    .since(r(10)),
pravega(segment_store, int32, "storage.journal.snapshot.attempts.read.max").otherwise("100").at_least(1).strict()
    .since(r(9, 1)),
pravega(segment_store, int32, "storage.journal.snapshot.attempts.write.max").otherwise("10").advised(1).strict()
    .since(r(9, 1)).needs("storage.journal.snapshot.attempts.write.max > 0 if release >= 0.11.0"),
pravega(segment_store, int32, "storage.journal.snapshot.update.count.max").otherwise("100").advised(1).strict()
    .since(r(9, 1)).needs("storage.journal.snapshot.update.count.max > 0 if release >= 0.11.0"),
pravega(segment_store, int32, "storage.journal.snapshot.update.frequency.minutes").otherwise("5").advised(1).strict()
    .since(r(9, 1)).needs("storage.journal.snapshot.update.frequency.minutes > 0 if release >= 0.11.0")
    .note("unit: minutes"),
pravega(segment_store, int32, "storage.metadata.buffer.size.max").otherwise("1024").advised(1).strict().since(r(9, 1))
    .needs("storage.metadata.buffer.size.max > 0 if release >= 0.11.0"),
pravega(segment_store, int32, "storage.metadata.cache.size.max").otherwise("5000").advised(1).strict().since(r(9, 1))
    .needs("storage.metadata.cache.size.max >= 0; storage.metadata.cache.size.max > 0 if release >= 0.11.0"),
pravega(segment_store, int64, "storage.metadata.rollover.size.bytes.max").otherwise("134217728").in(bytes).at_least(1)
    .strict().since(r(8)).needs("storage.metadata.rollover.size.bytes.max < 4611686018427387903"),
pravega(segment_store, int64, "storage.readindex.block.size").otherwise("1073741824").in(bytes).advised(1).strict()
    .since(r(9, 1)).needs("storage.readindex.block.size > 0 if release >= 0.11.0"),
pravega(segment_store, int32, "storage.readindex.chunks.max").otherwise("16384").advised(1).strict().since(r(8))
    .needs("storage.readindex.chunks.max >= 0; storage.readindex.chunks.max > 0 if release >= 0.11.0"),
pravega(segment_store, int32, "storage.readindex.chunksPerSegment.max").otherwise("1024").at_least(1).strict()
    .since(r(8)).effect(Effect::dead, r(9)).note("dead since 0.9: parsed, no reader"),
pravega(segment_store, int32, "storage.readindex.segments.max").otherwise("1024").at_least(0).strict().since(r(8)),
pravega(segment_store, int64, "storage.safe.size.bytes.max").otherwise("9223372036854775807").in(bytes).at_least(1)
    .strict().since(r(11)),
pravega(segment_store, boolean, "storage.safe.size.check.enable").otherwise("true").strict().since(r(11)),
pravega(segment_store, int32, "storage.safe.size.check.frequency.seconds").otherwise("60").at_least(1).strict()
    .since(r(11)).note("unit: seconds"),
pravega(segment_store, boolean, "storage.self.check.enable").otherwise("false").strict().since(r(9, 1)),
pravega(segment_store, boolean, "storage.self.check.integrity.data").otherwise("false").strict().since(r(13)),
pravega(segment_store, boolean, "storage.self.check.integrity.metadata").otherwise("false").strict().since(r(13)),
pravega(segment_store, boolean, "storage.self.check.integrity.snapshot").otherwise("false").strict().since(r(14)),
pravega(segment_store, int32, "storage.self.check.late").otherwise("100").in(milliseconds).advised(1).strict()
    .since(r(9)).needs("storage.self.check.late > 0 if release >= 0.11.0"),
pravega(segment_store, boolean, "storage.truncate.relocate.enable").otherwise("true").strict().since(r(11)),
pravega(segment_store, int32, "storage.truncate.relocate.percent.min").otherwise("80").at_least(1).strict()
    .since(r(11)),
pravega(segment_store, int64, "storage.truncate.relocate.size.bytes.max").otherwise("1073741824").in(bytes)
    .at_least(1).strict().since(r(11)),
pravega(segment_store, int64, "storage.truncate.relocate.size.bytes.min").otherwise("67108864").in(bytes).at_least(1)
    .strict().since(r(11)),
pravega(segment_store, boolean, "storageextra.noOp.mode.enable").otherwise("false").strict()
    .immutable(Immutable::webhook).alias("storageextra.storageNoOpMode", r(7)).since(r(8))
    .note("webhook-immutable; true loses user data"),
pravega(segment_store, int32, "storageextra.noOp.write.latency.milliseconds").otherwise("20").in(milliseconds)
    .advised(0).strict().alias("storageextra.storageWriteNoOpLatencyMillis", r(7)).since(r(8))
    .needs("storageextra.noOp.write.latency.milliseconds >= 0 if release >= 0.12.0"),
pravega(segment_store, boolean, "storageextra.slow.enable").otherwise("false").strict().since(r(12))
    .needs("pravegaservice.storage.layout == 'CHUNKED_STORAGE' if storageextra.slow.enable")
    .note("test aid: injects latency"),
pravega(segment_store, boolean, "storageextra.slow.inject.chunk.storage").otherwise("true").strict().since(r(12)),
pravega(segment_store, int32, "storageextra.slow.latency.cycle.ms").otherwise("300000").in(milliseconds).at_least(0)
    .strict().since(r(12)),
pravega(segment_store, int32, "storageextra.slow.latency.mean.ms").otherwise("500").in(milliseconds).at_least(0)
    .strict().since(r(12)),
pravega(segment_store, int32, "storageextra.slow.latency.std.ms").otherwise("500").in(milliseconds).at_least(0)
    .strict().since(r(12)),
pravega(segment_store, choice, "storageextra.slow.type").otherwise("NORMAL_DISTRIBUTION_TYPE")
    .one_of("FIXED_DISTRIBUTION_TYPE|NORMAL_DISTRIBUTION_TYPE|SINUSOIDAL_DISTRIBUTION_TYPE").strict().since(r(12)),
pravega(segment_store, int32, "tables.batch.size.bytes").otherwise("33554432").in(bytes).at_least(1).at_most(33554432)
    .strict().since(r(10)),
pravega(segment_store, int32, "tables.compaction.bytes.max").otherwise("4194304").in(bytes).at_least(1).strict()
    .since(r(10)),
pravega(segment_store, int32, "tables.compaction.frequency.millis").otherwise("30000").in(milliseconds).at_least(1)
    .strict().since(r(10)),
pravega(segment_store, int32, "tables.preindex.batch.bytes.max").otherwise("134217728").in(bytes).at_least(1).strict()
    .since(r(10)),
pravega(segment_store, int64, "tables.preindex.bytes.max").otherwise("134217728").in(bytes).at_least(1).strict()
    .since(r(10)),
pravega(segment_store, int32, "tables.recovery.timeout.millis").otherwise("60000").in(milliseconds).at_least(1)
    .strict().since(r(10)),
pravega(segment_store, int64, "tables.rollover.size.bytes").otherwise("16777216").in(bytes).at_least(1).strict()
    .since(r(10)),
pravega(segment_store, int32, "tables.systemcritical.unindexed.bytes.max").otherwise("268435456").in(bytes)
    .at_least(1).strict().since(r(10, 2)),
pravega(segment_store, int32, "tables.unindexed.bytes.max").otherwise("134217728").in(bytes).at_least(1).strict()
    .since(r(10)),
pravega(segment_store, int32, "tables.utilization.min").otherwise("75").at_least(0).at_most(100).strict().since(r(10))
    .note("percent"),
pravega(segment_store, int64, "writer.ack.timeout.milliseconds").otherwise("15000").in(milliseconds).advised(1)
    .strict().alias("writer.ackTimeoutMillis", r(3)).since(r(8)),
pravega(segment_store, int64, "writer.error.sleep.milliseconds").otherwise("1000").in(milliseconds).advised(1)
    .strict().alias("writer.errorSleepMillis", r(3)).since(r(8)),
pravega(segment_store, int32, "writer.flush.attributes.threshold").otherwise("200").at_least(0).strict()
    .alias("writer.flushAttributesThreshold", r(7)).since(r(8)),
pravega(segment_store, int32, "writer.flush.size.bytes.max").otherwise("4194304").in(bytes).advised(1).strict()
    .alias("writer.maxFlushSizeBytes", r(3)).since(r(8)),
pravega(segment_store, int32, "writer.flush.threshold.bytes").otherwise("4194304").in(bytes).at_least(0).strict()
    .alias("writer.flushThresholdBytes", r(3)).since(r(8)),
pravega(segment_store, int64, "writer.flush.threshold.milliseconds").otherwise("30000").in(milliseconds).advised(1)
    .strict().alias("writer.flushThresholdMillis", r(3)).since(r(8)),
pravega(segment_store, int64, "writer.flush.timeout.milliseconds").otherwise("60000").in(milliseconds).advised(1)
    .strict().alias("writer.flushTimeoutMillis", r(3)).since(r(8)),
pravega(segment_store, int32, "writer.itemsToReadAtOnce.max").otherwise("1000").at_least(1).strict()
    .alias("writer.maxItemsToReadAtOnce", r(3)).since(r(8)),
pravega(segment_store, int64, "writer.read.timeout.milliseconds.max").otherwise("1800000").in(milliseconds).advised(1)
    .strict().alias("writer.maxReadTimeoutMillis", r(3)).since(r(8)),
pravega(segment_store, int64, "writer.read.timeout.milliseconds.min").otherwise("2000").in(milliseconds).at_least(0)
    .strict().alias("writer.minReadTimeoutMillis", r(3)).since(r(8))
    .needs("writer.read.timeout.milliseconds.min <= writer.read.timeout.milliseconds.max"),
pravega(segment_store, int64, "writer.rollover.size.bytes.max").otherwise("134217728").in(bytes).advised(1).strict()
    .alias("writer.maxRolloverSizeBytes", r(6)).since(r(8)).note("negative clamps to 0; comment default is stale"),
pravega(segment_store, int64, "writer.shutDown.timeout.milliseconds").otherwise("10000").in(milliseconds).advised(1)
    .strict().alias("writer.shutdownTimeoutMillis", r(3)).since(r(8)),
bookkeeper(client, int32, "addEntryQuorumTimeoutSec").otherwise("-1").since(r(7)).effect(Effect::client, 0)
    .note("client library key; not read from bk_server.conf"),
bookkeeper(client, int32, "addEntryTimeoutSec").since(r(7)).effect(Effect::client, 0)
    .note("client library key; not read from bk_server.conf"),
bookkeeper(server, text, "advertisedAddress").immutable(Immutable::unknown).since(r(5)).image(r(5), kNever)
    .note("changes bookie identity"),
bookkeeper(server, boolean, "allocatorExitOnOutOfMemory").otherwise("false").since(r(18)).image(kNever, kNever),
bookkeeper(server, choice, "allocatorLeakDetectionPolicy").otherwise("Disabled")
    .one_of("Disabled|Simple|Advanced|Paranoid").strict().since(r(9)).image(r(7), kNever),
bookkeeper(server, choice, "allocatorOutOfMemoryPolicy").otherwise("FallbackToHeap")
    .one_of("FallbackToHeap|ThrowException").strict().since(r(9)).image(r(7), kNever),
bookkeeper(server, int32, "allocatorPoolingConcurrency").strict().since(r(9)).image(r(7), kNever)
    .needs("allocatorPoolingConcurrency >= 0 and allocatorPoolingConcurrency * 16384 < jvm.heap if allocatorPoolingPolicy == 'PooledDirect'"),
bookkeeper(server, choice, "allocatorPoolingPolicy").otherwise("PooledDirect").one_of("PooledDirect|UnpooledHeap")
    .strict().since(r(9)).image(r(7), kNever),
bookkeeper(server, boolean, "allowEphemeralPorts").otherwise("false").since(r(5)).image(r(5), kNever),
bookkeeper(server, boolean, "allowLoopback").otherwise("false").strict().since(r(5)).image(r(5), kNever),
bookkeeper(server, boolean, "allowMultipleDirsUnderSameDiskPartition").otherwise("true").strict().since(r(5))
    .image(r(5), kNever).note("code default true; conf comment says false"),
bookkeeper(server, boolean, "allowShadedLedgerManagerFactoryClass").otherwise("false").since(r(7)).image(r(5), kNever),
bookkeeper(server, boolean, "allowStorageExpansion").otherwise("false").strict().since(r(5)).image(r(5), kNever),
bookkeeper(server, int32, "auditorAcquireConcurrentOpenLedgerOperationsTimeOutMSec").otherwise("120000")
    .in(milliseconds).since(r(15)).image(r(14), kNever),
bookkeeper(server, int64, "auditorLedgerVerificationPercentage").otherwise("0").at_least(0).at_most(100).since(r(7))
    .image(r(5), kNever),
bookkeeper(server, int32, "auditorMaxNumberOfConcurrentOpenLedgerOperations").otherwise("500").since(r(15))
    .image(r(14), kNever),
bookkeeper(server, int64, "auditorPeriodicBookieCheckInterval").otherwise("86400").since(r(5)).image(r(5), kNever)
    .note("unit: seconds"),
bookkeeper(server, int64, "auditorPeriodicCheckInterval").otherwise("604800").since(r(5)).image(r(5), kNever)
    .note("unit: seconds"),
bookkeeper(server, int64, "auditorPeriodicPlacementPolicyCheckInterval").otherwise("0").since(r(10))
    .image(kNever, kNever).note("unit: seconds; not in bk_server.conf: image drops it"),
bookkeeper(server, int64, "auditorReplicasCheckInterval").otherwise("0").since(r(10)).image(kNever, kNever)
    .note("unit: seconds; not in bk_server.conf: image drops it"),
bookkeeper(server, list, "authorizedRoles").since(r(12)).image(r(10), kNever).note("comma separated"),
bookkeeper(server, boolean, "autoRecoveryDaemonEnabled").otherwise("true").strict().since(r(5)).image(r(5), kNever)
    .note("rendered from spec.autoRecovery; option overrides"),
bookkeeper(client, boolean, "batchReadEnabled").otherwise("true").since(r(17)).effect(Effect::client, 0)
    .note("client library key; not read from bk_server.conf"),
bookkeeper(server, boolean, "bookieAddressResolverEnabled").otherwise("true").since(r(16)).image(r(14), kNever),
bookkeeper(server, class_name, "bookieAuthProviderFactoryClass").since(r(5)).image(r(5), kNever),
bookkeeper(client, boolean, "bookieConnectionErrorQuarantineEnabled").otherwise("false").since(r(18))
    .effect(Effect::client, 0).note("client library key; not read from bk_server.conf"),
bookkeeper(server, int32, "bookieDeathWatchInterval").otherwise("1000").in(milliseconds).at_least(0).strict()
    .since(r(5)).image(r(5), kNever),
bookkeeper(client, int64, "bookieErrorThresholdPerInterval").otherwise("100").since(r(7)).effect(Effect::client, 0)
    .note("client library key; not read from bk_server.conf"),
bookkeeper(client, int32, "bookieFailureHistoryExpirationMSec").otherwise("60000").in(milliseconds).since(r(7))
    .effect(Effect::client, 0).note("client library key; not read from bk_server.conf"),
bookkeeper(client, boolean, "bookieHealthCheckEnabled").otherwise("false").since(r(7)).effect(Effect::client, 0)
    .note("client library key; not read from bk_server.conf"),
bookkeeper(client, int32, "bookieHealthCheckIntervalSeconds").otherwise("60").since(r(7)).effect(Effect::client, 0)
    .note("client library key; not read from bk_server.conf"),
bookkeeper(server, text, "bookieId").immutable(Immutable::unknown).since(r(12)).image(r(10), kNever)
    .effect(Effect::image, 0).note("image rewrites it from cookie or hostname"),
bookkeeper(client, int32, "bookieMaxMultipleForWeightBasedPlacement").otherwise("3").since(r(7))
    .effect(Effect::client, 0).note("client library key; not read from bk_server.conf"),
bookkeeper(server, int32, "bookiePort").otherwise("3181").at_least(1).at_most(65535).strict().since(r(5))
    .image(r(5), kNever).effect(Effect::fixed, 0).instead("3181")
    .note("operator hardcodes container port and probe 3181"),
bookkeeper(client, real, "bookieQuarantineRatio").otherwise("1.0").since(r(12)).effect(Effect::client, 0)
    .note("client library key; not read from bk_server.conf"),
bookkeeper(client, int32, "bookieQuarantineTimeSeconds").otherwise("1800").since(r(7)).effect(Effect::client, 0)
    .note("client library key; not read from bk_server.conf"),
bookkeeper(server, int32, "byteBufAllocatorSizeInitial").otherwise("65536").in(bytes).strict().since(r(5))
    .image(r(5), kNever)
    .needs("byteBufAllocatorSizeMin <= byteBufAllocatorSizeInitial; byteBufAllocatorSizeInitial <= byteBufAllocatorSizeMax"),
bookkeeper(server, int32, "byteBufAllocatorSizeMax").otherwise("1048576").in(bytes).strict().since(r(5))
    .image(r(5), kNever),
bookkeeper(server, int32, "byteBufAllocatorSizeMin").otherwise("65536").in(bytes).at_least(1).strict().since(r(5))
    .image(r(5), kNever),
bookkeeper(client, class_name, "clientAuthProviderFactoryClass").since(r(7)).effect(Effect::client, 0)
    .note("client library key; not read from bk_server.conf"),
bookkeeper(client, int64, "clientConnectBookieUnavailableLogThrottling").otherwise("5000").since(r(12))
    .effect(Effect::client, 0).note("client library key; not read from bk_server.conf"),
bookkeeper(client, int32, "clientConnectTimeoutMillis").otherwise("10000").in(milliseconds).since(r(7))
    .effect(Effect::client, 0).note("client library key; not read from bk_server.conf"),
bookkeeper(client, path, "clientKeyStore").since(r(7)).effect(Effect::client, 0)
    .note("client library key; not read from bk_server.conf"),
bookkeeper(client, path, "clientKeyStorePasswordPath").since(r(7)).effect(Effect::client, 0)
    .note("client library key; not read from bk_server.conf"),
bookkeeper(client, text, "clientKeyStoreType").since(r(7)).effect(Effect::client, 0)
    .note("client library key; not read from bk_server.conf"),
bookkeeper(client, int32, "clientReceiveBufferSize").otherwise("1048576").since(r(7)).effect(Effect::client, 0)
    .note("client library key; not read from bk_server.conf"),
bookkeeper(client, text, "clientRole").since(r(7)).effect(Effect::client, 0)
    .note("client library key; not read from bk_server.conf"),
bookkeeper(client, int32, "clientSendBufferSize").otherwise("1048576").since(r(7)).effect(Effect::client, 0)
    .note("client library key; not read from bk_server.conf"),
bookkeeper(client, boolean, "clientSockKeepalive").otherwise("true").since(r(7)).effect(Effect::client, 0)
    .note("client library key; not read from bk_server.conf"),
bookkeeper(client, boolean, "clientTcpNoDelay").otherwise("true").since(r(7)).effect(Effect::client, 0)
    .note("client library key; not read from bk_server.conf"),
bookkeeper(client, int32, "clientTcpUserTimeoutMillis").in(milliseconds).since(r(15)).effect(Effect::client, 0)
    .note("client library key; not read from bk_server.conf"),
bookkeeper(client, path, "clientTrustStore").since(r(7)).effect(Effect::client, 0)
    .note("client library key; not read from bk_server.conf"),
bookkeeper(client, path, "clientTrustStorePasswordPath").since(r(7)).effect(Effect::client, 0)
    .note("client library key; not read from bk_server.conf"),
bookkeeper(client, text, "clientTrustStoreType").since(r(7)).effect(Effect::client, 0)
    .note("client library key; not read from bk_server.conf"),
bookkeeper(client, int32, "clientWriteBufferHighWaterMark").otherwise("524288").since(r(7)).effect(Effect::client, 0)
    .note("client library key; not read from bk_server.conf"),
bookkeeper(client, int32, "clientWriteBufferLowWaterMark").otherwise("393216").since(r(7)).effect(Effect::client, 0)
    .note("client library key; not read from bk_server.conf"),
bookkeeper(server, boolean, "closeChannelOnResponseTimeout").otherwise("false").since(r(8)).image(kNever, kNever)
    .note("not in bk_server.conf: image drops it"),
bookkeeper(server, path, "codahaleStatsCSVEndpoint").since(r(7)).image(r(5), kNever),
bookkeeper(server, text, "codahaleStatsGraphiteEndpoint").since(r(7)).image(r(5), kNever),
bookkeeper(server, text, "codahaleStatsJmxEndpoint").since(r(7)).image(r(5), kNever),
bookkeeper(server, int32, "codahaleStatsOutputFrequencySeconds").otherwise("60").since(r(7)).image(r(5), kNever)
    .needs("typed if statsProviderClass == 'org.apache.bookkeeper.stats.codahale.CodahaleMetricsProvider'")
    .note("unit: seconds"),
bookkeeper(server, text, "codahaleStatsPrefix").since(r(7)).image(r(5), kNever),
bookkeeper(server, text, "codahaleStatsSlf4jEndpoint").since(r(7)).image(r(5), kNever),
bookkeeper(server, int32, "compactionMaxOutstandingRequests").otherwise("100000").strict().since(r(5))
    .image(r(5), kNever),
bookkeeper(server, int32, "compactionRateByBytes").otherwise("1000000").in(bytes).since(r(5)).image(r(5), kNever)
    .needs("typed if isThrottleByBytes; compactionRateByBytes > 0 if isThrottleByBytes"),
bookkeeper(server, int32, "compactionRateByEntries").otherwise("1000").alias("compactionRate", kNever).since(r(5))
    .image(r(5), kNever).needs("typed if not isThrottleByBytes; compactionRateByEntries > 0 if not isThrottleByBytes"),
bookkeeper(server, list, "configMapVolumeMounts").effect(Effect::operator_reads, 0)
    .note("operator-only: configmap:subpath=mountpath; missing colon or = panics"),
bookkeeper(server, boolean, "dataIntegrityChecking").otherwise("false").since(r(15)).image(kNever, kNever)
    .note("not in bk_server.conf: image drops it"),
bookkeeper(server, boolean, "dataIntegrityStampMissingCookies").otherwise("false").since(r(15)).image(kNever, kNever)
    .note("not in bk_server.conf: image drops it"),
bookkeeper(server, boolean, "dbStorage_directIOEntryLogger").otherwise("false").since(r(16)).image(kNever, kNever),
bookkeeper(server, int32, "dbStorage_directIOEntryLoggerMaxFdCacheTimeSeconds").otherwise("300").since(r(16))
    .image(kNever, kNever),
bookkeeper(server, int32, "dbStorage_directIOEntryLoggerReadBufferSizeMB").otherwise("8").since(r(16))
    .image(kNever, kNever).note("unit: MiB"),
bookkeeper(server, int64, "dbStorage_directIOEntryLoggerTotalReadBufferSizeMB").since(r(16)).image(kNever, kNever)
    .note("unit: MiB"),
bookkeeper(server, int64, "dbStorage_directIOEntryLoggerTotalWriteBufferSizeMB").since(r(16)).image(kNever, kNever)
    .note("unit: MiB"),
bookkeeper(server, int64, "dbStorage_maxThrottleTimeMs").otherwise("10000").in(milliseconds).since(r(7))
    .image(kNever, kNever).note("not in bk_server.conf: image drops it"),
bookkeeper(server, int32, "dbStorage_readAheadCacheBatchBytesSize").otherwise("-1").in(bytes).since(r(17))
    .image(kNever, kNever),
bookkeeper(server, int32, "dbStorage_readAheadCacheBatchSize").otherwise("100").since(r(7)).image(r(5), kNever)
    .needs("typed if ledgerStorageClass == 'org.apache.bookkeeper.bookie.storage.ldb.DbLedgerStorage'"),
bookkeeper(server, int64, "dbStorage_readAheadCacheMaxSizeMb").since(r(7)).image(r(5), kNever)
    .needs("typed if ledgerStorageClass == 'org.apache.bookkeeper.bookie.storage.ldb.DbLedgerStorage'; dbStorage_readAheadCacheMaxSizeMb >= 0 if ledgerStorageClass == 'org.apache.bookkeeper.bookie.storage.ldb.DbLedgerStorage'")
    .note("default quarter of direct memory"),
bookkeeper(server, int64, "dbStorage_rocksDB_blockCacheSize").in(bytes).since(r(7)).image(r(5), kNever)
    .needs("typed if ledgerStorageClass == 'org.apache.bookkeeper.bookie.storage.ldb.DbLedgerStorage'")
    .note("default tenth of direct memory"),
bookkeeper(server, int32, "dbStorage_rocksDB_blockSize").otherwise("65536").in(bytes).since(r(7)).image(r(5), kNever)
    .needs("typed if ledgerStorageClass == 'org.apache.bookkeeper.bookie.storage.ldb.DbLedgerStorage'; dbStorage_rocksDB_blockSize >= 0 if ledgerStorageClass == 'org.apache.bookkeeper.bookie.storage.ldb.DbLedgerStorage'"),
bookkeeper(server, int32, "dbStorage_rocksDB_bloomFilterBitsPerKey").otherwise("10").since(r(7)).image(r(5), kNever)
    .needs("typed if ledgerStorageClass == 'org.apache.bookkeeper.bookie.storage.ldb.DbLedgerStorage'"),
bookkeeper(server, text, "dbStorage_rocksDB_checksum_type").otherwise("kxxHash").since(r(16)).image(kNever, kNever),
bookkeeper(server, int32, "dbStorage_rocksDB_format_version").otherwise("2").since(r(15)).image(r(14), kNever)
    .needs("typed if ledgerStorageClass == 'org.apache.bookkeeper.bookie.storage.ldb.DbLedgerStorage'"),
bookkeeper(server, choice, "dbStorage_rocksDB_logLevel").otherwise("info")
    .one_of("debug|info|warn|error|fatal|header").since(r(7)).image(kNever, kNever)
    .note("not in bk_server.conf: image drops it"),
bookkeeper(server, path, "dbStorage_rocksDB_logPath").since(r(14)).image(r(10), kNever),
bookkeeper(server, boolean, "dbStorage_rocksDB_lz4CompressionEnabled").otherwise("true").since(r(7))
    .image(kNever, kNever).note("not in bk_server.conf: image drops it"),
bookkeeper(server, int64, "dbStorage_rocksDB_maxSizeInLevel1MB").otherwise("256").since(r(7)).image(r(5), kNever)
    .needs("typed if ledgerStorageClass == 'org.apache.bookkeeper.bookie.storage.ldb.DbLedgerStorage'"),
bookkeeper(server, int32, "dbStorage_rocksDB_numFilesInLevel0").otherwise("4").since(r(7)).image(r(5), kNever)
    .needs("typed if ledgerStorageClass == 'org.apache.bookkeeper.bookie.storage.ldb.DbLedgerStorage'"),
bookkeeper(server, int32, "dbStorage_rocksDB_numLevels").otherwise("-1").since(r(7)).image(r(5), kNever)
    .needs("typed if ledgerStorageClass == 'org.apache.bookkeeper.bookie.storage.ldb.DbLedgerStorage'; dbStorage_rocksDB_numLevels <= 100000 if ledgerStorageClass == 'org.apache.bookkeeper.bookie.storage.ldb.DbLedgerStorage'"),
bookkeeper(server, int32, "dbStorage_rocksDB_sstSizeInMB").otherwise("64").since(r(7)).image(r(5), kNever)
    .needs("typed if ledgerStorageClass == 'org.apache.bookkeeper.bookie.storage.ldb.DbLedgerStorage'")
    .note("unit: MiB"),
bookkeeper(server, int32, "dbStorage_rocksDB_writeBufferSizeMB").otherwise("64").since(r(7)).image(r(5), kNever)
    .needs("typed if ledgerStorageClass == 'org.apache.bookkeeper.bookie.storage.ldb.DbLedgerStorage'")
    .note("unit: MiB"),
bookkeeper(server, int64, "dbStorage_writeCacheMaxSizeMb").since(r(7)).image(r(5), kNever)
    .needs("typed if ledgerStorageClass == 'org.apache.bookkeeper.bookie.storage.ldb.DbLedgerStorage'; dbStorage_writeCacheMaxSizeMb >= 0 if ledgerStorageClass == 'org.apache.bookkeeper.bookie.storage.ldb.DbLedgerStorage'; (dbStorage_writeCacheMaxSizeMb or jvm.direct / 4194304) + (dbStorage_readAheadCacheMaxSizeMb or jvm.direct / 4194304) < jvm.direct / 1048576 if ledgerStorageClass == 'org.apache.bookkeeper.bookie.storage.ldb.DbLedgerStorage'")
    .note("default quarter of direct memory"),
bookkeeper(server, path, "defaultRocksdbConf").since(r(15)).image(kNever, kNever)
    .note("not in bk_server.conf: image drops it"),
bookkeeper(client, boolean, "delayEnsembleChange").otherwise("false").since(r(7)).effect(Effect::client, 0)
    .note("client library key; not read from bk_server.conf"),
bookkeeper(server, int32, "desiredNumZonesPerWriteQuorum").otherwise("3").since(r(10)).image(kNever, kNever)
    .note("not in bk_server.conf: image drops it"),
bookkeeper(server, choice, "digestType").otherwise("CRC32").one_of("CRC32|MAC|CRC32C|DUMMY").since(r(7))
    .image(r(5), kNever),
bookkeeper(client, text, "disableEnsembleChangeFeatureName").since(r(7)).effect(Effect::client, 0)
    .note("client library key; not read from bk_server.conf"),
bookkeeper(server, boolean, "disableServerSocketBind").otherwise("false").strict().since(r(5)).image(r(5), kNever),
bookkeeper(server, int32, "diskCheckInterval").otherwise("10000").in(milliseconds).at_least(1).strict().since(r(5))
    .image(r(5), kNever),
bookkeeper(server, real, "diskUsageLwmThreshold").at_least(0).at_most(1).since(r(5)).image(r(5), kNever)
    .needs("diskUsageLwmThreshold <= diskUsageThreshold if release >= 4.15.1").note("default diskUsageThreshold"),
bookkeeper(server, real, "diskUsageThreshold").otherwise("0.95").at_least(0).at_most(1).strict().since(r(5))
    .image(r(5), kNever).needs("diskUsageThreshold > 0 and diskUsageThreshold < 1"),
bookkeeper(server, real, "diskUsageWarnThreshold").otherwise("0.9").strict().since(r(5)).image(r(5), kNever)
    .needs("diskUsageWarnThreshold <= diskUsageThreshold"),
bookkeeper(client, boolean, "diskWeightBasedPlacementEnabled").otherwise("false").since(r(7))
    .effect(Effect::client, 0).note("client library key; not read from bk_server.conf"),
bookkeeper(server, int32, "dlog.bkcAckQuorumSize").otherwise("2").since(r(9)).image(r(7), kNever),
bookkeeper(server, int32, "dlog.bkcEnsembleSize").otherwise("3").since(r(9)).image(r(7), kNever),
bookkeeper(server, int32, "dlog.bkcWriteQuorumSize").otherwise("2").since(r(9)).image(r(7), kNever),
bookkeeper(server, list, "emptyDirVolumeMounts").effect(Effect::operator_reads, 0)
    .note("operator-only: name=path, comma separated"),
bookkeeper(client, boolean, "enableBookieAddressTracking").otherwise("true").since(r(12)).effect(Effect::client, 0)
    .note("client library key; not read from bk_server.conf"),
bookkeeper(client, boolean, "enableBookieFailureTracking").otherwise("true").since(r(7)).effect(Effect::client, 0)
    .note("client library key; not read from bk_server.conf"),
bookkeeper(server, boolean, "enableBusyWait").otherwise("false").strict().since(r(9)).image(r(7), kNever),
bookkeeper(server, boolean, "enableDigestTypeAutodetection").otherwise("true").since(r(7)).image(r(5), kNever),
bookkeeper(server, boolean, "enableHealthCheck").otherwise("true").since(r(15)).image(kNever, kNever)
    .effect(Effect::dead, 0).note("dead: declared, never read"),
bookkeeper(server, boolean, "enableLocalTransport").otherwise("false").strict().since(r(5)).image(r(5), kNever),
bookkeeper(client, boolean, "enableParallelRecoveryRead").otherwise("false").since(r(7)).effect(Effect::client, 0)
    .note("client library key; not read from bk_server.conf"),
bookkeeper(server, boolean, "enableStatistics").otherwise("true").strict().since(r(5)).image(r(5), kNever),
bookkeeper(server, boolean, "enableTaskExecutionStats").otherwise("false").strict().since(r(7)).image(r(5), kNever),
bookkeeper(server, boolean, "enforceMinNumFaultDomainsForWrite").otherwise("false").since(r(10)).image(r(9), kNever)
    .needs("typed if autoRecoveryDaemonEnabled"),
bookkeeper(server, boolean, "enforceMinNumRacksPerWriteQuorum").otherwise("false").since(r(8)).image(r(7), kNever)
    .needs("typed if autoRecoveryDaemonEnabled and ensemblePlacementPolicy != 'org.apache.bookkeeper.client.DefaultEnsemblePlacementPolicy'; networkTopologyScriptFileName != '' or not enforceMinNumRacksPerWriteQuorum if autoRecoveryDaemonEnabled and reppDnsResolverClass == 'org.apache.bookkeeper.net.ScriptBasedMapping' and ensemblePlacementPolicy != 'org.apache.bookkeeper.client.DefaultEnsemblePlacementPolicy'"),
bookkeeper(server, boolean, "enforceStrictZoneawarePlacement").otherwise("true").since(r(10)).image(kNever, kNever)
    .note("not in bk_server.conf: image drops it"),
bookkeeper(server, class_name, "ensemblePlacementPolicy")
    .otherwise("org.apache.bookkeeper.client.RackawareEnsemblePlacementPolicy")
    .one_of("org.apache.bookkeeper.client.DefaultEnsemblePlacementPolicy|org.apache.bookkeeper.client.RackawareEnsemblePlacementPolicy|org.apache.bookkeeper.client.RegionAwareEnsemblePlacementPolicy|org.apache.bookkeeper.client.ZoneawareEnsemblePlacementPolicy")
    .since(r(7)).image(r(5), kNever)
    .needs("typed if autoRecoveryDaemonEnabled; networkTopologyScriptFileName != '' or ensemblePlacementPolicy != 'org.apache.bookkeeper.client.ZoneawareEnsemblePlacementPolicy' if autoRecoveryDaemonEnabled and reppDnsResolverClass == 'org.apache.bookkeeper.net.ScriptBasedMapping'"),
bookkeeper(client, boolean, "ensemblePlacementPolicyOrderSlowBookies").otherwise("false").since(r(7)).removed(r(18))
    .effect(Effect::client, 0).note("client library key; removed"),
bookkeeper(server, class_name, "entryFormatterClass").since(r(7)).image(kNever, kNever)
    .note("not in bk_server.conf: image drops it"),
bookkeeper(server, int64, "entryLocationCompactionInterval").otherwise("-1").since(r(18)).image(kNever, kNever),
bookkeeper(server, path, "entryLocationRocksdbConf").since(r(15)).image(kNever, kNever)
    .note("not in bk_server.conf: image drops it"),
bookkeeper(server, boolean, "entryLogFilePreallocationEnabled").otherwise("true").strict().since(r(5))
    .image(r(5), kNever),
bookkeeper(server, int32, "entryLogPerLedgerCounterLimitsMultFactor").otherwise("10").since(r(8)).image(r(7), kNever)
    .needs("typed if entryLogPerLedgerEnabled; entryLogPerLedgerCounterLimitsMultFactor >= 0 if entryLogPerLedgerEnabled; entryLogPerLedgerCounterLimitsMultFactor * entrylogMapAccessExpiryTimeInSeconds <= 2147483647 if entryLogPerLedgerEnabled; entryLogPerLedgerCounterLimitsMultFactor * maximumNumberOfActiveEntryLogs <= 2147483647 if entryLogPerLedgerEnabled"),
bookkeeper(server, boolean, "entryLogPerLedgerEnabled").otherwise("false").strict().since(r(7)).image(r(5), kNever)
    .needs("not (entryLogPerLedgerEnabled and useTransactionalCompaction)"),
bookkeeper(server, int32, "entrylogMapAccessExpiryTimeInSeconds").otherwise("300").since(r(8)).image(r(7), kNever)
    .needs("typed if entryLogPerLedgerEnabled; entrylogMapAccessExpiryTimeInSeconds >= 0 if entryLogPerLedgerEnabled")
    .note("unit: seconds"),
bookkeeper(client, int32, "explicitLacInterval").otherwise("0").since(r(7)).effect(Effect::client, 0)
    .note("client library key; not read from bk_server.conf"),
bookkeeper(server, boolean, "exposeDefaultJVMMetrics").otherwise("true").since(r(16)).image(kNever, kNever),
bookkeeper(server, list, "extraServerComponents").since(r(6)).image(r(5), kNever).note("comma separated class list"),
bookkeeper(server, int32, "fileInfoCacheInitialCapacity").since(r(7)).image(r(5), kNever)
    .needs("typed if ledgerStorageClass != 'org.apache.bookkeeper.bookie.storage.ldb.DbLedgerStorage'; fileInfoCacheInitialCapacity >= 0 and fileInfoCacheInitialCapacity * 12 < jvm.heap if ledgerStorageClass != 'org.apache.bookkeeper.bookie.storage.ldb.DbLedgerStorage'")
    .note("default openFileLimit/4, at least 64"),
bookkeeper(server, int32, "fileInfoFormatVersionToWrite").otherwise("1").at_least(0).one_of("0|1").strict()
    .since(r(8)).image(r(7), kNever)
    .needs("(fileInfoFormatVersionToWrite >= 1) == (journalFormatVersionToWrite >= 6)"),
bookkeeper(server, int64, "fileInfoMaxIdleTime").otherwise("0").since(r(7)).image(r(5), kNever)
    .needs("typed if ledgerStorageClass != 'org.apache.bookkeeper.bookie.storage.ldb.DbLedgerStorage'")
    .note("unit: seconds"),
bookkeeper(client, int32, "firstSpeculativeReadLACTimeout").otherwise("1500").since(r(7)).effect(Effect::client, 0)
    .note("client library key; not read from bk_server.conf"),
bookkeeper(client, int32, "firstSpeculativeReadTimeout").since(r(7)).effect(Effect::client, 0)
    .note("client library key; not read from bk_server.conf"),
bookkeeper(server, int64, "flushEntrylogBytes").otherwise("0").in(bytes).strict().since(r(5)).image(r(5), kNever),
bookkeeper(server, int32, "flushInterval").otherwise("10000").in(milliseconds).since(r(5)).image(r(5), kNever)
    .needs("typed if entryLogPerLedgerEnabled or ledgerStorageClass == 'org.apache.bookkeeper.bookie.storage.ldb.DbLedgerStorage'; flushInterval > 0 if entryLogPerLedgerEnabled or ledgerStorageClass == 'org.apache.bookkeeper.bookie.storage.ldb.DbLedgerStorage'"),
bookkeeper(server, boolean, "forceAllowCompaction").otherwise("false").strict().since(r(14)).image(r(10), kNever),
bookkeeper(server, boolean, "forceReadOnlyBookie").otherwise("false").strict().since(r(5)).image(r(5), kNever)
    .needs("readOnlyModeEnabled or not forceReadOnlyBookie"),
bookkeeper(server, boolean, "gcEntryLogMetadataCacheEnabled").otherwise("false").since(r(15)).image(r(14), kNever),
bookkeeper(server, path, "gcEntryLogMetadataCachePath").since(r(15)).image(r(14), kNever),
bookkeeper(server, int32, "gcMetadataOpRateLimit").otherwise("1000").since(r(18)).image(kNever, kNever),
bookkeeper(server, int32, "gcOverreplicatedLedgerMaxConcurrentRequests").otherwise("1000").since(r(15))
    .image(r(14), kNever),
bookkeeper(server, int64, "gcOverreplicatedLedgerWaitTime").otherwise("86400000").in(milliseconds).strict()
    .since(r(5)).image(r(5), kNever),
bookkeeper(server, int64, "gcWaitTime").otherwise("600000").in(milliseconds).at_least(1).strict().since(r(5))
    .image(r(5), kNever).note("conf file comment says 1000; code 600000"),
bookkeeper(client, int32, "getBookieInfoIntervalSeconds").otherwise("86400").since(r(7)).effect(Effect::client, 0)
    .note("client library key; not read from bk_server.conf"),
bookkeeper(client, int32, "getBookieInfoRetryIntervalSeconds").otherwise("60").since(r(7)).effect(Effect::client, 0)
    .note("client library key; not read from bk_server.conf"),
bookkeeper(client, int32, "getBookieInfoTimeoutSecs").otherwise("5").since(r(7)).effect(Effect::client, 0)
    .note("client library key; not read from bk_server.conf"),
bookkeeper(server, list, "hostPathVolumeMounts").effect(Effect::operator_reads, 0)
    .note("operator-only: name=path, comma separated"),
bookkeeper(server, class_name, "httpServerClass").otherwise("org.apache.bookkeeper.http.vertx.VertxHttpServer")
    .since(r(8)).image(r(5), kNever).note("class loaded by http module"),
bookkeeper(server, boolean, "httpServerEnabled").otherwise("true").strict().since(r(7)).image(r(5), kNever)
    .note("rendered"),
bookkeeper(server, text, "httpServerHost").otherwise("0.0.0.0").since(r(15)).image(r(14), kNever),
bookkeeper(server, text, "httpServerKeyStorePassword").secret().since(r(15)).image(r(14), kNever),
bookkeeper(server, path, "httpServerKeyStorePath").since(r(15)).image(r(14), kNever),
bookkeeper(server, int32, "httpServerPort").otherwise("8080").at_least(1).at_most(65535).strict().since(r(7))
    .image(r(5), kNever).note("image defaults 8080"),
bookkeeper(server, boolean, "httpServerTlsEnable").otherwise("false").since(r(15)).image(r(14), kNever),
bookkeeper(server, text, "httpServerTrustStorePassword").secret().since(r(15)).image(r(14), kNever),
bookkeeper(server, path, "httpServerTrustStorePath").since(r(15)).image(r(14), kNever),
bookkeeper(server, boolean, "ignoreExtraServerComponentsStartupFailures").otherwise("false").since(r(8))
    .image(r(5), kNever),
bookkeeper(server, boolean, "ignoreLocalNodeInPlacementPolicy").otherwise("false").since(r(10)).image(kNever, kNever)
    .note("not in bk_server.conf: image drops it"),
bookkeeper(server, int32, "inFlightReadEntryNumInLedgerChecker").otherwise("-1").since(r(15)).image(kNever, kNever)
    .note("not in bk_server.conf: image drops it"),
bookkeeper(server, list, "indexDirectories").immutable(Immutable::webhook).since(r(5)).image(r(5), kNever)
    .note("webhook-immutable but dead: image forces /bk/index"),
bookkeeper(server, text, "indexSubPath").otherwise("index").immutable(Immutable::unknown)
    .effect(Effect::operator_reads, 0).note("operator-only: subPath prefix when several index dirs"),
bookkeeper(server, boolean, "isForceGCAllowWhenNoSpace").otherwise("false").strict().since(r(5)).image(r(5), kNever),
bookkeeper(server, boolean, "isThrottleByBytes").otherwise("false").strict().since(r(5)).image(r(5), kNever),
bookkeeper(server, boolean, "journalAdaptiveGroupWrites").otherwise("true").strict().since(r(5)).image(r(5), kNever),
bookkeeper(server, int32, "journalAlignmentSize").otherwise("512").in(bytes).at_least(512).strict().since(r(5))
    .image(r(5), kNever)
    .needs("journalAlignmentSize % 512 == 0; journalAlignmentSize <= journalPreAllocSizeMB * 1048576"),
bookkeeper(server, int64, "journalBufferedEntriesThreshold").otherwise("0").strict().since(r(5)).image(r(5), kNever),
bookkeeper(server, int64, "journalBufferedWritesThreshold").otherwise("524288").in(bytes).strict().since(r(5))
    .image(r(5), kNever),
bookkeeper(server, class_name, "journalChannelProvider")
    .otherwise("org.apache.bookkeeper.bookie.DefaultFileChannelProvider").since(r(15)).image(r(14), kNever),
bookkeeper(server, list, "journalDirectories").otherwise("/tmp/bk-txn").immutable(Immutable::webhook).since(r(5))
    .image(r(5), kNever).note("webhook-immutable; absolute paths; image default /bk/journal"),
bookkeeper(server, path, "journalDirectory").otherwise("/tmp/bk-txn").immutable(Immutable::unknown).since(r(5))
    .image(r(5), kNever).effect(Effect::image, 0).instead("journalDirectories")
    .note("inert in image: journalDirectories wins"),
bookkeeper(server, boolean, "journalFlushWhenQueueEmpty").otherwise("false").strict().since(r(5)).image(r(5), kNever),
bookkeeper(server, int32, "journalFormatVersionToWrite").otherwise("6").at_least(4).one_of("4|5|6").strict()
    .since(r(5)).image(r(5), kNever),
bookkeeper(server, int32, "journalMaxBackups").otherwise("5").strict().since(r(5)).image(r(5), kNever),
bookkeeper(server, int64, "journalMaxGroupWaitMSec").otherwise("2").in(milliseconds).strict().since(r(5))
    .image(r(5), kNever),
bookkeeper(server, int64, "journalMaxMemorySizeMb").strict().since(r(14)).image(r(10), kNever).note("unit: MiB"),
bookkeeper(server, int64, "journalMaxSizeMB").otherwise("2048").strict().since(r(5)).image(r(5), kNever)
    .note("unit: MiB"),
bookkeeper(server, int64, "journalPageCacheFlushIntervalMSec").otherwise("1000").in(milliseconds).strict()
    .since(r(11)).image(r(9), kNever),
bookkeeper(server, int32, "journalPreAllocSizeMB").otherwise("16").at_least(1).at_most(2047).strict().since(r(5))
    .image(r(5), kNever).note("unit: MiB"),
bookkeeper(server, int32, "journalQueueSize").otherwise("10000").at_least(1).strict().since(r(9)).image(r(7), kNever)
    .needs("journalQueueSize * 8 < jvm.heap"),
bookkeeper(server, boolean, "journalRemoveFromPageCache").otherwise("true").strict().since(r(5)).image(r(5), kNever),
bookkeeper(server, boolean, "journalReuseFiles").otherwise("false").since(r(16)).image(kNever, kNever),
bookkeeper(server, text, "journalSubPath").otherwise("journal").immutable(Immutable::unknown)
    .effect(Effect::operator_reads, 0).note("operator-only: subPath prefix when several journal dirs"),
bookkeeper(server, boolean, "journalSyncData").otherwise("true").strict().since(r(6)).image(r(5), kNever),
bookkeeper(server, int32, "journalWriteBufferSizeKB").otherwise("64").at_least(1).strict().since(r(5))
    .image(r(5), kNever).needs("journalWriteBufferSizeKB * 1024 < jvm.heap").note("unit: KiB"),
bookkeeper(server, boolean, "journalWriteData").otherwise("true").strict().since(r(14)).image(r(10), kNever),
bookkeeper(server, list, "ledgerDirectories").otherwise("/tmp/bk-data").immutable(Immutable::webhook).since(r(5))
    .image(r(5), kNever).note("webhook-immutable; absolute paths; image default /bk/ledgers"),
bookkeeper(server, class_name, "ledgerIdFormatterClass").since(r(7)).image(kNever, kNever)
    .note("not in bk_server.conf: image drops it"),
bookkeeper(server, class_name, "ledgerManagerFactoryClass")
    .otherwise("org.apache.bookkeeper.meta.HierarchicalLedgerManagerFactory").immutable(Immutable::data).since(r(6))
    .image(r(5), kNever).note("deprecated; changing breaks existing metadata"),
bookkeeper(server, boolean, "ledgerManagerFactoryDisableClassCheck").since(r(7)).image(kNever, kNever)
    .note("presence alone disables the check; not in bk_server.conf: image drops it"),
bookkeeper(server, choice, "ledgerManagerType").otherwise("hierarchical").one_of("flat|hierarchical|longhierarchical")
    .immutable(Immutable::unknown).since(r(5)).image(r(5), kNever)
    .note("deprecated; changing breaks existing metadata"),
bookkeeper(server, path, "ledgerMetadataRocksdbConf").since(r(15)).image(kNever, kNever)
    .note("not in bk_server.conf: image drops it"),
bookkeeper(server, int32, "ledgerMetadataVersion").otherwise("-1").since(r(15)).image(kNever, kNever)
    .note("not in bk_server.conf: image drops it"),
bookkeeper(server, class_name, "ledgerStorageClass").otherwise("org.apache.bookkeeper.bookie.SortedLedgerStorage")
    .one_of("org.apache.bookkeeper.bookie.SortedLedgerStorage|org.apache.bookkeeper.bookie.InterleavedLedgerStorage|org.apache.bookkeeper.bookie.storage.ldb.DbLedgerStorage")
    .strict().immutable(Immutable::data).since(r(5)).image(r(5), kNever).note("changing needs storage migration"),
bookkeeper(server, text, "ledgerSubPath").otherwise("ledger").immutable(Immutable::unknown)
    .effect(Effect::operator_reads, 0).note("operator-only: subPath prefix when several ledger dirs"),
bookkeeper(server, boolean, "limitStatsLogging").otherwise("false").since(r(9)).image(kNever, kNever)
    .note("not in bk_server.conf: image drops it"),
bookkeeper(server, text, "listeningInterface").since(r(5)).image(r(5), kNever),
bookkeeper(server, boolean, "localConsistencyCheckOnStartup").otherwise("false").since(r(9)).image(kNever, kNever)
    .note("not in bk_server.conf: image drops it"),
bookkeeper(server, int64, "localScrubInterval").otherwise("0").since(r(9)).image(kNever, kNever)
    .note("unit: seconds; not in bk_server.conf: image drops it"),
bookkeeper(server, real, "localScrubRateLimit").otherwise("60").since(r(9)).image(kNever, kNever)
    .note("not in bk_server.conf: image drops it"),
bookkeeper(server, int64, "lockReleaseOfFailedLedgerGracePeriod").otherwise("300000").in(milliseconds).since(r(8))
    .image(kNever, kNever).note("not in bk_server.conf: image drops it"),
bookkeeper(server, int32, "logSizeLimit").otherwise("1073741824").in(bytes).at_least(0).at_most(1073741824).strict()
    .since(r(5)).image(r(5), kNever),
bookkeeper(server, int32, "lostBookieRecoveryDelay").otherwise("0").since(r(5)).image(r(5), kNever)
    .note("seconds; operator sets 60 with autoRecovery"),
bookkeeper(server, int64, "majorCompactionInterval").otherwise("86400").strict().since(r(5)).image(r(5), kNever)
    .needs("majorCompactionInterval * 1000 >= gcWaitTime if majorCompactionInterval > 0 and majorCompactionThreshold > 0; majorCompactionInterval * 1000 != gcWaitTime if majorCompactionInterval > 0 and majorCompactionThreshold > 0 and release < 4.14.6; majorCompactionInterval * 1000 >= gcWaitTime if release >= 4.14.6 and not (majorCompactionInterval > 0 and majorCompactionThreshold > 0)")
    .note("unit: seconds; off from 9223372036854776 on"),
bookkeeper(server, int64, "majorCompactionMaxTimeMillis").otherwise("-1").in(milliseconds).strict().since(r(14))
    .image(r(10), kNever),
bookkeeper(server, real, "majorCompactionThreshold").otherwise("0.8").strict().since(r(5)).image(r(5), kNever)
    .needs("majorCompactionThreshold <= 1 if majorCompactionInterval > 0 and majorCompactionInterval <= 9223372036854775")
    .note("<= 0 disables"),
bookkeeper(server, int32, "maxAddsInProgressLimit").otherwise("0").since(r(8)).image(kNever, kNever)
    .note("not in bk_server.conf: image drops it"),
bookkeeper(server, int64, "maxBatchReadSize").otherwise("5242880").since(r(17)).image(kNever, kNever),
bookkeeper(client, int32, "maxNumEnsembleChanges").otherwise("2147483647").since(r(7)).effect(Effect::client, 0)
    .note("client library key; not read from bk_server.conf"),
bookkeeper(server, int32, "maxOperationNumbersInSingleRocksdbWriteBatch").otherwise("100000").since(r(17))
    .image(kNever, kNever),
bookkeeper(server, int32, "maxPendingAddRequestsPerThread").otherwise("10000").strict().since(r(6))
    .image(r(5), kNever),
bookkeeper(server, int32, "maxPendingReadRequestsPerThread").otherwise("10000").strict().since(r(6))
    .image(r(5), kNever),
bookkeeper(server, int32, "maxReadsInProgressLimit").otherwise("0").since(r(8)).image(kNever, kNever)
    .note("not in bk_server.conf: image drops it"),
bookkeeper(client, int32, "maxSpeculativeReadLACTimeout").otherwise("5000").since(r(7)).effect(Effect::client, 0)
    .note("client library key; not read from bk_server.conf"),
bookkeeper(client, int32, "maxSpeculativeReadTimeout").since(r(7)).effect(Effect::client, 0)
    .note("client library key; not read from bk_server.conf"),
bookkeeper(server, int32, "maximumNumberOfActiveEntryLogs").otherwise("500").since(r(8)).image(r(7), kNever)
    .needs("typed if entryLogPerLedgerEnabled; maximumNumberOfActiveEntryLogs >= 0 if entryLogPerLedgerEnabled; maximumNumberOfActiveEntryLogs * 8 < jvm.heap if entryLogPerLedgerEnabled"),
bookkeeper(server, uri, "metadataServiceUri").otherwise("zk+hierarchical://localhost:2181/ledgers")
    .immutable(Immutable::unknown).since(r(7)).image(r(5), kNever).effect(Effect::image, 0)
    .note("image overrides: built from ZK_URL"),
bookkeeper(server, class_name, "metastoreImplClass").since(r(7)).image(kNever, kNever)
    .note("not in bk_server.conf: image drops it"),
bookkeeper(server, int32, "metastoreMaxEntriesPerScan").otherwise("50").since(r(7)).image(kNever, kNever)
    .note("not in bk_server.conf: image drops it"),
bookkeeper(server, int32, "minNumRacksPerWriteQuorum").otherwise("2").since(r(8)).image(r(7), kNever)
    .needs("typed if autoRecoveryDaemonEnabled and ensemblePlacementPolicy != 'org.apache.bookkeeper.client.DefaultEnsemblePlacementPolicy'"),
bookkeeper(server, int32, "minNumZonesPerWriteQuorum").otherwise("2").since(r(10)).image(kNever, kNever)
    .note("not in bk_server.conf: image drops it"),
bookkeeper(server, int64, "minUsableSizeForEntryLogCreation").in(bytes).strict().since(r(7)).image(r(5), kNever),
bookkeeper(server, int64, "minUsableSizeForHighPriorityWrites").in(bytes).strict().since(r(7)).image(r(5), kNever),
bookkeeper(server, int64, "minUsableSizeForIndexFileCreation").otherwise("104857600").in(bytes).advised(0).strict()
    .since(r(5)).image(r(5), kNever),
bookkeeper(server, int64, "minorCompactionInterval").otherwise("3600").strict().since(r(5)).image(r(5), kNever)
    .needs("minorCompactionInterval * 1000 >= gcWaitTime if minorCompactionInterval > 0 and minorCompactionThreshold > 0; minorCompactionInterval * 1000 != gcWaitTime if minorCompactionInterval > 0 and minorCompactionThreshold > 0 and release < 4.14.6; minorCompactionInterval * 1000 >= gcWaitTime if release >= 4.14.6 and not (minorCompactionInterval > 0 and minorCompactionThreshold > 0); minorCompactionInterval < majorCompactionInterval if minorCompactionInterval > 0 and minorCompactionThreshold > 0 and majorCompactionInterval > 0 and majorCompactionThreshold > 0 and minorCompactionInterval + majorCompactionInterval <= 9223372036854775")
    .note("unit: seconds; off from 9223372036854776 on"),
bookkeeper(server, int64, "minorCompactionMaxTimeMillis").otherwise("-1").in(milliseconds).strict().since(r(14))
    .image(r(10), kNever),
bookkeeper(server, real, "minorCompactionThreshold").otherwise("0.2").strict().since(r(5)).image(r(5), kNever)
    .needs("minorCompactionThreshold <= 1 if minorCompactionInterval > 0 and minorCompactionInterval <= 9223372036854775; minorCompactionThreshold < majorCompactionThreshold if minorCompactionInterval > 0 and minorCompactionThreshold > 0 and majorCompactionInterval > 0 and majorCompactionThreshold > 0 and minorCompactionInterval + majorCompactionInterval <= 9223372036854775")
    .note("<= 0 disables"),
bookkeeper(server, int32, "nettyMaxFrameSizeBytes").otherwise("5242880").in(bytes).strict().since(r(7))
    .image(r(5), kNever),
bookkeeper(client, boolean, "nettyUsePooledBuffers").otherwise("true").since(r(7)).effect(Effect::client, 0)
    .note("client library key; not read from bk_server.conf"),
bookkeeper(server, path, "networkTopologyScriptFileName").since(r(7)).image(r(5), kNever),
bookkeeper(server, int32, "networkTopologyScriptNumberArgs").otherwise("100").since(r(7)).image(r(5), kNever),
bookkeeper(client, int32, "networkTopologyStabilizePeriodSeconds").otherwise("0").since(r(7))
    .effect(Effect::client, 0).note("client library key; not read from bk_server.conf"),
bookkeeper(server, int32, "numAddWorkerThreads").otherwise("1").at_most(10000).strict().since(r(5))
    .image(r(5), kNever),
bookkeeper(client, int32, "numChannelsPerBookie").otherwise("1").since(r(7)).effect(Effect::client, 0)
    .note("client library key; not read from bk_server.conf"),
bookkeeper(server, int32, "numHighPriorityWorkerThreads").otherwise("8").at_most(10000).strict().since(r(7))
    .image(r(5), kNever),
bookkeeper(client, int32, "numIOThreads").since(r(8)).effect(Effect::client, 0)
    .note("client library key; not read from bk_server.conf"),
bookkeeper(server, int32, "numJournalCallbackThreads").otherwise("1").at_most(10000).strict().since(r(5))
    .image(r(5), kNever),
bookkeeper(server, int32, "numLongPollWorkerThreads").otherwise("0").at_most(10000).strict().since(r(5))
    .image(r(5), kNever),
bookkeeper(server, int32, "numOfMemtableFlushThreads").otherwise("8").since(r(8)).image(r(7), kNever)
    .needs("typed if entryLogPerLedgerEnabled and ledgerStorageClass == 'org.apache.bookkeeper.bookie.SortedLedgerStorage' and sortedLedgerStorageEnabled; numOfMemtableFlushThreads > 0 and numOfMemtableFlushThreads <= 10000 if entryLogPerLedgerEnabled and ledgerStorageClass == 'org.apache.bookkeeper.bookie.SortedLedgerStorage' and sortedLedgerStorageEnabled"),
bookkeeper(server, int32, "numReadWorkerThreads").otherwise("8").at_most(10000).strict().since(r(5))
    .image(r(5), kNever),
bookkeeper(client, int32, "numWorkerThreads").since(r(7)).effect(Effect::client, 0)
    .note("client library key; not read from bk_server.conf"),
bookkeeper(server, int32, "openFileLimit").otherwise("20000").since(r(5)).image(r(5), kNever)
    .needs("typed if ledgerStorageClass != 'org.apache.bookkeeper.bookie.storage.ldb.DbLedgerStorage'; openFileLimit > 0 and openFileLimit * 3 < jvm.heap if ledgerStorageClass != 'org.apache.bookkeeper.bookie.storage.ldb.DbLedgerStorage'"),
bookkeeper(server, int64, "openLedgerRereplicationGracePeriod").otherwise("30000").in(milliseconds).since(r(5))
    .image(r(5), kNever).needs("typed if autoRecoveryDaemonEnabled"),
bookkeeper(client, boolean, "opportunisticStriping").otherwise("false").since(r(13)).effect(Effect::client, 0)
    .note("client library key; not read from bk_server.conf"),
bookkeeper(server, int32, "pageLimit").otherwise("-1").since(r(5)).image(r(5), kNever)
    .needs("typed if ledgerStorageClass != 'org.apache.bookkeeper.bookie.storage.ldb.DbLedgerStorage'"),
bookkeeper(server, int32, "pageSize").otherwise("8192").in(bytes).since(r(5)).image(r(5), kNever)
    .needs("typed if ledgerStorageClass != 'org.apache.bookkeeper.bookie.storage.ldb.DbLedgerStorage'; pageSize >= 8 if ledgerStorageClass != 'org.apache.bookkeeper.bookie.storage.ldb.DbLedgerStorage'"),
bookkeeper(server, text, "passwd").secret().since(r(7)).image(r(5), kNever)
    .note("ledger password used by auto recovery"),
bookkeeper(client, int32, "pcbcTimeoutTimerNumTicks").otherwise("1024").since(r(7)).effect(Effect::client, 0)
    .note("client library key; not read from bk_server.conf"),
bookkeeper(client, int64, "pcbcTimeoutTimerTickDurationMs").otherwise("100").in(milliseconds).since(r(7))
    .effect(Effect::client, 0).note("client library key; not read from bk_server.conf"),
bookkeeper(server, list, "permittedStartupUsers").since(r(7)).image(r(5), kNever).note("comma separated"),
bookkeeper(server, boolean, "persistBookieStatusEnabled").otherwise("false").strict().since(r(6)).image(r(5), kNever),
bookkeeper(server, boolean, "preserveMdcForTaskExecution").otherwise("false").since(r(9)).image(kNever, kNever)
    .note("not in bk_server.conf: image drops it"),
bookkeeper(server, text, "prometheusStatsHttpAddress").otherwise("0.0.0.0").since(r(13)).image(r(10), kNever),
bookkeeper(server, boolean, "prometheusStatsHttpEnable").otherwise("true").since(r(7)).image(kNever, kNever)
    .note("not in bk_server.conf: image drops it"),
bookkeeper(server, int32, "prometheusStatsHttpPort").otherwise("8000").at_least(1).at_most(65535).since(r(7))
    .image(r(5), kNever).effect(Effect::image_with_http, 0).note("unused when httpServerEnabled; served there"),
bookkeeper(server, int32, "prometheusStatsLatencyRolloverSeconds").otherwise("60").since(r(7)).image(r(5), kNever)
    .needs("typed if statsProviderClass == 'org.apache.bookkeeper.stats.prometheus.PrometheusMetricsProvider'; prometheusStatsLatencyRolloverSeconds > 0 if statsProviderClass == 'org.apache.bookkeeper.stats.prometheus.PrometheusMetricsProvider'")
    .note("unit: seconds"),
bookkeeper(server, int32, "readBufferSizeBytes").otherwise("512").in(bytes).at_least(1).strict().since(r(5))
    .image(r(5), kNever).needs("readBufferSizeBytes * 2 < jvm.heap"),
bookkeeper(client, int32, "readEntryTimeoutSec").since(r(7)).effect(Effect::client, 0)
    .note("client library key; not read from bk_server.conf"),
bookkeeper(server, boolean, "readOnlyModeEnabled").otherwise("true").since(r(5)).image(r(5), kNever)
    .needs("typed if forceReadOnlyBookie"),
bookkeeper(server, boolean, "readOnlyModeOnAnyDiskFullEnabled").otherwise("true").since(r(16)).image(kNever, kNever),
bookkeeper(client, int32, "readReorderThresholdPendingRequests").otherwise("0").since(r(8)).effect(Effect::client, 0)
    .note("client library key; not read from bk_server.conf"),
bookkeeper(client, int32, "readTimeout").otherwise("5").since(r(7)).effect(Effect::client, 0)
    .note("client library key; not read from bk_server.conf"),
bookkeeper(server, boolean, "readWorkerThreadsThrottlingEnabled").otherwise("true").strict().since(r(14))
    .image(r(10), kNever),
bookkeeper(client, boolean, "recoveryBatchReadEnabled").otherwise("false").since(r(17)).effect(Effect::client, 0)
    .note("client library key; not read from bk_server.conf"),
bookkeeper(client, int32, "recoveryReadBatchSize").otherwise("1").since(r(7)).effect(Effect::client, 0)
    .note("client library key; not read from bk_server.conf"),
bookkeeper(client, class_name, "registrationClientClass").since(r(7)).effect(Effect::client, 0)
    .note("client library key; not read from bk_server.conf"),
bookkeeper(server, class_name, "registrationManagerClass").since(r(7)).image(kNever, kNever)
    .note("not in bk_server.conf: image drops it"),
bookkeeper(client, boolean, "reorderReadSequenceEnabled").otherwise("false").since(r(7)).effect(Effect::client, 0)
    .note("client library key; not read from bk_server.conf"),
bookkeeper(server, boolean, "repairedPlacementPolicyNotAdheringBookieEnabled").otherwise("false").since(r(16))
    .image(kNever, kNever),
bookkeeper(server, int32, "replicationRateByBytes").otherwise("-1").in(bytes).since(r(15)).image(kNever, kNever)
    .note("not in bk_server.conf: image drops it"),
bookkeeper(server, class_name, "reppDnsResolverClass").otherwise("org.apache.bookkeeper.net.ScriptBasedMapping")
    .since(r(7)).image(r(5), kNever),
bookkeeper(server, int32, "requestTimerNumTicks").otherwise("1024").at_least(1).strict().since(r(5))
    .image(r(5), kNever).needs("requestTimerNumTicks * 32 < jvm.heap"),
bookkeeper(server, int32, "requestTimerTickDurationMs").otherwise("10").in(milliseconds).at_least(1).strict()
    .since(r(5)).image(r(5), kNever).needs("requestTimerTickDurationMs * requestTimerNumTicks < 9000000000000"),
bookkeeper(server, int64, "rereplicationEntryBatchSize").otherwise("10").since(r(5)).image(r(5), kNever),
bookkeeper(server, int32, "rwRereplicateBackoffMs").otherwise("5000").in(milliseconds).since(r(7)).image(r(5), kNever)
    .needs("typed if autoRecoveryDaemonEnabled"),
bookkeeper(server, boolean, "sanityCheckMetricsEnabled").otherwise("false").since(r(17)).image(kNever, kNever),
bookkeeper(server, int32, "serverNumAcceptorThreads").otherwise("1").since(r(16)).image(kNever, kNever),
bookkeeper(server, int32, "serverNumIOThreads").since(r(8)).image(r(14), kNever).note("default twice the processors"),
bookkeeper(server, boolean, "serverSockKeepalive").otherwise("true").since(r(5)).image(r(5), kNever),
bookkeeper(server, int32, "serverTcpKeepCnt").otherwise("-1").since(r(18)).image(kNever, kNever),
bookkeeper(server, int32, "serverTcpKeepIdle").otherwise("-1").since(r(18)).image(kNever, kNever),
bookkeeper(server, int32, "serverTcpKeepIntvl").otherwise("-1").since(r(18)).image(kNever, kNever),
bookkeeper(server, int32, "serverTcpLinger").otherwise("0").strict().since(r(5)).image(r(5), kNever)
    .note("unit: seconds"),
bookkeeper(server, boolean, "serverTcpNoDelay").otherwise("true").strict().since(r(5)).image(r(5), kNever),
bookkeeper(server, int32, "serverWriteBufferHighWaterMark").otherwise("524288").in(bytes).since(r(8))
    .image(kNever, kNever).note("not in bk_server.conf: image drops it"),
bookkeeper(server, int32, "serverWriteBufferLowWaterMark").otherwise("393216").in(bytes).since(r(8))
    .image(kNever, kNever).note("not in bk_server.conf: image drops it"),
bookkeeper(server, text, "shadedLedgerManagerFactoryClassPrefix").otherwise("dlshade.").since(r(7))
    .image(r(5), kNever),
bookkeeper(server, int32, "skipListArenaChunkSize").otherwise("4194304").in(bytes).strict().since(r(5))
    .image(r(5), kNever)
    .needs("skipListArenaChunkSize >= skipListArenaMaxAllocSize; skipListArenaChunkSize < jvm.heap if skipListArenaMaxAllocSize > 0 and ledgerStorageClass == 'org.apache.bookkeeper.bookie.SortedLedgerStorage' and sortedLedgerStorageEnabled"),
bookkeeper(server, int32, "skipListArenaMaxAllocSize").otherwise("131072").in(bytes).strict().since(r(5))
    .image(r(5), kNever),
bookkeeper(server, int64, "skipListSizeLimit").otherwise("67108864").in(bytes).since(r(5)).image(r(5), kNever)
    .needs("typed if ledgerStorageClass == 'org.apache.bookkeeper.bookie.SortedLedgerStorage' and sortedLedgerStorageEnabled; skipListSizeLimit >= 524288 and skipListSizeLimit <= 1073741823 if ledgerStorageClass == 'org.apache.bookkeeper.bookie.SortedLedgerStorage' and sortedLedgerStorageEnabled"),
bookkeeper(server, boolean, "skipReplayJournalInvalidRecord").otherwise("false").since(r(17)).image(kNever, kNever),
bookkeeper(server, boolean, "sortedLedgerStorageEnabled").otherwise("true").since(r(5)).image(r(5), kNever)
    .needs("typed if ledgerStorageClass == 'org.apache.bookkeeper.bookie.SortedLedgerStorage'")
    .note("false turns SortedLedgerStorage into Interleaved"),
bookkeeper(client, real, "speculativeReadLACTimeoutBackoffMultiplier").otherwise("2.0").since(r(7))
    .effect(Effect::client, 0).note("client library key; not read from bk_server.conf"),
bookkeeper(client, int32, "speculativeReadTimeout").otherwise("2000").since(r(7)).effect(Effect::client, 0)
    .note("client library key; not read from bk_server.conf"),
bookkeeper(client, real, "speculativeReadTimeoutBackoffMultiplier").otherwise("2.0").since(r(7))
    .effect(Effect::client, 0).note("client library key; not read from bk_server.conf"),
bookkeeper(client, text, "standard").since(r(7)).effect(Effect::client, 0)
    .note("client library key; not read from bk_server.conf"),
bookkeeper(client, int32, "startTLSTimeoutSecs").otherwise("10").since(r(7)).effect(Effect::client, 0)
    .note("client library key; not read from bk_server.conf"),
bookkeeper(server, boolean, "statsExport").otherwise("false").since(r(7)).removed(r(11)).image(r(5), r(9))
    .note("removed upstream"),
bookkeeper(server, int32, "statsHttpPort").otherwise("9002").at_least(1).at_most(65535).since(r(7)).removed(r(11))
    .image(r(5), r(9)).note("removed upstream"),
bookkeeper(server, class_name, "statsProviderClass").otherwise("org.apache.bookkeeper.stats.NullStatsProvider")
    .one_of("org.apache.bookkeeper.stats.prometheus.PrometheusMetricsProvider|org.apache.bookkeeper.stats.codahale.CodahaleMetricsProvider|org.apache.bookkeeper.stats.NullStatsProvider")
    .strict().since(r(5)).image(r(5), kNever),
bookkeeper(client, boolean, "stickyReadSEnabled").otherwise("false").since(r(9)).effect(Effect::client, 0)
    .note("client library key; not read from bk_server.conf"),
bookkeeper(server, int32, "storage.cluster.controller.schedule.interval.ms").otherwise("30000").in(milliseconds)
    .since(r(8)).image(r(5), kNever),
bookkeeper(server, list, "storage.range.store.dirs").otherwise("data/bookkeeper/ranges").since(r(8))
    .image(r(5), kNever),
bookkeeper(server, boolean, "storage.serve.readonly.tables").otherwise("false").since(r(8)).image(r(5), kNever),
bookkeeper(server, int32, "storageserver.grpc.port").otherwise("4181").at_least(1).at_most(65535).since(r(8))
    .image(r(5), kNever),
bookkeeper(client, boolean, "storeSystemTimeAsLedgerCreationTime").otherwise("false").since(r(6))
    .effect(Effect::client, 0).note("client library key; not read from bk_server.conf"),
bookkeeper(server, boolean, "storeSystemTimeAsLedgerUnderreplicatedMarkTime").otherwise("true").since(r(8))
    .image(r(7), kNever),
bookkeeper(client, text, "system").since(r(7)).effect(Effect::client, 0)
    .note("client library key; not read from bk_server.conf"),
bookkeeper(client, int64, "taskExecutionWarnTimeMicros").otherwise("1000000").since(r(7)).effect(Effect::client, 0)
    .note("client library key; not read from bk_server.conf"),
bookkeeper(client, int32, "tcpKeepCnt").otherwise("-1").since(r(18)).effect(Effect::client, 0)
    .note("client library key; not read from bk_server.conf"),
bookkeeper(client, int32, "tcpKeepIdle").otherwise("-1").since(r(18)).effect(Effect::client, 0)
    .note("client library key; not read from bk_server.conf"),
bookkeeper(client, int32, "tcpKeepIntvl").otherwise("-1").since(r(18)).effect(Effect::client, 0)
    .note("client library key; not read from bk_server.conf"),
bookkeeper(client, int32, "throttle").otherwise("5000").since(r(7)).effect(Effect::client, 0)
    .note("client library key; not read from bk_server.conf"),
bookkeeper(client, int64, "timeoutMonitorIntervalSec").since(r(7)).effect(Effect::client, 0)
    .note("client library key; not read from bk_server.conf"),
bookkeeper(client, int64, "timeoutTaskIntervalMillis").in(milliseconds).since(r(7)).effect(Effect::client, 0)
    .note("client library key; not read from bk_server.conf"),
bookkeeper(client, int32, "timeoutTimerNumTicks").otherwise("1024").since(r(7)).effect(Effect::client, 0)
    .note("client library key; not read from bk_server.conf"),
bookkeeper(client, int64, "timeoutTimerTickDurationMs").otherwise("100").in(milliseconds).since(r(7))
    .effect(Effect::client, 0).note("client library key; not read from bk_server.conf"),
bookkeeper(server, int64, "tlsCertFilesRefreshDurationSeconds").otherwise("0").since(r(10)).image(r(9), kNever)
    .note("unit: seconds"),
bookkeeper(server, path, "tlsCertificatePath").since(r(7)).image(r(14), kNever),
bookkeeper(server, boolean, "tlsClientAuthentication").otherwise("false").since(r(6)).image(r(5), kNever),
bookkeeper(server, text, "tlsEnabledCipherSuites").since(r(7)).image(kNever, kNever)
    .note("not in bk_server.conf: image drops it"),
bookkeeper(server, text, "tlsEnabledProtocols").since(r(7)).image(kNever, kNever)
    .note("not in bk_server.conf: image drops it"),
bookkeeper(client, boolean, "tlsHostnameVerificationEnabled").otherwise("false").since(r(11))
    .effect(Effect::client, 0).note("client library key; not read from bk_server.conf"),
bookkeeper(server, path, "tlsKeyStore").since(r(6)).image(r(5), kNever).effect(Effect::image, 0)
    .note("image forces /var/private/tls/bookie.keystore.jks"),
bookkeeper(server, path, "tlsKeyStorePasswordPath").since(r(6)).image(r(5), kNever).effect(Effect::image, 0)
    .note("image forces /var/private/tls/bookie.keystore.passwd"),
bookkeeper(server, choice, "tlsKeyStoreType").otherwise("JKS").one_of("JKS|PKCS12|PEM").since(r(6))
    .image(r(5), kNever).effect(Effect::image, 0).note("image forces JKS"),
bookkeeper(server, choice, "tlsProvider").otherwise("OpenSSL").one_of("OpenSSL|JDK").since(r(6)).image(r(5), kNever)
    .effect(Effect::image, 0).note("image forces OpenSSL"),
bookkeeper(server, class_name, "tlsProviderFactoryClass").otherwise("org.apache.bookkeeper.tls.TLSContextFactory")
    .since(r(6)).image(r(5), kNever),
bookkeeper(server, path, "tlsTrustStore").since(r(6)).image(r(5), kNever).effect(Effect::image, 0)
    .note("image forces /var/private/tls/bookie.truststore.jks"),
bookkeeper(server, path, "tlsTrustStorePasswordPath").since(r(6)).image(r(5), kNever).effect(Effect::image, 0)
    .note("image forces /var/private/tls/bookie.truststore.passwd"),
bookkeeper(server, choice, "tlsTrustStoreType").one_of("JKS|PKCS12|PEM").since(r(6)).image(r(5), kNever)
    .effect(Effect::image, 0).note("image forces JKS"),
bookkeeper(server, int64, "underreplicatedLedgerRecoveryGracePeriod").otherwise("0").since(r(10))
    .image(kNever, kNever).note("unit: seconds; not in bk_server.conf: image drops it"),
bookkeeper(server, boolean, "useHostNameAsBookieID").otherwise("true").strict().immutable(Immutable::webhook)
    .since(r(5)).image(r(5), kNever).note("webhook-immutable"),
bookkeeper(client, boolean, "useHostnameResolveLocalNodePlacementPolicy").otherwise("false").since(r(17))
    .effect(Effect::client, 0).note("client library key; not read from bk_server.conf"),
bookkeeper(server, boolean, "useShortHostName").otherwise("false").immutable(Immutable::unknown).since(r(7))
    .image(r(5), kNever).needs("typed if useHostNameAsBookieID").note("changes bookie identity"),
bookkeeper(server, boolean, "useTargetEntryLogSizeForGc").otherwise("false").since(r(16)).image(kNever, kNever),
bookkeeper(server, boolean, "useTransactionalCompaction").otherwise("false").strict().since(r(7)).image(r(5), kNever),
bookkeeper(client, boolean, "useV2WireProtocol").otherwise("false").since(r(7)).effect(Effect::client, 0)
    .note("client library key; not read from bk_server.conf"),
bookkeeper(server, boolean, "verifyMetadataOnGC").otherwise("false").strict().since(r(7)).image(r(5), kNever),
bookkeeper(client, int64, "waitTimeoutOnBackpressureMs").otherwise("-1").in(milliseconds).since(r(8))
    .effect(Effect::client, 0).note("client library key; not read from bk_server.conf"),
bookkeeper(server, int64, "waitTimeoutOnResponseBackpressureMs").otherwise("-1").in(milliseconds).since(r(8))
    .image(kNever, kNever).note("not in bk_server.conf: image drops it"),
bookkeeper(server, int32, "writeBufferSizeBytes").otherwise("65536").in(bytes).at_least(1).strict().since(r(5))
    .image(r(5), kNever).needs("writeBufferSizeBytes * 2 < jvm.direct"),
bookkeeper(server, boolean, "zkEnableSecurity").otherwise("false").strict().since(r(5)).image(r(5), kNever),
bookkeeper(server, path, "zkLedgersRootPath").otherwise("/ledgers").immutable(Immutable::unknown).since(r(5))
    .image(r(5), kNever).effect(Effect::image, 0).note("image overrides: cluster path"),
bookkeeper(server, real, "zkReplicationTaskRateLimit").otherwise("0").since(r(18)).image(kNever, kNever),
bookkeeper(server, real, "zkRequestRateLimit").otherwise("0").strict().since(r(7)).image(r(5), kNever),
bookkeeper(server, int32, "zkRetryBackoffMaxMs").otherwise("10000").in(milliseconds).strict().since(r(5))
    .image(r(5), kNever),
bookkeeper(server, int32, "zkRetryBackoffMaxRetries").otherwise("2147483647").since(r(15)).image(kNever, kNever)
    .note("not in bk_server.conf: image drops it"),
bookkeeper(server, int32, "zkRetryBackoffStartMs").otherwise("1000").in(milliseconds).strict().since(r(5))
    .image(r(5), kNever),
bookkeeper(server, list, "zkServers").otherwise("localhost:2181").since(r(5)).image(r(5), kNever)
    .effect(Effect::image, 0).note("image overrides from ZK_URL"),
bookkeeper(server, int32, "zkTimeout").otherwise("10000").in(milliseconds).advised(4000).strict().since(r(5))
    .image(r(5), kNever).needs("zkTimeout > 0"),
zookeeper(server, list, "4lw.commands.whitelist").otherwise("srvr").since(r(4, 10)).effect(Effect::rendered, 0)
    .note("operator-forced: fixed list of eight commands"),
zookeeper(server, choice, "DigestAuthenticationProvider.digestAlg").otherwise("SHA1")
    .one_of("MD2|MD5|SHA|SHA-1|SHA1|SHA-224|SHA-256|SHA-384|SHA-512|SHA-512/224|SHA-512/256|SHA3-224|SHA3-256|SHA3-384|SHA3-512")
    .strict().since(r(7)).note("all servers must agree"),
zookeeper(server, boolean, "DigestAuthenticationProvider.enabled").otherwise("true").since(r(7)),
zookeeper(server, text, "DigestAuthenticationProvider.superDigest").secret().since(r(4))
    .note("hash of the super user password"),
zookeeper(server, boolean, "IPAuthenticationProvider.usexforwardedfor").otherwise("false").since(r(9, 3)),
zookeeper(server, text, "SASLAuthenticationProvider.superPassword").secret().since(r(4)),
zookeeper(server, text, "X509AuthenticationProvider.superUser").since(r(5, 1)),
zookeeper(server, text, "admin.commandURL").otherwise("/commands").since(r(5)),
zookeeper(server, boolean, "admin.enableServer").otherwise("true").since(r(5)),
zookeeper(server, boolean, "admin.forceHttps").otherwise("false").since(r(6, 3)),
zookeeper(server, int32, "admin.httpVersion").otherwise("11").at_least(0).one_of("9|10|11|20").since(r(6)),
zookeeper(server, int32, "admin.idleTimeout").otherwise("30000").in(milliseconds).at_least(1).since(r(5, 3)),
zookeeper(server, boolean, "admin.needClientAuth").otherwise("false").since(r(9)),
zookeeper(server, boolean, "admin.portUnification").otherwise("false").since(r(6)),
zookeeper(server, int32, "admin.rateLimiterIntervalInMS").otherwise("300000").in(milliseconds).at_least(0).since(r(9)),
zookeeper(server, boolean, "admin.restore.enabled").otherwise("true").since(r(9)),
zookeeper(server, text, "admin.serverAddress").otherwise("0.0.0.0").since(r(5, 1)),
zookeeper(server, int32, "admin.serverPort").otherwise("8080").at_least(1).at_most(65535).since(r(5))
    .effect(Effect::rendered, 0).note("operator-forced: admin-server port from spec.ports"),
zookeeper(server, boolean, "admin.snapshot.enabled").otherwise("true").since(r(9)),
zookeeper(server, boolean, "advancedFlowControlEnabled").since(r(6)).effect(Effect::dead, 0)
    .instead("netty.advancedFlowControl.enabled")
    .note("dead: docs heading; real key netty.advancedFlowControl.enabled"),
zookeeper(server, boolean, "allowSaslFailedClients").otherwise("false").since(r(4)),
zookeeper(server, boolean, "audit.enable").otherwise("false").since(r(6)),
zookeeper(server, class_name, "audit.impl.class").since(r(6)).note("Log4j logger until 3.7, Slf4j after"),
zookeeper(server, class_name, "authProvider.*").since(r(4)).note("prefix: any suffix registers a provider"),
zookeeper(server, int32, "autoPurgePurgeInterval").effect(Effect::dead, 0)
    .instead("spec.config.autoPurgePurgeInterval")
    .note("dead: CRD field name; zoo.cfg key is autopurge.purgeInterval"),
zookeeper(server, int32, "autoPurgeSnapRetainCount").effect(Effect::dead, 0)
    .instead("spec.config.autoPurgeSnapRetainCount")
    .note("dead: CRD field name; zoo.cfg key is autopurge.snapRetainCount"),
zookeeper(server, int32, "autopurge.purgeInterval").otherwise("0").at_least(0).strict().since(r(4))
    .effect(Effect::rendered, 0).instead("spec.config.autoPurgePurgeInterval")
    .note("use spec.config.autoPurgePurgeInterval; additionalConfig loses; hours"),
zookeeper(server, int32, "autopurge.snapRetainCount").otherwise("3").at_least(3).strict().since(r(4))
    .effect(Effect::rendered, 0).instead("spec.config.autoPurgeSnapRetainCount")
    .note("use spec.config.autoPurgeSnapRetainCount; additionalConfig loses"),
zookeeper(server, int32, "bitHashCacheSize").otherwise("10").at_least(0).since(r(6)),
zookeeper(server, boolean, "client.certReload").otherwise("false").since(r(7, 2)),
zookeeper(server, boolean, "client.portUnification").otherwise("false").since(r(5, 7)),
zookeeper(client, boolean, "client.secure").otherwise("false").since(r(5, 1)).effect(Effect::client, 0)
    .note("client-side; no use in server config"),
zookeeper(client, class_name, "clientCnxnSocket").otherwise("org.apache.zookeeper.ClientCnxnSocketNIO").since(r(4))
    .effect(Effect::client, 0).note("client-side; no use in server config"),
zookeeper(server, int32, "clientPort").otherwise("2181").at_least(0).at_most(65535).strict().since(r(4))
    .needs("clientPort == client.port or clientPort == 0")
    .note("the port that counts is in the dynamic configuration"),
zookeeper(server, text, "clientPortAddress").since(r(4)),
zookeeper(server, int32, "clientPortListenBacklog").otherwise("-1").strict().since(r(6)).note("-1 uses OS default"),
zookeeper(server, boolean, "clientTcpKeepAlive").otherwise("false").since(r(7)),
zookeeper(server, boolean, "closeSessionTxn.enabled").otherwise("true").since(r(6)),
zookeeper(server, int32, "cnxTimeout").otherwise("5000").in(milliseconds).at_least(0).strict().since(r(4))
    .note("milliseconds in code; docs speak of seconds"),
zookeeper(server, int32, "commitLogCount").otherwise("500").at_least(1).since(r(6)).effect(Effect::rendered, 0)
    .instead("spec.config.commitLogCount").note("use spec.config.commitLogCount; additionalConfig loses"),
zookeeper(server, int32, "commitProcessor.maxCommitBatchSize").otherwise("1").since(r(6))
    .needs("commitProcessor.maxCommitBatchSize >= 1"),
zookeeper(server, int32, "commitProcessor.maxReadBatchSize").otherwise("-1").at_least(-1).since(r(6)),
zookeeper(server, int32, "commitProcessor.numWorkerThreads").at_least(0).since(r(5)).note("default number of cores"),
zookeeper(server, int64, "commitProcessor.shutdownTimeout").otherwise("5000").in(milliseconds).at_least(0).since(r(5)),
zookeeper(server, int32, "connectToLearnerMasterLimit").otherwise("0").at_most(1073741).strict().since(r(6))
    .note("ticks; 0 falls back to initLimit"),
zookeeper(server, real, "connectionDecreaseRatio").since(r(6)).effect(Effect::dead, 0)
    .instead("connection_throttle_decrease_ratio")
    .note("dead: docs heading; real key connection_throttle_decrease_ratio"),
zookeeper(server, real, "connectionDropDecrease").since(r(6)).effect(Effect::dead, 0)
    .instead("connection_throttle_drop_decrease")
    .note("dead: docs heading; real key connection_throttle_drop_decrease"),
zookeeper(server, real, "connectionDropIncrease").since(r(6)).effect(Effect::dead, 0)
    .instead("connection_throttle_drop_increase")
    .note("dead: docs heading; real key connection_throttle_drop_increase"),
zookeeper(server, int32, "connectionFreezeTime").in(milliseconds).since(r(6)).effect(Effect::dead, 0)
    .instead("connection_throttle_freeze_time").note("dead: docs heading; real key connection_throttle_freeze_time"),
zookeeper(server, int32, "connectionMaxTokens").since(r(6)).effect(Effect::dead, 0)
    .instead("connection_throttle_tokens").note("dead: docs heading; real key connection_throttle_tokens"),
zookeeper(server, int32, "connectionTokenFillCount").since(r(6)).effect(Effect::dead, 0)
    .instead("connection_throttle_fill_count").note("dead: docs heading; real key connection_throttle_fill_count"),
zookeeper(server, int32, "connectionTokenFillTime").in(milliseconds).since(r(6)).effect(Effect::dead, 0)
    .instead("connection_throttle_fill_time").note("dead: docs heading; real key connection_throttle_fill_time"),
zookeeper(server, real, "connection_throttle_decrease_ratio").otherwise("0").strict().since(r(6))
    .note("docs name connectionDecreaseRatio"),
zookeeper(server, real, "connection_throttle_drop_decrease").otherwise("0.002").strict().since(r(6))
    .note("docs name connectionDropDecrease"),
zookeeper(server, real, "connection_throttle_drop_increase").otherwise("0.02").strict().since(r(6))
    .note("docs name connectionDropIncrease"),
zookeeper(server, int32, "connection_throttle_fill_count").otherwise("1").since(r(6))
    .needs("connection_throttle_fill_count >= 0 and connection_throttle_fill_count <= 1000000 if connection_throttle_tokens > 0")
    .note("docs name connectionTokenFillCount"),
zookeeper(server, int32, "connection_throttle_fill_time").otherwise("1").in(milliseconds).since(r(6))
    .needs("connection_throttle_fill_time > 0 if connection_throttle_tokens > 0")
    .note("docs name connectionTokenFillTime"),
zookeeper(server, int32, "connection_throttle_freeze_time").otherwise("-1").in(milliseconds).at_least(-1).since(r(6))
    .note("docs name connectionFreezeTime"),
zookeeper(server, int32, "connection_throttle_global_session_weight").otherwise("3").at_least(1).since(r(6))
    .needs("connection_throttle_tokens * connection_throttle_global_session_weight <= 2147483647 if connection_throttle_weight_enabled"),
zookeeper(server, int32, "connection_throttle_local_session_weight").otherwise("1").at_least(1).since(r(6))
    .needs("connection_throttle_tokens * connection_throttle_local_session_weight <= 2147483647 if connection_throttle_weight_enabled"),
zookeeper(server, int32, "connection_throttle_renew_session_weight").otherwise("2").at_least(1).since(r(6)),
zookeeper(server, int32, "connection_throttle_tokens").otherwise("0").since(r(6))
    .needs("connection_throttle_tokens >= 0 and connection_throttle_tokens <= 1000000000")
    .note("0 disables throttling; docs name connectionMaxTokens"),
zookeeper(server, boolean, "connection_throttle_weight_enabled").otherwise("false").since(r(6)),
zookeeper(server, path, "dataDir").since(r(4)).effect(Effect::rendered, 0).note("operator-forced: /data"),
zookeeper(server, path, "dataLogDir").immutable(Immutable::data).since(r(4))
    .note("defaults to dataDir; data location"),
zookeeper(server, boolean, "datadir.autocreate").otherwise("true").strict().since(r(5))
    .note("a new member does not start with false"),
zookeeper(server, boolean, "db.autocreate").otherwise("true").strict().since(r(6))
    .note("a new member does not start with false"),
zookeeper(server, boolean, "digest.enabled").otherwise("true").since(r(6)),
zookeeper(client, boolean, "disableAutoWatchReset").otherwise("false").since(r(4)).effect(Effect::client, 0)
    .note("client-side; no use in server config"),
zookeeper(server, path, "dynamicConfigFile").since(r(5)).effect(Effect::rendered, 0)
    .note("operator-forced: /data/zoo.cfg.dynamic"),
zookeeper(server, int32, "electionAlg").otherwise("3").at_least(0).at_most(3).one_of("3").strict().since(r(4))
    .note("only 3 accepted from 3.6"),
zookeeper(server, int32, "electionPortBindRetry").otherwise("3").at_least(0).since(r(5, 6)).note("0 retries forever"),
zookeeper(server, boolean, "emulate353TTLNodes").otherwise("false").since(r(5, 4)),
zookeeper(server, boolean, "enableEagerACLCheck").otherwise("false").since(r(6)),
zookeeper(server, boolean, "enforce.auth.enabled").otherwise("false").since(r(7))
    .needs("enforce.auth.schemes != '' if enforce.auth.enabled"),
zookeeper(server, list, "enforce.auth.schemes").since(r(7)).note("of authProvider.*, or digest and ip"),
zookeeper(server, boolean, "enforceQuota").otherwise("false").since(r(7)),
zookeeper(server, list, "ensembleAuthName").since(r(6)),
zookeeper(server, boolean, "extendedTypesEnabled").otherwise("false").since(r(5, 4)).note("TTL nodes need it"),
zookeeper(server, int32, "fastleader.maxNotificationInterval").otherwise("60000").in(milliseconds).at_least(1)
    .since(r(6)),
zookeeper(server, int32, "fastleader.minNotificationInterval").otherwise("200").in(milliseconds).at_least(1)
    .since(r(6)),
zookeeper(server, boolean, "fips-mode").since(r(8, 2)).note("default true from 3.9, false in 3.8"),
zookeeper(server, int64, "flushDelay").otherwise("0").in(milliseconds).at_least(0).since(r(6)).note("0 disables"),
zookeeper(server, boolean, "follower.nodelay").otherwise("true").since(r(4)).effect(Effect::jvm, 0)
    .note("dead: JVM flag only, no zookeeper. prefix"),
zookeeper(server, boolean, "follower.skipLearnerRequestToNextProcessor").otherwise("false").since(r(7)),
zookeeper(server, boolean, "forceSnapshotSync").otherwise("false").since(r(5)).note("debug aid"),
zookeeper(server, choice, "forceSync").otherwise("yes").one_of("yes|no").since(r(4)).note("no risks data loss"),
zookeeper(server, boolean, "forward_learner_requests_to_commit_processor_disabled").otherwise("false").since(r(7)),
zookeeper(server, int64, "fsync.warningthresholdms").otherwise("1000").in(milliseconds).at_least(0).since(r(4)),
zookeeper(server, int32, "globalOutstandingLimit").otherwise("1000").at_least(1).since(r(4))
    .effect(Effect::rendered, 0).instead("spec.config.globalOutstandingLimit")
    .note("use spec.config.globalOutstandingLimit; additionalConfig loses"),
zookeeper(server, text, "group.*").since(r(4)).effect(Effect::stops, 0)
    .note("rejected: must live in dynamic config file"),
zookeeper(server, int32, "initLimit").at_least(1).strict().since(r(4)).effect(Effect::rendered, 0)
    .instead("spec.config.initLimit").note("use spec.config.initLimit; additionalConfig loses; operator default 10"),
zookeeper(server, int32, "intBufferStartingSizeBytes").otherwise("1024").in(bytes).since(r(6))
    .needs("intBufferStartingSizeBytes >= 32 and intBufferStartingSizeBytes <= 1000000000"),
zookeeper(server, boolean, "jmx.log4j.disable").otherwise("false").since(r(4)),
zookeeper(server, text, "jmx.log4j.mbean").otherwise("log4j:hierarchy=default").since(r(5, 5)),
zookeeper(server, int32, "jute.maxbuffer").otherwise("1048575").in(bytes).since(r(4)).effect(Effect::jvm, 0)
    .note("dead: JVM flag only; zoo.cfg adds zookeeper. prefix"),
zookeeper(server, int32, "jute.maxbuffer.extrasize").otherwise("1048575").in(bytes).at_least(0).since(r(5, 7))
    .needs("jute.maxbuffer.extrasize <= 2146435072")
    .note("default is jute.maxbuffer; the sum of both must fit 32 bits"),
zookeeper(server, int64, "jvm.pause.info-threshold.ms").otherwise("1000").in(milliseconds).strict().since(r(5, 10)),
zookeeper(server, boolean, "jvm.pause.monitor").otherwise("false").strict().since(r(5, 10)),
zookeeper(server, int64, "jvm.pause.sleep.time.ms").otherwise("500").in(milliseconds).strict().since(r(5, 10)),
zookeeper(server, int64, "jvm.pause.warn-threshold.ms").otherwise("10000").in(milliseconds).strict().since(r(5, 10)),
zookeeper(server, boolean, "kerberos.canonicalizeHostNames").otherwise("false").since(r(7)),
zookeeper(server, int64, "kerberos.minReLoginTimeMs").otherwise("60000").in(milliseconds).at_least(0).since(r(5, 10)),
zookeeper(server, boolean, "kerberos.removeHostFromPrincipal").otherwise("false").since(r(4)),
zookeeper(server, boolean, "kerberos.removeRealmFromPrincipal").otherwise("false").since(r(4)),
zookeeper(server, path, "kinit").otherwise("/usr/bin/kinit").since(r(4)),
zookeeper(server, int32, "largeRequestMaxBytes").otherwise("104857600").in(bytes).at_least(1).since(r(6)),
zookeeper(server, int32, "largeRequestThreshold").otherwise("-1").at_least(-1).since(r(6)).note("bytes; -1 disables"),
zookeeper(server, int32, "leader.ackLoggingFrequency").otherwise("1000").at_least(1).since(r(6)),
zookeeper(server, boolean, "leader.closeSocketAsync").otherwise("false").since(r(7)),
zookeeper(server, int32, "leader.maxConcurrentDiffSyncs").otherwise("100").since(r(6))
    .needs("leader.maxConcurrentDiffSyncs >= 1").note("docs name maxConcurrentDiffSyncs"),
zookeeper(server, int32, "leader.maxConcurrentSnapSyncs").otherwise("10").since(r(6))
    .needs("leader.maxConcurrentSnapSyncs >= 1").note("docs name maxConcurrentSnapSyncs"),
zookeeper(server, int32, "leader.maxConcurrentSnapshotTimeout").in(milliseconds).since(r(5)).removed(r(6)),
zookeeper(server, int32, "leader.maxConcurrentSnapshots").since(r(5)).removed(r(6))
    .instead("leader.maxConcurrentSnapSyncs").note("replaced by leader.maxConcurrentSnapSyncs"),
zookeeper(server, int32, "leader.maxTimeToWaitForEpoch").otherwise("-1").in(milliseconds).at_least(-1).since(r(6))
    .note("docs name maxTimeToWaitForEpoch"),
zookeeper(server, boolean, "leader.nodelay").otherwise("true").since(r(4)).effect(Effect::jvm, 0)
    .note("dead: JVM flag only, no zookeeper. prefix"),
zookeeper(server, int32, "leaderConnectDelayDuringRetryMs").otherwise("100").in(milliseconds).at_least(0).since(r(6)),
zookeeper(server, choice, "leaderServes").otherwise("yes").one_of("yes|no").since(r(4)),
zookeeper(server, boolean, "learner.asyncSending").otherwise("false").since(r(6, 3)),
zookeeper(server, boolean, "learner.closeSocketAsync").otherwise("false").since(r(7)),
zookeeper(server, text, "letAnySaslUserDoX").since(r(5)),
zookeeper(server, boolean, "localSessionsEnabled").otherwise("false").strict().since(r(5)),
zookeeper(server, boolean, "localSessionsUpgradingEnabled").otherwise("false").strict().since(r(5)),
zookeeper(server, int32, "maxBatchSize").otherwise("1000").since(r(6)).needs("maxBatchSize <= 250000000"),
zookeeper(server, int32, "maxClientCnxns").otherwise("60").at_least(0).strict().since(r(4))
    .effect(Effect::rendered, 0).instead("spec.config.maxClientCnxns")
    .note("use spec.config.maxClientCnxns; additionalConfig loses; 0 unlimited"),
zookeeper(server, int32, "maxCnxns").otherwise("0").at_least(0).since(r(6)).effect(Effect::rendered, 0)
    .instead("spec.config.maxCnxns").note("use spec.config.maxCnxns; additionalConfig loses; 0 unlimited"),
zookeeper(server, int32, "maxConcurrentDiffSyncs").since(r(6)).effect(Effect::dead, 0)
    .instead("leader.maxConcurrentDiffSyncs").note("dead: docs heading; real key leader.maxConcurrentDiffSyncs"),
zookeeper(server, int32, "maxConcurrentSnapSyncs").since(r(6)).effect(Effect::dead, 0)
    .instead("leader.maxConcurrentSnapSyncs").note("dead: docs heading; real key leader.maxConcurrentSnapSyncs"),
zookeeper(server, int32, "maxGetChildrenResponseCacheSize").otherwise("400").since(r(6))
    .needs("maxGetChildrenResponseCacheSize > -4 and maxGetChildrenResponseCacheSize <= 536870912").note("0 disables"),
zookeeper(server, int32, "maxInProcessingDeadWatchers").otherwise("-1").at_least(-1).since(r(6)).note("-1 disables"),
zookeeper(server, int32, "maxResponseCacheSize").otherwise("400").since(r(6))
    .needs("maxResponseCacheSize > -4 and maxResponseCacheSize <= 536870912").note("0 disables"),
zookeeper(server, int32, "maxSessionTimeout").in(milliseconds).at_least(-1).strict().since(r(4))
    .effect(Effect::rendered, 0).instead("spec.config.maxSessionTimeout")
    .note("use spec.config.maxSessionTimeout; additionalConfig loses; default 20x tickTime"),
zookeeper(server, int32, "maxTimeToWaitForEpoch").in(milliseconds).since(r(6)).effect(Effect::dead, 0)
    .instead("leader.maxTimeToWaitForEpoch").note("dead: docs heading; real key leader.maxTimeToWaitForEpoch"),
zookeeper(server, int64, "maxWriteQueuePollTime").in(milliseconds).at_least(0).since(r(6))
    .note("default a third of flushDelay"),
zookeeper(server, int32, "messageTracker.BufferSize").otherwise("10").since(r(6))
    .needs("messageTracker.BufferSize >= 1 and messageTracker.BufferSize <= 100000000"),
zookeeper(server, boolean, "messageTracker.Enabled").otherwise("false").since(r(6)),
zookeeper(server, text, "metricsProvider.*").since(r(6)).note("prefix: remainder passed to the provider"),
zookeeper(server, class_name, "metricsProvider.className")
    .otherwise("org.apache.zookeeper.metrics.impl.DefaultMetricsProvider").since(r(6)).effect(Effect::rendered, 0)
    .note("operator-forced: PrometheusMetricsProvider"),
zookeeper(server, boolean, "metricsProvider.exportJvmInfo").otherwise("true").since(r(6)).effect(Effect::rendered, 0)
    .note("operator-forced: true"),
zookeeper(server, text, "metricsProvider.httpHost").otherwise("0.0.0.0").since(r(8)),
zookeeper(server, int32, "metricsProvider.httpPort").otherwise("7000").at_least(1).at_most(65535).since(r(6))
    .effect(Effect::rendered, 0).note("operator-forced: metrics port from spec.ports"),
zookeeper(server, int32, "metricsProvider.maxQueueSize").otherwise("1000000").at_least(1).since(r(8)),
zookeeper(server, int32, "metricsProvider.numWorkerThreads").otherwise("1").at_least(0).since(r(8)),
zookeeper(server, int64, "metricsProvider.workerShutdownTimeoutMs").otherwise("1000").in(milliseconds).at_least(0)
    .since(r(8)),
zookeeper(server, int32, "minSessionTimeout").in(milliseconds).at_least(-1).strict().since(r(4))
    .effect(Effect::rendered, 0).instead("spec.config.minSessionTimeout")
    .note("use spec.config.minSessionTimeout; additionalConfig loses; default twice tickTime"),
zookeeper(server, boolean, "multiAddress.enabled").otherwise("false").strict().since(r(6)),
zookeeper(server, boolean, "multiAddress.reachabilityCheckEnabled").otherwise("true").strict().since(r(6)),
zookeeper(server, int32, "multiAddress.reachabilityCheckTimeoutMs").otherwise("1000").in(milliseconds).strict()
    .since(r(6)),
zookeeper(server, boolean, "netty.advancedFlowControl.enabled").otherwise("false").since(r(6))
    .note("docs name advancedFlowControlEnabled"),
zookeeper(server, boolean, "netty.server.earlyDropSecureConnectionHandshakes").otherwise("false").since(r(7, 1)),
zookeeper(server, int32, "netty.server.outstandingHandshake.limit").otherwise("-1").at_least(-1).since(r(6))
    .note("docs name outstandingHandshake.limit"),
zookeeper(server, int32, "nio.directBufferBytes").otherwise("65536").in(bytes).since(r(5))
    .needs("nio.directBufferBytes <= 1000000000"),
zookeeper(server, int32, "nio.numSelectorThreads").since(r(5))
    .needs("nio.numSelectorThreads >= 1 if serverCnxnFactory == 'org.apache.zookeeper.server.NIOServerCnxnFactory'")
    .note("default sqrt of cores/2, at least one"),
zookeeper(server, int32, "nio.numWorkerThreads").at_least(0).since(r(5))
    .note("default twice the cores; 0 disables pool"),
zookeeper(server, int32, "nio.sessionlessCnxnTimeout").otherwise("10000").in(milliseconds).since(r(5))
    .needs("nio.sessionlessCnxnTimeout != 0 if serverCnxnFactory == 'org.apache.zookeeper.server.NIOServerCnxnFactory'"),
zookeeper(server, int64, "nio.shutdownTimeout").otherwise("5000").in(milliseconds).at_least(0).since(r(5)),
zookeeper(server, int64, "observer.election.DelayMs").otherwise("200").in(milliseconds).at_least(0).since(r(6)),
zookeeper(server, int64, "observer.reconnectDelayMs").otherwise("0").in(milliseconds).at_least(0).since(r(6)),
zookeeper(server, boolean, "observer.syncEnabled").otherwise("true").since(r(4, 6))
    .note("system-property form of syncEnabled"),
zookeeper(server, int32, "observerMaster.sizeLimit").otherwise("33554432").in(bytes).at_least(1).since(r(6)),
zookeeper(server, int32, "observerMasterPort").otherwise("0").at_most(65535).strict().since(r(6)).note("0 disables"),
zookeeper(server, path, "oraclePath").since(r(8)).note("two-server oracle quorum"),
zookeeper(server, int32, "outstandingHandshake.limit").since(r(6)).effect(Effect::dead, 0)
    .instead("netty.server.outstandingHandshake.limit")
    .note("dead: docs heading; real key netty.server.outstandingHandshake.limit"),
zookeeper(server, int64, "pathStats.delay").otherwise("5").since(r(6))
    .needs("pathStats.delay >= 1 if pathStats.enabled"),
zookeeper(server, boolean, "pathStats.enabled").otherwise("false").since(r(6)),
zookeeper(server, int64, "pathStats.initialDelay").otherwise("5").at_least(1).since(r(6)),
zookeeper(server, int32, "pathStats.maxDepth").otherwise("6").at_least(1).since(r(6)),
zookeeper(server, real, "pathStats.sampleRate").otherwise("0.1").strict().since(r(6)),
zookeeper(server, int32, "pathStats.slotCapacity").otherwise("60").since(r(6)).needs("pathStats.slotCapacity >= 1"),
zookeeper(server, int32, "pathStats.slotDuration").otherwise("15").since(r(6))
    .needs("pathStats.slotDuration >= 1 if pathStats.enabled"),
zookeeper(server, int32, "pathStats.topPathMax").otherwise("20").at_least(1).since(r(6)),
zookeeper(server, choice, "peerType").otherwise("participant").one_of("participant|observer").strict().since(r(4))
    .note("operator decides role in dynamic config"),
zookeeper(server, boolean, "portUnification").otherwise("false").strict().since(r(5, 5))
    .note("quorum port accepts TLS and plaintext"),
zookeeper(server, int32, "preAllocSize").otherwise("65536").at_least(1).since(r(4)).effect(Effect::rendered, 0)
    .instead("spec.config.preAllocSize").note("use spec.config.preAllocSize; additionalConfig loses; KiB"),
zookeeper(server, boolean, "quorum.auth.enableSasl").otherwise("false").strict().since(r(4, 10)),
zookeeper(server, text, "quorum.auth.kerberos.servicePrincipal").otherwise("zkquorum/localhost").since(r(4, 10)),
zookeeper(server, text, "quorum.auth.learner.saslLoginContext").otherwise("QuorumLearner").since(r(4, 10)),
zookeeper(server, boolean, "quorum.auth.learnerRequireSasl").otherwise("false").strict().since(r(4, 10))
    .needs("quorum.auth.enableSasl if quorum.auth.learnerRequireSasl"),
zookeeper(server, text, "quorum.auth.server.saslLoginContext").otherwise("QuorumServer").since(r(4, 10)),
zookeeper(server, boolean, "quorum.auth.serverRequireSasl").otherwise("false").strict().since(r(4, 10))
    .needs("quorum.auth.learnerRequireSasl if quorum.auth.serverRequireSasl"),
zookeeper(server, int32, "quorum.cnxn.threads.size").otherwise("20").strict().since(r(4, 10)),
zookeeper(server, int32, "quorumCnxnTimeoutMs").otherwise("-1").in(milliseconds).at_least(-1).since(r(6))
    .note("-1 derives from tickTime and syncLimit"),
zookeeper(server, boolean, "quorumListenOnAllIPs").otherwise("false").strict().since(r(4, 6))
    .effect(Effect::rendered, 0).instead("spec.config.quorumListenOnAllIPs")
    .note("use spec.config.quorumListenOnAllIPs; additionalConfig loses"),
zookeeper(server, boolean, "readonlymode.enabled").otherwise("false").since(r(4)).effect(Effect::jvm, 0)
    .note("dead: JVM flag only, no zookeeper. prefix"),
zookeeper(server, boolean, "reconfigEnabled").otherwise("false").strict().since(r(5, 3)).effect(Effect::rendered, 0)
    .note("operator-forced: true"),
zookeeper(client, int32, "request.timeout").otherwise("0").in(milliseconds).since(r(5, 5)).effect(Effect::client, 0)
    .note("client-side; no use in server config"),
zookeeper(server, boolean, "requestStaleConnectionCheck").since(r(6)).effect(Effect::dead, 0)
    .instead("request_stale_connection_check").note("dead: docs heading; real key request_stale_connection_check"),
zookeeper(server, boolean, "requestStaleLatencyCheck").since(r(6)).effect(Effect::dead, 0)
    .instead("request_stale_latency_check").note("dead: docs heading; real key request_stale_latency_check"),
zookeeper(server, boolean, "requestThrottleDropStale").since(r(6)).effect(Effect::dead, 0)
    .instead("request_throttle_drop_stale").note("dead: docs heading; real key request_throttle_drop_stale"),
zookeeper(server, int32, "requestThrottleLimit").since(r(6)).effect(Effect::dead, 0)
    .instead("request_throttle_max_requests").note("dead: docs heading; real key request_throttle_max_requests"),
zookeeper(server, int32, "requestThrottleStallTime").in(milliseconds).since(r(6)).effect(Effect::dead, 0)
    .instead("request_throttle_stall_time").note("dead: docs heading; real key request_throttle_stall_time"),
zookeeper(server, boolean, "request_stale_connection_check").otherwise("true").since(r(6))
    .note("docs name requestStaleConnectionCheck"),
zookeeper(server, boolean, "request_stale_latency_check").otherwise("false").since(r(6))
    .note("docs name requestStaleLatencyCheck"),
zookeeper(server, boolean, "request_throttle_drop_stale").otherwise("true").since(r(6))
    .note("docs name requestThrottleDropStale"),
zookeeper(server, int32, "request_throttle_max_requests").otherwise("0").at_least(0).since(r(6))
    .note("0 disables; docs name requestThrottleLimit"),
zookeeper(server, int32, "request_throttle_stall_time").otherwise("100").in(milliseconds).at_least(0).since(r(6))
    .note("docs name requestThrottleStallTime"),
zookeeper(server, int32, "request_throttler.shutdownTimeout").otherwise("10000").in(milliseconds).at_least(0)
    .since(r(6)),
zookeeper(server, boolean, "requireKerberosConfig").otherwise("false").since(r(4)),
zookeeper(client, boolean, "sasl.client").otherwise("true").since(r(4, 6)).effect(Effect::client, 0)
    .note("client-side; no use in server config"),
zookeeper(client, boolean, "sasl.client.canonicalize.hostname").otherwise("true").since(r(4, 14))
    .effect(Effect::client, 0).note("client-side; no use in server config"),
zookeeper(client, text, "sasl.client.username").otherwise("zookeeper").since(r(4, 6)).effect(Effect::client, 0)
    .note("client-side; no use in server config"),
zookeeper(client, text, "sasl.clientconfig").otherwise("Client").since(r(4, 3)).effect(Effect::client, 0)
    .note("client-side; no use in server config"),
zookeeper(server, text, "sasl.serverconfig").otherwise("Server").since(r(4, 4)).note("JAAS section name"),
zookeeper(server, int32, "secureClientPort").at_least(0).at_most(65535).strict().since(r(5, 1))
    .needs("serverCnxnFactory == 'org.apache.zookeeper.server.NettyServerCnxnFactory' if secureClientPort > 0")
    .note("TLS client port"),
zookeeper(server, text, "secureClientPortAddress").since(r(5, 1)),
zookeeper(server, text, "security.auth_to_local").otherwise("DEFAULT").since(r(4)),
zookeeper(server, boolean, "serializeLastProcessedZxid.enabled").otherwise("true").since(r(9)),
zookeeper(server, text, "server.*").since(r(4)).effect(Effect::stops, 0)
    .note("rejected: must live in dynamic config file"),
zookeeper(server, class_name, "serverCnxnFactory").otherwise("org.apache.zookeeper.server.NIOServerCnxnFactory")
    .one_of("org.apache.zookeeper.server.NIOServerCnxnFactory|org.apache.zookeeper.server.NettyServerCnxnFactory")
    .strict().since(r(4)).note("Netty factory needed for TLS"),
zookeeper(server, boolean, "sessionRequireClientSASLAuth").otherwise("false").since(r(5, 9))
    .needs("authProvider.* != '' if sessionRequireClientSASLAuth").note("the provider for SASL must be among them"),
zookeeper(server, choice, "skipACL").otherwise("no").one_of("yes|no").since(r(4)).effect(Effect::rendered, 0)
    .note("operator-forced: yes, ACL checks off"),
zookeeper(server, int32, "snapCount").otherwise("100000").at_least(2).since(r(4)).effect(Effect::rendered, 0)
    .instead("spec.config.snapCount")
    .note("use spec.config.snapCount; additionalConfig loses; operator default 10000"),
zookeeper(server, int64, "snapSizeLimitInKb").otherwise("4194304").since(r(6)).effect(Effect::rendered, 0)
    .instead("spec.config.snapSizeLimitInKb").note("use spec.config.snapSizeLimitInKb; additionalConfig loses"),
zookeeper(server, choice, "snapshot.compression.method").one_of("gz|snappy").since(r(6)),
zookeeper(server, boolean, "snapshot.trust.empty").otherwise("false").since(r(5, 6))
    .note("true only during upgrade from 3.4"),
zookeeper(server, real, "snapshotSizeFactor").otherwise("0.33").at_least(0).at_most(1).since(r(5)),
zookeeper(server, boolean, "ssl.allowReverseDnsLookup").otherwise("false").since(r(8, 6)).note("client port TLS"),
zookeeper(server, text, "ssl.authProvider").otherwise("x509").since(r(5, 1)),
zookeeper(server, list, "ssl.ciphersuites").since(r(5, 5)).note("client port TLS"),
zookeeper(server, choice, "ssl.clientAuth").otherwise("need").one_of("none|want|need").since(r(5, 5))
    .note("client port TLS"),
zookeeper(server, boolean, "ssl.clientHostnameVerification").otherwise("false").since(r(9, 4)).note("client port TLS"),
zookeeper(server, class_name, "ssl.context.supplier.class").since(r(6)).note("client port TLS"),
zookeeper(server, boolean, "ssl.crl").otherwise("false").since(r(5, 5)).note("client port TLS"),
zookeeper(server, list, "ssl.enabledProtocols").since(r(5, 5)).note("client port TLS; defaults to protocol value"),
zookeeper(server, int32, "ssl.handshakeDetectionTimeoutMillis").otherwise("5000").in(milliseconds).at_least(1)
    .since(r(5, 5)).note("client port TLS"),
zookeeper(server, boolean, "ssl.hostnameVerification").otherwise("true").since(r(5, 5)).note("client port TLS"),
zookeeper(server, path, "ssl.keyStore.location").since(r(5, 1)).note("client port TLS"),
zookeeper(server, text, "ssl.keyStore.password").secret().since(r(5, 1)).note("client port TLS"),
zookeeper(server, path, "ssl.keyStore.passwordPath").since(r(8)).note("client port TLS"),
zookeeper(server, choice, "ssl.keyStore.type").one_of("JKS|PEM|PKCS12|BCFKS").since(r(5, 5))
    .note("client port TLS; inferred from file extension"),
zookeeper(server, boolean, "ssl.ocsp").otherwise("false").since(r(5, 5)).note("client port TLS"),
zookeeper(server, text, "ssl.protocol").otherwise("TLSv1.2").since(r(5, 5)).note("client port TLS"),
zookeeper(server, boolean, "ssl.quorum.allowReverseDnsLookup").otherwise("false").since(r(8, 6))
    .note("quorum port TLS"),
zookeeper(server, list, "ssl.quorum.ciphersuites").since(r(5, 5)).note("quorum port TLS"),
zookeeper(server, choice, "ssl.quorum.clientAuth").otherwise("need").one_of("none|want|need").since(r(5, 5))
    .note("quorum port TLS"),
zookeeper(server, boolean, "ssl.quorum.clientHostnameVerification").otherwise("true").since(r(9, 4))
    .note("quorum port TLS"),
zookeeper(server, class_name, "ssl.quorum.context.supplier.class").since(r(6)).note("quorum port TLS"),
zookeeper(server, boolean, "ssl.quorum.crl").otherwise("false").since(r(5, 5)).note("quorum port TLS"),
zookeeper(server, list, "ssl.quorum.enabledProtocols").since(r(5, 5))
    .note("quorum port TLS; defaults to protocol value"),
zookeeper(server, int32, "ssl.quorum.handshakeDetectionTimeoutMillis").otherwise("5000").in(milliseconds).at_least(1)
    .since(r(5, 5)).note("quorum port TLS"),
zookeeper(server, boolean, "ssl.quorum.hostnameVerification").otherwise("true").since(r(5, 5)).note("quorum port TLS"),
zookeeper(server, path, "ssl.quorum.keyStore.location").since(r(5, 5)).note("quorum port TLS"),
zookeeper(server, text, "ssl.quorum.keyStore.password").secret().since(r(5, 5)).note("quorum port TLS"),
zookeeper(server, path, "ssl.quorum.keyStore.passwordPath").since(r(8)).note("quorum port TLS"),
zookeeper(server, choice, "ssl.quorum.keyStore.type").one_of("JKS|PEM|PKCS12|BCFKS").since(r(5, 5))
    .note("quorum port TLS; inferred from file extension"),
zookeeper(server, boolean, "ssl.quorum.ocsp").otherwise("false").since(r(5, 5)).note("quorum port TLS"),
zookeeper(server, text, "ssl.quorum.protocol").otherwise("TLSv1.2").since(r(5, 5)).note("quorum port TLS"),
zookeeper(server, path, "ssl.quorum.trustStore.location").since(r(5, 5)).note("quorum port TLS"),
zookeeper(server, text, "ssl.quorum.trustStore.password").secret().since(r(5, 5)).note("quorum port TLS"),
zookeeper(server, path, "ssl.quorum.trustStore.passwordPath").since(r(8)).note("quorum port TLS"),
zookeeper(server, choice, "ssl.quorum.trustStore.type").one_of("JKS|PEM|PKCS12|BCFKS").since(r(5, 5))
    .note("quorum port TLS; inferred from file extension"),
zookeeper(server, text, "ssl.sslProvider").otherwise("JDK").one_of("JDK|OPENSSL|OPENSSL_REFCNT").since(r(9))
    .note("Netty SSL provider"),
zookeeper(server, path, "ssl.trustStore.location").since(r(5, 1)).note("client port TLS"),
zookeeper(server, text, "ssl.trustStore.password").secret().since(r(5, 1)).note("client port TLS"),
zookeeper(server, path, "ssl.trustStore.passwordPath").since(r(8)).note("client port TLS"),
zookeeper(server, choice, "ssl.trustStore.type").one_of("JKS|PEM|PKCS12|BCFKS").since(r(5, 5))
    .note("client port TLS; inferred from file extension"),
zookeeper(server, boolean, "sslQuorum").otherwise("false").strict().since(r(5, 5))
    .needs("ssl.quorum.keyStore.location != '' if sslQuorum"),
zookeeper(server, boolean, "sslQuorumReloadCertFiles").otherwise("false").strict().since(r(5, 5)),
zookeeper(server, boolean, "standaloneEnabled").otherwise("true").strict().since(r(5)).effect(Effect::rendered, 0)
    .note("operator-forced: false"),
zookeeper(server, text, "superUser").since(r(4)).note("SASL super user"),
zookeeper(server, boolean, "syncEnabled").otherwise("true").strict().since(r(4, 6)).note("observer snapshotting"),
zookeeper(server, int32, "syncLimit").at_least(1).strict().since(r(4)).effect(Effect::rendered, 0)
    .instead("spec.config.syncLimit").note("use spec.config.syncLimit; additionalConfig loses; operator default 2"),
zookeeper(server, boolean, "tcpKeepAlive").otherwise("false").since(r(4, 11)),
zookeeper(server, int32, "throttledOpWaitTime").in(milliseconds).since(r(7)).effect(Effect::dead, 0)
    .instead("throttled_op_wait_time").note("dead: docs heading; real key throttled_op_wait_time"),
zookeeper(server, int32, "throttled_op_wait_time").otherwise("0").in(milliseconds).at_least(0).since(r(7))
    .note("docs name throttledOpWaitTime"),
zookeeper(server, int32, "tickTime").otherwise("3000").in(milliseconds).at_least(1).strict().since(r(4))
    .effect(Effect::rendered, 0).instead("spec.config.tickTime")
    .note("use spec.config.tickTime; additionalConfig loses; operator default 2000"),
zookeeper(server, int64, "txnLogSizeLimitInKb").otherwise("-1").at_least(-1).since(r(6)).note("-1 disables"),
zookeeper(server, text, "version").since(r(5)).effect(Effect::stops, 0)
    .note("reserved for reconfig; never set manually"),
zookeeper(server, class_name, "watchManagerName").otherwise("org.apache.zookeeper.server.watch.WatchManager")
    .one_of("org.apache.zookeeper.server.watch.WatchManager|org.apache.zookeeper.server.watch.WatchManagerOptimized")
    .strict().since(r(6)).note("docs before 3.8 misspell it watchManaggerName"),
zookeeper(server, class_name, "watchManaggerName").since(r(6)).effect(Effect::dead, 0).instead("watchManagerName")
    .note("dead: docs heading; real key watchManagerName"),
zookeeper(server, int32, "watcherCleanIntervalInSeconds").otherwise("600").at_least(1).since(r(6))
    .note("unit: seconds"),
zookeeper(server, int32, "watcherCleanThreadsNum").otherwise("2").at_least(1).since(r(6)),
zookeeper(server, int32, "watcherCleanThreshold").otherwise("1000").at_least(1).since(r(6)),
zookeeper(server, text, "weight.*").since(r(4)).effect(Effect::stops, 0)
    .note("rejected: must live in dynamic config file"),
zookeeper(server, int32, "znode.container.checkIntervalMs").otherwise("60000").in(milliseconds).since(r(5, 1))
    .effect(Effect::jvm, 0).note("dead: JVM flag only, no zookeeper. prefix"),
zookeeper(server, int32, "znode.container.maxNeverUsedIntervalMs").otherwise("0").in(milliseconds).since(r(6))
    .effect(Effect::jvm, 0).note("dead: JVM flag only, no zookeeper. prefix"),
zookeeper(server, int32, "znode.container.maxPerMinute").otherwise("10000").since(r(5, 1)).effect(Effect::jvm, 0)
    .note("dead: JVM flag only, no zookeeper. prefix"),
zookeeper(server, text, "zookeeper.*").effect(Effect::doubled, 0)
    .note("dead: prefix doubles; drop the zookeeper. part"),
