// The rows of spec.config of ZookeeperCluster v1beta1: zoo.cfg. zookeeper-operator
// api/v1beta1/zookeepercluster_types.go ZookeeperConfig.
#include "resources/zookeeper_cluster.h"

#include "resources/limits.h"

namespace pvg {

namespace {

constexpr NameHint kConfigHints[] = {
    {"", "put other zoo.cfg settings in spec.config.additionalConfig"},
};

}  // namespace

template <>
const Table& table_of<ZookeeperConfig>() {
  using Config = ZookeeperConfig;
  static constexpr Field kFields[] = {
      field<&Config::init_limit>(
          "initLimit",
          {.doc = "Time, in ticks (see `tickTime`), allowed for a ZooKeeper follower to connect to the leader and synchronize with it.\n"
                  "Do not use 0: hardened mode rejects it, and operator mode replaces it with the default.",
           .operator_default = "10",
           .min = 0,
           .max = limits::kJavaInt,
           .soft_range = true,
           .zero_is_unset = true,
           .omit_zero = true}),
      field<&Config::tick_time>("tickTime",
                                {.doc = "Length of a tick, ZooKeeper's basic unit of time for heartbeats and timeouts, in milliseconds.\n"
                                        "Do not use 0: hardened mode rejects it, and operator mode replaces it with the default.",
                                 .operator_default = "2000",
                                 .min = 0,
                                 .max = limits::kJavaInt / 20,  // 20 ticks are the longest session
                                 .soft_range = true,
                                 .zero_is_unset = true,
                                 .omit_zero = true}),
      field<&Config::sync_limit>("syncLimit",
                                 {.doc = "Time, in ticks (see `tickTime`), that the ZooKeeper leader waits for a follower to respond "
                                         "before it disconnects the follower.\n"
                                         "Do not use 0: hardened mode rejects it, and operator mode replaces it with the default.",
                                  .operator_default = "2",
                                  .min = 0,
                                  .max = limits::kJavaInt,
                                  .soft_range = true,
                                  .zero_is_unset = true,
                                  .omit_zero = true}),
      field<&Config::global_outstanding_limit>("globalOutstandingLimit",
                                               {.doc = "Limit on the number of client requests that wait to be processed. ZooKeeper "
                                                       "throttles its clients to stay within this limit.",
                                                .operator_default = "1000",
                                                .min = 0,
                                                .max = limits::kJavaInt,
                                                .soft_range = true,
                                                .zero_is_unset = true,
                                                .omit_zero = true}),
      field<&Config::pre_alloc_size>("preAllocSize",
                                     {.doc = "Size, in kilobytes, of the blocks in which ZooKeeper preallocates its transaction log file.",
                                      .operator_default = "65536",
                                      .min = 0,
                                      .soft_range = true,
                                      .zero_is_unset = true,
                                      .omit_zero = true}),
      field<&Config::snap_count>("snapCount", {.doc = "Number of transactions after which ZooKeeper takes a snapshot. Each server picks a "
                                                      "random threshold between half of this value and the full value.",
                                               .operator_default = "10000",
                                               .min = 0,
                                               .max = limits::kJavaInt,
                                               .soft_range = true,
                                               .zero_is_unset = true,
                                               .omit_zero = true}),
      field<&Config::commit_log_count>(
          "commitLogCount",
          {.doc = "Number of committed requests that a ZooKeeper server keeps in memory to synchronize lagging followers quickly.",
           .operator_default = "500",
           .min = 0,
           .max = limits::kJavaInt,
           .soft_range = true,
           .zero_is_unset = true,
           .omit_zero = true}),
      field<&Config::snap_size_limit_in_kb>("snapSizeLimitInKb",
                                            {.doc = "Size of the transaction log, in kilobytes, after which ZooKeeper takes a snapshot. "
                                                    "Each server picks a random threshold between half of this value and the full value.",
                                             .operator_default = "4194304",
                                             .min = 0,
                                             .soft_range = true,
                                             .zero_is_unset = true,
                                             .omit_zero = true}),
      field<&Config::max_cnxns>("maxCnxns",
                                {.doc = "Maximum total number of client connections to each ZooKeeper server; 0 means no limit.",
                                 .operator_default = "0",
                                 .min = 0,
                                 .max = limits::kJavaInt,
                                 .soft_range = true,
                                 .omit_zero = true}),
      field<&Config::max_client_cnxns>(
          "maxClientCnxns", {.doc = "Maximum number of connections from one IP address to each ZooKeeper server; 0 means no limit.\n"
                                    "In operator mode 0 selects the default instead.",
                             .operator_default = "60",
                             .min = 0,
                             .max = limits::kJavaInt,
                             .soft_range = true,
                             .zero_is_unset = true,
                             .omit_zero = true}),
      field<&Config::min_session_timeout>(
          "minSessionTimeout",
          {.doc = "Minimum session timeout that a ZooKeeper client can negotiate, in milliseconds. Both 0 and -1 select the default.",
           .default_note = "2 × tickTime",
           .min = -1,
           .max = limits::kJavaInt,
           .soft_range = true,
           .zero_is_unset = true,
           .omit_zero = true}),
      field<&Config::max_session_timeout>(
          "maxSessionTimeout",
          {.doc = "Maximum session timeout that a ZooKeeper client can negotiate, in milliseconds. Both 0 and -1 select the default.",
           .default_note = "20 × tickTime",
           .min = -1,
           .max = limits::kJavaInt,
           .soft_range = true,
           .zero_is_unset = true,
           .omit_zero = true}),
      field<&Config::auto_purge_snap_retain_count>(
          "autoPurgeSnapRetainCount",
          {.doc = "Number of recent snapshots that ZooKeeper keeps when it purges old data. ZooKeeper treats values below 3 as 3.",
           .operator_default = "3",
           .min = 0,
           .max = limits::kJavaInt,
           .soft_range = true,
           .zero_is_unset = true,
           .omit_zero = true,
           .alias = "autopurge.snapRetainCount"}),
      field<&Config::auto_purge_purge_interval>(
          "autoPurgePurgeInterval",
          {.doc = "Interval, in hours, at which ZooKeeper purges old snapshots and transaction logs; 0 disables purging.\n"
                  "In operator mode 0 selects the default instead.",
           .operator_default = "1",
           .min = 0,
           .max = limits::kJavaInt,
           .soft_range = true,
           .zero_is_unset = true,
           .omit_zero = true,
           .alias = "autopurge.purgeInterval"}),
      field<&Config::quorum_listen_on_all_ips>("quorumListenOnAllIPs",
                                               {.doc = "Makes the ZooKeeper servers listen for connections from their peers on all IP "
                                                       "addresses, instead of only the address in the ensemble configuration.",
                                                .operator_default = "false",
                                                .omit_zero = true}),
      field<&Config::additional_config>(
          "additionalConfig", {.doc = "Additional `zoo.cfg` settings. They cannot override the other `config` fields, or fixed settings "
                                      "such as `dataDir` and `skipACL`. Values are strings, so quote numbers and booleans.",
                               .omit_zero = true}),
      field<&Config::four_letter_words>(
          "fourLetterWords",
          {.doc = "Additional four-letter commands for `4lw.commands.whitelist`, such as `wchs` and `isro`; `*` allows all "
                  "commands. `cons`, `envi`, `conf`, `crst`, `srvr`, `stat`, `mntr` and `ruok` are always allowed.",
           .extension = true,
           .alias = "4lw.commands.whitelist|fourlwCommandsWhitelist"}),
  };
  static constexpr Table kTable{"ZookeeperConfig", kFields, "ZooKeeper server settings, written to `zoo.cfg`.", kConfigHints};
  return kTable;
}

}  // namespace pvg
