/**
 * Lists how the versions of PD differ in repairing copies. A surplus peer, which PD calls an orphan, is a peer that no
 * placement rule needs.
 */
import { introducingRelease } from '../../base/facts/versions';

interface PdChange {
  /**
   * The first releases with the change, ascending. The last applies to all later versions. The others are backports,
   * which apply only within their minor release.
   */
  readonly since: readonly [string, ...string[]];
  /** What the change does, as documentation. */
  readonly effect: string;
  /** The location in the repository tikv/pd, checked at the release tags from v4.0.0 to v8.5.7. */
  readonly source: string;
}

export const pdChanges = {
  storeLimit: {
    since: ['v4.0.2'],
    effect:
      'schedule.store-limit sets the peers a minute of each store: 15 to add, 15 to remove, 30 for TiFlash.',
    source: 'server/config/config.go: DefaultStoreLimit, DefaultTiFlashStoreLimit',
  },
  placementRules: {
    since: ['v5.0.0'],
    effect: 'A new cluster has enable-placement-rules on: the rule checker repairs, not the replica checker.',
    source: 'server/config/config.go: defaultEnablePlacementRules',
  },
  storeLimitVersion: {
    since: ['v7.1.0'],
    effect: 'With schedule.store-limit-version v2 the size of snapshots limits a store; the default is v1.',
    source: 'server/config/config.go: StoreLimitVersion; pkg/core/storelimit/sliding_window.go',
  },
  haltScheduling: {
    since: ['v6.5.3', 'v7.2.0'],
    effect: 'schedule.halt-scheduling stops all checkers and schedulers; before, PD does not know the key.',
    source: 'server/config/config.go: HaltScheduling',
  },
  removesDeadSurplus: {
    since: ['v6.1.4', 'v6.5.1'],
    effect:
      'If there are two surplus peers, an unhealthy one is removed even while a needed peer is unhealthy.',
    source: 'schedule/checker/rule_checker.go: fixOrphanPeers, hasUnhealthyFit',
  },
  promotesSurplus: {
    since: ['v6.5.4', 'v7.1.2', 'v7.3.0'],
    effect: 'A healthy surplus peer takes the place of one that is down; before, both stay as they are.',
    source: 'schedule/checker/rule_checker.go: fixOrphanPeers, replace-down-peer-with-orphan-peer',
  },
  keepsNeededSurplus: {
    since: ['v6.5.7', 'v7.1.4', 'v7.5.1'],
    effect:
      'While a peer is unhealthy, a healthy surplus peer is removed only if the Region has more peers than its rules require.',
    source: 'schedule/checker/rule_checker.go: fixOrphanPeers, ExtraCount',
  },
} as const satisfies Readonly<Record<string, PdChange>>;

/** Returns true if a version of PD has the change. A text that is not a version, such as `nightly`, counts as the newest. */
export function pdHas(change: keyof typeof pdChanges, version: string): boolean {
  const { since }: PdChange = pdChanges[change];
  return introducingRelease(version, since) !== undefined;
}

/** Returns true if PD obeys `schedule.halt-scheduling`. An older PD ignores the key and keeps repairing. */
export function knowsHaltScheduling(version: string): boolean {
  return pdHas('haltScheduling', version);
}

/** Returns true if this version of PD handles surplus peers like the newest patch releases, which Regionwise models. */
export function handlesSurplusAsModelled(version: string): boolean {
  return (['removesDeadSurplus', 'promotesSurplus', 'keepsNeededSurplus'] as const).every((change) =>
    pdHas(change, version),
  );
}
