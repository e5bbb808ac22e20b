/** Which schedulers PD runs, as its configuration says. */

import type { MapNode, SequenceNode, YamlNode } from '../../base/text/node';
import { booleanOf } from '../../base/text/scalar';
import { asMap, asScalar, asSequence, find } from '../../base/text/walk';
import { defaultSchedulersOf, schedulerOf } from '../../engines/placement/schedulers/catalogue';
import type { Cluster } from '../../input/cluster/cluster';
import { findPath } from '../../input/formats/keys';

export interface RunningScheduler {
  /** As PD's configuration spells it: `balance-leader`. */
  readonly type: string;
  /** The stores that it is about, by id: of evict-leader, grant-leader and evict-slow-store. */
  readonly storeIds: readonly number[];
}

export interface Schedulers {
  readonly running: readonly RunningScheduler[];
  /** Defaults of PD that are switched off. */
  readonly stopped: readonly string[];
  /** No dump lists them. */
  readonly isAssumed: boolean;
}

/**
 * `schedule.schedulers-v2` lists them with the arguments that they were added with; what is disabled is not run. The
 * stores that one has now are in `schedule.schedulers-payload` (`GetConfig` of tikv/pd's server.go).
 */
export function schedulersOf({ running, version }: Cluster): Schedulers {
  const defaults = defaultSchedulersOf(version.value).map(({ type }) => type);
  const found = findPath(running?.state.config, 'schedule.schedulers-v2')?.value;
  const items = asSequence(found)?.items.map(asMap);
  if (items === undefined) {
    return { running: defaults.map((type) => ({ type, storeIds: [] })), stopped: [], isAssumed: true };
  }
  const payloads = asMap(findPath(running?.state.config, 'schedule.schedulers-payload')?.value);
  const listed = items.map((item) => {
    const type = asScalar(find(item, 'type')?.value)?.text ?? '';
    const payload = asMap(find(payloads, schedulerOf(type)?.name ?? type)?.value);
    return {
      type,
      storeIds: storesNow(payload) ?? idsIn(asSequence(find(item, 'args')?.value)),
      isDisabled: booleanOf(asScalar(find(item, 'disable')?.value)?.text) === true,
    };
  });
  const kept = listed.filter(({ isDisabled }) => !isDisabled);
  return {
    running: kept.map(({ type, storeIds }) => ({ type, storeIds })),
    stopped: defaults.filter((type) => !kept.some((scheduler) => scheduler.type === type)),
    isAssumed: false,
  };
}

/** Of evict-leader and grant-leader a map by store, of evict-slow-store a list. */
function storesNow(payload: MapNode | undefined): readonly number[] | undefined {
  const ranges = asMap(find(payload, 'store-id-ranges')?.value);
  if (ranges !== undefined) return ranges.pairs.flatMap(({ key }) => idOf(key));
  const evicted = find(payload, 'evict-stores');
  return evicted === undefined ? undefined : idsIn(asSequence(evicted.value));
}

function idsIn(list: SequenceNode | undefined): readonly number[] {
  return (list?.items ?? []).flatMap(idOf);
}

function idOf(node: YamlNode | undefined): readonly number[] {
  const id = asScalar(node)?.text ?? '';
  return /^\d+$/.test(id) ? [Number(id)] : [];
}
