/** Finds the settings, rules and stores that obstruct PD, whether or not a Region is affected yet. */

import { type Arguments, type Message, message, type Template, tr } from '../../base/messages/message';
import { joined } from '../../base/messages/punctuation';
import type { Unrendered } from '../../base/messages/rendered';
import { printBytes } from '../../base/units/print';
import { storageThresholdFilter } from '../../engines/placement/filter/simple';
import { refusals } from '../../engines/placement/filter/store-filter';
import { matchesConstraints } from '../../engines/placement/label-constraint';
import { mismatchOf } from '../../engines/placement/label-mismatch';
import type { ClusterView } from '../../engines/placement/model/cluster-view';
import type { ScheduleConfig } from '../../engines/placement/model/config';
import type { Rule } from '../../engines/placement/model/rule';
import type { Store } from '../../engines/placement/model/store';
import { locationOf } from '../../engines/placement/store/label';
import { isSlow } from '../../engines/placement/store/state';
import type { Obstacle } from '../../model/results/why-result';
import type { Explainer } from './explainer';
import { constraintsText, ruleName } from './messages/constraints';
import { plainReasons } from './messages/reasons';
import { schedulerObstacles } from './scheduler-obstacles';
import { meanRegionMib, stateOf } from './store-state';
import type { Circumstances } from './want';

const messages = {
  rulesOff: tr(
    'Placement rules are switched off (replication.enable-placement-rules): TiFlash gets no copy.',
  ),
  limitZero: tr('{key} is 0: {what}.'),
  leaders: tr('no scheduler moves a leader'),
  regions: tr('no scheduler moves a peer'),
  replicas: tr('the checkers repair nothing'),
  down: tr('{store} is down. PD replaces its peers where there is room.'),
  disconnected: tr(
    '{store} is disconnected. PD places nothing there, and replaces its peers only after max-store-down-time.',
  ),
  awaited: tr('{store} is {state}. PD cannot replace its peers in Regions without a quorum.'),
  lowSpace: tr('{store}: {why}.'),
  full: tr(
    '{store} refuses writes: {available} of the disk is free, and TiKV keeps {reserve} in reserve (storage.reserve-space). DROP, TRUNCATE and DELETE still go through.',
  ),
  fullForAll: tr(
    '{store} refuses all writes, DROP included: {available} of the disk is free, less than half of the reserve of {reserve} (storage.reserve-space).',
  ),
  noLeaderWeight: tr('{store} has a leader weight of 0: PD moves its leaders away, and sends none.'),
  noRegionWeight: tr('{store} has a Region weight of 0: PD moves its Regions away, and balances none to it.'),
  slow: tr('{store} is slow (score {score}): its leaders may be taken away.'),
  slowEvicted: tr('{store} is slow (score {score}): evict-slow-store takes its leaders away.'),
  noStore: tr('No store fits {rule} ({constraints}): what it asks for is never placed.'),
  tooFew: tr('{rule} needs {count} stores ({constraints}); {found} of {all} fit.'),
  fewStores: tr('{rule} needs {count} stores; the cluster has {all}.'),
  exclusive: tr('{text} {stores} would, but for the exclusive label {label} that the rule does not name.'),
  isolation: tr(
    '{rule} needs {count} copies apart by {level}, and the stores that match are in {found}: isolation-level forbids the rest.',
  ),
  anyStore: tr('any without an exclusive label'),
  mergeOff: tr('{key} is 0: Regions are not merged.'),
  tablesApart: tr(
    'enable-cross-table-merge is false: each table keeps its own Region, even one that was dropped or is empty.',
  ),
};

export function obstacles(
  explainer: Explainer,
  { isHalted, supposed, lacksQuorums = false }: Circumstances,
): readonly Unrendered<Obstacle>[] {
  const { view, rules } = explainer.cluster;
  const applied = new Map(
    (rules?.list ?? []).flatMap((range) => range.applied.map((rule) => [ruleName(rule), rule] as const)),
  );
  return [
    ...(isHalted ? [obstacleOf('halted', plainReasons.halted)] : []),
    ...(rules === undefined && hasTiflash(explainer) ? [obstacleOf('rules-off', messages.rulesOff)] : []),
    ...limitObstacles(view.config.schedule),
    ...mergeObstacles(explainer),
    ...schedulerObstacles(explainer),
    ...[...applied.values()].flatMap((rule) => ruleObstacles(explainer, rule)),
    ...view.stores
      .filter(({ id }) => !supposed.has(id))
      .flatMap((store) => storeObstacles(explainer, store, lacksQuorums)),
  ];
}

function hasTiflash({ cluster }: Explainer): boolean {
  return cluster.stores.some(({ node }) => node.role === 'tiflash');
}

function obstacleOf(code: string, template: Template, args: Arguments = {}): Unrendered<Obstacle> {
  return { code, sentence: message(template, args) };
}

const limits: readonly (readonly [keyof ScheduleConfig, string, Template])[] = [
  ['replicaScheduleLimit', 'replica-schedule-limit', messages.replicas],
  ['regionScheduleLimit', 'region-schedule-limit', messages.regions],
  ['leaderScheduleLimit', 'leader-schedule-limit', messages.leaders],
];

function limitObstacles(schedule: ScheduleConfig): readonly Unrendered<Obstacle>[] {
  return limits
    .filter(([field]) => schedule[field] === 0)
    .map(([, key, what]) => obstacleOf(`${key}-zero`, messages.limitZero, { key, what: message(what) }));
}

