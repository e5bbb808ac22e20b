/** Finds the settings, rules and stores that obstruct PD, whether or not a Region is affected yet. */

import { type Message, type MessageArguments, message, type Template, tr } from '../../base/messages/message';
import { abbreviatedList } from '../../base/messages/name-lists';
import { joined } from '../../base/messages/punctuation';
import type { Unrendered } from '../../base/messages/rendered';
import { printBytes, printShare } from '../../base/units/print';
import { mergeStoppersOf } from '../../engines/placement/checker/merge-stoppers';
import { maxIsolatedCopies } from '../../engines/placement/filter/isolation';
import { storageThresholdFilter } from '../../engines/placement/filter/simple';
import { allRefusals } from '../../engines/placement/filter/store-filter';
import { matchesConstraints } from '../../engines/placement/label-constraint';
import { mismatchOf } from '../../engines/placement/label-mismatch';
import type { ClusterView } from '../../engines/placement/model/cluster-view';
import type { ScheduleConfig } from '../../engines/placement/model/config';
import type { PdRule } from '../../engines/placement/model/rule';
import type { Store } from '../../engines/placement/model/store';
import { isSlow, isUp } from '../../engines/placement/store/state';
import { diskLimitsOf } from '../../model/disks/account/limits';
import { refusingStores, tooFullDisk } from '../../model/disks/fills';
import type { Obstacle } from '../../model/results/why-result';
import { statedFillOf } from '../../model/sizing/measured/stated-fill';
import type { Explainer } from './explainer';
import { constraintsText, ruleName } from './messages/constraints';
import { plainReasons } from './messages/reasons';
import type { Circumstances } from './region-need';
import { schedulerObstacles } from './scheduler-obstacles';
import { isSlowWithOthers, meanRegionMib, reservedBytesOf, storeStateOf } from './store-state';

const messages = {
  rulesOff: tr(
    'Placement rules are switched off (replication.enable-placement-rules), so TiFlash gets no replica.',
  ),
  limitZero: tr('PD’s {key} is 0, so {what}.'),
  leaders: tr('no scheduler moves a leader'),
  regions: tr('no scheduler moves a peer'),
  replicas: tr('PD repairs no Region'),
  down: tr('Store {store} is down. PD replaces its peers where there is room.'),
  disconnected: tr(
    'Store {store} is disconnected. PD places nothing there, and replaces its peers only after max-store-down-time.',
  ),
  quorumLost: tr('Store {store} is {state}. PD cannot replace its peers in Regions without a quorum.'),
  lowSpace: tr('Store {store} takes no replicas, because {why}.'),
  full: tr(
    'Store {store} refuses writes. Only {available} of the disk is free, and TiKV keeps {reserve} in reserve (storage.reserve-space). DROP, TRUNCATE and DELETE still go through.',
  ),
  fullForAll: tr(
    'Store {store} refuses all writes, DROP included. Only {available} of the disk is free, which is less than half of the reserve of {reserve} (storage.reserve-space).',
  ),
  statedFull: tr('TiKV refuses writes on disks that are {share} full (observed.storeUsed).'),
  statedLow: tr('PD places no replicas on disks that are {share} full (observed.storeUsed).'),
  noLeaderWeight: tr('Store {store} has a leader weight of 0. PD moves its leaders away, and sends none.'),
  noRegionWeight: tr(
    'Store {store} has a Region weight of 0. PD moves its Regions away, and balances none to it.',
  ),
  slow: tr('Store {store} is slow (score {score}), so its leaders may be taken away.'),
  slowWithOthers: tr(
    'Store {store} is slow (score {score}), and PD also counts {others} as slow. PD evicts leaders only if a single store is slow, so the slow stores keep their leaders.',
  ),
  slowEvicted: tr('Store {store} is slow (score {score}), so evict-slow-store takes its leaders away.'),
  wasSlow: tr(
    'Store {store} was slow, and its slow score is now {score}. PD’s evict-slow-store likely keeps leaders away until the score has been back at 1 for a while.',
  ),
  noStore: tr('No store fits the rule {rule} ({constraints}), so its replicas are never placed.'),
  tooFew: tr('The rule {rule} needs {count} stores ({constraints}), but only {found} of {all} fit.'),
  fewStores: tr('The rule {rule} needs {count} stores, but the cluster has only {all}.'),
  exclusive: tr('{text} {stores} would fit, but the rule does not name the exclusive label {label}.'),
  isolation: tr(
    'The rule {rule} needs each of {count} replicas in a different {level}, but the matching stores span only {found}. Its isolation-level forbids the rest.',
  ),
  anyStore: tr('any without an exclusive label'),
  mergeOff: tr('PD’s {key} is 0, so Regions are not merged.'),
  tablesApart: tr(
    'PD’s enable-cross-table-merge is false, so each table keeps its own Region, even one that was dropped or is empty.',
  ),
};

