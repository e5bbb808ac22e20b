import { tr } from '../../base/messages/message';

/** The messages for a description's assumptions. Most of them fill in parts of PD's state that no file or dump gives. */
export const messages = {
  settings: tr(
    'PD is assumed to use the settings of this file: no pd-ctl output of its configuration was given.',
  ),
  running: tr('PD’s state comes from the saved pd-ctl output ({what}).'),
  allUp: tr(
    'Stores that do not fail are assumed to be up and not busy: no output of `pd-ctl store` was given.',
  ),
  othersUp: tr(
    'Stores that no file shows as down are assumed to be up and not busy: no output of `pd-ctl store` was given.',
  ),
  noHeartbeat: tr(
    'The list of stores has no heartbeats: the state of a store says whether it is down or disconnected.',
  ),
  diskUnknown: tr(
    'The disk size of {count} of {all} stores is not known: they are assumed not to be low on space.',
  ),
  fillUnknown: tr('The amount of data is not known: no store is assumed to be low on space.'),
  evenFill: tr(
    'The data in the plan file is assumed to be spread as PD balances it: {used} on a TiKV store on average.',
  ),
  partOfRegions: tr(
    'The pd-ctl output lists only {count} of the Regions that PD counts, so no percentages are computed from it.',
  ),
  surplus: tr(
    'Surplus peers are removed as in the newest PD: {version} may keep one that is down, or remove a healthy one first.',
  ),
  storeLimitsUnused: tr(
    'Store limits are assumed not to be used up. No pd-ctl output shows how much of them is in use.',
  ),
  schedulersDefault: tr('PD’s default schedulers run: {names}.'),
  schedulerStores: tr(
    '{type}-scheduler runs, but its stores are not known. Save the output of `pd-ctl scheduler config {type}-scheduler` as {type}.json beside the other pd-ctl output.',
  ),
  bySubnet: tr(
    'Zones by subnet: machines without labels ({count}) are probably in the same zone as the TiKV of their subnet. Confirm this under `hosts` in the plan file.',
  ),
  podsInTurn: tr(
    'Pods are assumed to be spread over the zones round-robin, which Kubernetes does not promise. Add the output of `kubectl get pods -o wide` and `kubectl get nodes --show-labels`, or give the zone of each under `hosts` in the plan file.',
  ),
  membersAlive: tr('PD members are assumed to be alive: no output of `pd-ctl health` was given.'),
  membersDead: tr('These PD members are down in the pd-ctl output, and are assumed to stay down: {names}.'),
  shownDown: tr('The files show these nodes as down, and they count as down: {names}.'),
  assumedLeaving: tr(
    'These stores are assumed to be leaving, because TiUP has marked them `offline: true`: {names}. The mark also stays after a cancelled scale-in. The output of `pd-ctl store` shows their state.',
  ),
  rulesDefault: tr(
    'PD is assumed to have only its default placement rule (pd/default), which follows the replication settings. No pd-ctl output of the rules was given.',
  ),
  rulesRefused: tr('PD refuses the rules of {path} ({reason}): they are left out.'),
  rulesFile: tr('The rules of {path} are assumed to be loaded into PD.'),
  rulesOff: tr(
    'Placement rules are switched off: rules and policies have no effect, and PD repairs by max-replicas.',
  ),
  undefinedPolicy: tr(
    'No file defines the placement policy {name}, so its tables are assumed to be placed like all others. `SHOW CREATE PLACEMENT POLICY {name}` prints it.',
  ),
  policies: tr('Each policy is assumed to be attached to one table: {names}.'),
  tiflash: tr('TiFlash replicas are assumed to be set for the tables in the plan file: {names}.'),
  tiflashSpread: tr(
    'TiFlash replicas are assumed to be set with LOCATION LABELS. Without that clause, all replicas of a Region can be in one {level}, whatever PD’s location-labels say. Put the `SET TIFLASH REPLICA` statements in a SQL file beside the topology.',
  ),
  tiflashUnlisted: tr(
    'Tables that have TiFlash replicas in SQL and are not in the plan file: {count}, such as {name}. Their disk space in TiFlash is not checked. List them under `workload.tables`.',
  ),
} as const;