function ruleObstacles(explainer: Explainer, rule: Rule): readonly Unrendered<Obstacle>[] {
  const { stores } = explainer.cluster.view;
  const { count, isolationLevel, locationLabels, labelConstraints } = rule;
  const fitting = stores.filter((store) => matchesConstraints(store, labelConstraints));
  const text = constraintsText(rule);
  const constraints = text === '' ? message(messages.anyStore) : text;
  const args = { rule: ruleName(rule), count, constraints, found: fitting.length, all: stores.length };
  if (fitting.length < count) {
    const code = fitting.length === 0 ? 'rule-no-store' : 'rule-too-few-stores';
    const few = message(fewOf(fitting.length, stores.length), args);
    return [{ code, rule: args.rule, sentence: withExclusive(explainer, rule, few) }];
  }
  if (isolationLevel === '' || locationLabels.length === 0) return [];
  const depth = Math.max(0, locationLabels.indexOf(isolationLevel)) + 1;
  const places = new Set(
    fitting.map((store) => JSON.stringify(locationOf(store, locationLabels).slice(0, depth))),
  );
  if (places.size >= count) return [];
  const sentence = message(messages.isolation, { ...args, level: isolationLevel, found: places.size });
  return [{ code: 'isolation-too-few', rule: args.rule, sentence }];
}

function fewOf(found: number, all: number): Template {
  if (found === 0 && all > 0) return messages.noStore;
  return found === all ? messages.fewStores : messages.tooFew;
}

/** Extends `sentence` with the stores that an exclusive label keeps out of the rule. */
function withExclusive(explainer: Explainer, rule: Rule, sentence: Message): Message {
  const kept = explainer.cluster.view.stores.flatMap((store) => {
    const mismatch = mismatchOf(store, rule.labelConstraints);
    // TiFlash is kept out of rules for TiKV on purpose.
    return mismatch?.kind === 'exclusive' && mismatch.key !== 'engine' ? [{ store, mismatch }] : [];
  });
  const [first] = kept;
  if (first === undefined) return sentence;
  const stores = joined(
    kept.map(({ store }) => explainer.nameOf(store.id)),
    'comma',
  );
  const label = `${first.mismatch.key}=${first.mismatch.value}`;
  return message(messages.exclusive, { text: sentence, stores, label });
}

function storeObstacles(
  explainer: Explainer,
  store: Store,
  lacksQuorums: boolean,
): readonly Unrendered<Obstacle>[] {
  const { view } = explainer.cluster;
  const name = explainer.store(store.id);
  const found = (code: string, template: Template, args: Arguments = {}): Unrendered<Obstacle> => ({
    ...obstacleOf(code, template, { store: name.address, ...args }),
    store: name,
  });
  const state = stateOf(view, store);
  switch (state) {
    case 'Down':
      return [found('store-down', lacksQuorums ? messages.awaited : messages.down, { state })];
    case 'Disconnected':
      return [
        found('store-disconnected', lacksQuorums ? messages.awaited : messages.disconnected, { state }),
      ];
    case 'Offline':
    case 'Tombstone':
      return [];
    case 'Up': {
      const own = [
        ...(store.leaderWeight === 0 ? [found('leader-weight-zero', messages.noLeaderWeight)] : []),
        ...(store.regionWeight === 0 ? [found('region-weight-zero', messages.noRegionWeight)] : []),
        ...fullObstacle(explainer, store),
      ];
      const [low] = refusals(view, [storageThresholdFilter], 'target', store);
      const isEvicted = store.evictedAsSlow;
      const stated = isEvicted ? messages.slowEvicted : messages.slow;
      const slow =
        isEvicted || isSlow(store) ? [found('store-slow', stated, { score: store.slowScore })] : [];
      if (low === undefined) return [...own, ...slow];
      return [
        ...own,
        found('low-space', messages.lowSpace, { why: explainer.refusal(low).sentence }),
        ...slow,
      ];
    }
  }
}

/** Returns an obstacle if a disk has less free space than its reserve. TiKV then refuses the applications' writes. */
function fullObstacle(explainer: Explainer, store: Store): readonly Unrendered<Obstacle>[] {
  const { diskReserve, storeById } = explainer.cluster;
  const full = storeById.get(store.id)?.node.role === 'tikv' ? diskReserve(store) : undefined;
  if (full === undefined) return [];
  const name = explainer.store(store.id);
  const sentence = message(full.isForAll ? messages.fullForAll : messages.full, {
    store: name.address,
    available: printBytes(store.availableBytes),
    reserve: printBytes(full.reserveBytes),
  });
  return [{ code: full.isForAll ? 'disk-full-for-all' : 'disk-full', store: name, sentence }];
}

/** Returns the obstacles that keep PD from merging small or empty Regions. */
function mergeObstacles(explainer: Explainer): readonly Unrendered<Obstacle>[] {
  const { view } = explainer.cluster;
  const { mergeScheduleLimit, maxMergeRegionSizeMib, enableCrossTableMerge } = view.config.schedule;
  const off = [
    ...(mergeScheduleLimit === 0 ? ['merge-schedule-limit'] : []),
    ...(maxMergeRegionSizeMib === 0 ? ['max-merge-region-size'] : []),
  ];
  if (off.length > 0) return off.map((key) => obstacleOf(`${key}-zero`, messages.mergeOff, { key }));
  const isApart = view.config.keyType === 'table' && !enableCrossTableMerge && areMostlySmall(view);
  return isApart ? [{ code: 'merge-within-tables', sentence: message(messages.tablesApart) }] : [];
}

/** Returns true if the average Region is small enough to merge. Otherwise few Regions wait for a merge. */
function areMostlySmall({ stores, config }: ClusterView): boolean {
  return (
    stores.some(({ regionCount }) => regionCount > 0) &&
    meanRegionMib(stores) <= config.schedule.maxMergeRegionSizeMib
  );
}