/** Returns all obstacles. Stores whose failure is only hypothetical are left out. */
export function schedulingObstacles(
  explainer: Explainer,
  { isHalted, hypotheticallyFailedIds: hypotheticalIds, lacksQuorums = false }: Circumstances,
): readonly Unrendered<Obstacle>[] {
  const { view, rules } = explainer.described;
  const appliedRules = new Map(
    (rules?.list ?? []).flatMap((range) => range.applied.map((rule) => [ruleName(rule), rule] as const)),
  );
  return [
    ...(isHalted ? [obstacleOf('halted', plainReasons.halted)] : []),
    ...(rules === undefined && hasTiflash(explainer) ? [obstacleOf('rules-off', messages.rulesOff)] : []),
    ...statedFillObstacles(explainer),
    ...limitObstacles(view.config.schedule),
    ...mergeObstacles(explainer),
    ...schedulerObstacles(explainer),
    ...[...appliedRules.values()].flatMap((rule) => ruleObstacles(explainer, rule)),
    ...view.stores
      .filter(({ id }) => !hypotheticalIds.has(id))
      .flatMap((store) => storeObstacles(explainer, store, lacksQuorums)),
  ];
}

/** Returns an obstacle if TiKV's disks are too full by a stated share. Without their size, PD's filters cannot see that. */
function statedFillObstacles({ described }: Explainer): readonly Unrendered<Obstacle>[] {
  const disk = statedFillOf(described.demand.subject) && tooFullDisk(described, 'tikv');
  if (disk === undefined) return [];
  const args = { share: printShare(Math.min(1, disk.fill)) };
  return [
    disk.state === 'refusing'
      ? obstacleOf('disk-full', messages.statedFull, args)
      : obstacleOf('low-space', messages.statedLow, args),
  ];
}

function hasTiflash({ described }: Explainer): boolean {
  return described.stores.some(({ node }) => node.role === 'tiflash');
}

function obstacleOf(code: string, template: Template, args: MessageArguments = {}): Unrendered<Obstacle> {
  return { code, sentence: message(template, args) };
}

/** The limits that stop a kind of scheduling when set to 0. Each row is [field, PD's key, consequence]. */
const scheduleLimits: readonly (readonly [keyof ScheduleConfig, string, Template])[] = [
  ['replicaScheduleLimit', 'replica-schedule-limit', messages.replicas],
  ['regionScheduleLimit', 'region-schedule-limit', messages.regions],
  ['leaderScheduleLimit', 'leader-schedule-limit', messages.leaders],
];

function limitObstacles(schedule: ScheduleConfig): readonly Unrendered<Obstacle>[] {
  return scheduleLimits
    .filter(([field]) => schedule[field] === 0)
    .map(([, key, what]) => obstacleOf(`${key}-zero`, messages.limitZero, { key, what: message(what) }));
}

function ruleObstacles(explainer: Explainer, rule: PdRule): readonly Unrendered<Obstacle>[] {
  const { stores } = explainer.described.view;
  const { count, isolationLevel, labelConstraints } = rule;
  const fitting = stores.filter((store) => matchesConstraints(store, labelConstraints));
  const text = constraintsText(rule);
  const constraints = text === '' ? message(messages.anyStore) : text;
  const args = { rule: ruleName(rule), count, constraints, found: fitting.length, all: stores.length };
  if (fitting.length < count) {
    const code = fitting.length === 0 ? 'rule-no-store' : 'rule-too-few-stores';
    const shortage = message(shortageTemplate(fitting.length, stores.length), args);
    return [{ code, rule: args.rule, sentence: withExclusive(explainer, rule, shortage) }];
  }
  const found = maxIsolatedCopies(rule, fitting);
  if (found >= count) return [];
  const sentence = message(messages.isolation, { ...args, level: isolationLevel, found });
  return [{ code: 'isolation-too-few', rule: args.rule, sentence }];
}

function shortageTemplate(fittingCount: number, storeCount: number): Template {
  if (fittingCount === 0 && storeCount > 0) return messages.noStore;
  return fittingCount === storeCount ? messages.fewStores : messages.tooFew;
}

/**
 * Extends `sentence` with the stores that the rule cannot use because they have an exclusive label. PD uses such a
 * store only for rules that name the label.
 */
function withExclusive(explainer: Explainer, rule: PdRule, sentence: Message): Message {
  const excludedStores = explainer.described.view.stores.flatMap((store) => {
    const mismatch = mismatchOf(store, rule.labelConstraints);
    // `engine` is exclusive too, but it keeps TiFlash out of the rules for TiKV on purpose.
    return mismatch?.kind === 'exclusive' && mismatch.key !== 'engine' ? [{ store, mismatch }] : [];
  });
  const [first] = excludedStores;
  if (first === undefined) return sentence;
  const stores = joined(
    excludedStores.map(({ store }) => explainer.nameOf(store.id)),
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
  const { view } = explainer.described;
  const name = explainer.store(store.id);
  const storeObstacle = (
    code: string,
    template: Template,
    args: MessageArguments = {},
  ): Unrendered<Obstacle> => ({
    ...obstacleOf(code, template, { store: name.address, ...args }),
    store: name,
  });
  const state = storeStateOf(view, store);
  switch (state) {
    case 'Down':
      return [storeObstacle('store-down', lacksQuorums ? messages.quorumLost : messages.down, { state })];
    case 'Disconnected':
      return [
        storeObstacle('store-disconnected', lacksQuorums ? messages.quorumLost : messages.disconnected, {
          state,
        }),
      ];
    case 'Offline':
    case 'Tombstone':
      return [];
    case 'Up': {
      const weightAndDiskObstacles = [
        ...(store.leaderWeight === 0 ? [storeObstacle('leader-weight-zero', messages.noLeaderWeight)] : []),
        ...(store.regionWeight === 0 ? [storeObstacle('region-weight-zero', messages.noRegionWeight)] : []),
        ...fullObstacle(explainer, store),
      ];
      const [lowSpaceRefusal] = allRefusals(view, [storageThresholdFilter], 'target', store);
      const isEvicted = store.evictedAsSlow;
      const evictedTemplate = isSlow(store) ? messages.slowEvicted : messages.wasSlow;
      const slowTemplate = isEvicted
        ? evictedTemplate
        : isSlowWithOthers(view, store)
          ? messages.slowWithOthers
          : messages.slow;
      const otherSlowStores = () =>
        view.stores.flatMap((one) =>
          one.id !== store.id && isUp(one) && isSlow(one) ? explainer.store(one.id).address : [],
        );
      const slowObstacles =
        isEvicted || isSlow(store)
          ? [
              storeObstacle('store-slow', slowTemplate, {
                score: store.slowScore,
                others: abbreviatedList(otherSlowStores(), 3),
              }),
            ]
          : [];
      if (lowSpaceRefusal === undefined) return [...weightAndDiskObstacles, ...slowObstacles];
      return [
        ...weightAndDiskObstacles,
        storeObstacle('low-space', messages.lowSpace, { why: explainer.refusal(lowSpaceRefusal).sentence }),
        ...slowObstacles,
      ];
    }
  }
}

/**
 * Returns an obstacle if a disk has less free space than TiKV's reserve. TiKV then refuses the applications' writes.
 * Below half of the reserve, it refuses even a DROP.
 */
function fullObstacle(explainer: Explainer, store: Store): readonly Unrendered<Obstacle>[] {
  const { described } = explainer;
  const node = described.storeById.get(store.id)?.node;
  if (store.capacityBytes === 0 || !refusingStores(described).some(({ id }) => id === node?.id)) return [];
  const { reserveBytes, refusingAll } = diskLimitsOf(described, store.capacityBytes);
  // The file system's assumed reserve proves no refusal.
  const unusedBytes = store.availableBytes + reservedBytesOf(described, store);
  const refusesAll = 1 - unusedBytes / store.capacityBytes >= refusingAll;
  const name = explainer.store(store.id);
  const sentence = message(refusesAll ? messages.fullForAll : messages.full, {
    store: name.address,
    available: printBytes(unusedBytes),
    reserve: printBytes(reserveBytes),
  });
  return [{ code: refusesAll ? 'disk-full-for-all' : 'disk-full', store: name, sentence }];
}

/** Returns the obstacles that keep PD from merging small or empty Regions. */
function mergeObstacles(explainer: Explainer): readonly Unrendered<Obstacle>[] {
  const { view } = explainer.described;
  const stoppers = mergeStoppersOf(view.config);
  const zeros = stoppers.filter(({ value }) => value === 0);
  if (zeros.length > 0) return zeros.map(({ key }) => obstacleOf(`${key}-zero`, messages.mergeOff, { key }));
  const keepsTablesApart = stoppers.length > 0 && areMostlySmall(view);
  return keepsTablesApart ? [{ code: 'merge-within-tables', sentence: message(messages.tablesApart) }] : [];
}

/** Returns true if the average Region is small enough to merge. If it is not, an obstacle to merging hardly matters. */
function areMostlySmall({ stores, config }: ClusterView): boolean {
  return (
    stores.some(({ regionCount }) => regionCount > 0) &&
    meanRegionMib(stores) <= config.schedule.maxMergeRegionSizeMib
  );
}
