/** Carries the facts from today's dumps over to a proposal, as far as they remain true after the change. */

import type { MapNode } from '../../base/text/tree/node';
import { asMap } from '../../base/text/tree/walk';
import type { Cluster, Instance } from '../../input/cluster/cluster';
import type { RunningState } from '../../input/cluster/running';
import type { PastedFacts, ShownState } from '../../input/cluster/shown';
import { withState } from '../../input/formats/pd/apply';
import { absentNodes } from '../../model/description/absent-nodes';
import { type Description, describeCluster } from '../../model/description/describe';
import { holdsRegions } from '../../model/description/stores';
import { type Difference, differenceOf } from '../../model/difference/difference';
import { changesPlacement } from '../../model/difference/placement';
import { measuredOtherBytes } from '../../model/disks/account/store-disks';
import type { PlannedCluster } from '../plans';
import { withDriftedNodes } from './drifted-nodes';

/** The facts from dumps that a change makes outdated. */
interface Outdated {
  /** The ids of the nodes that are removed or deployed anew. */
  readonly replaced: ReadonlySet<string>;
  /** The ids of the stores whose labels change. */
  readonly relabelled: ReadonlySet<string>;
  /** The keys of PD's settings whose values change. */
  readonly pdSettings: readonly string[];
  /** True if the placement rules change. */
  readonly rules: boolean;
  /** True if the rules keep the leaders in a new place. PD's leader follows them. */
  readonly pdLeader: boolean;
}

function outdatedBy({
  removed,
  redeployed,
  relabelled,
  settings,
  placement,
}: Difference): Omit<Outdated, 'pdLeader'> {
  const pdSettings = settings.flatMap(({ role, key }) => (role === 'pd' ? key : []));
  return {
    replaced: new Set([...removed, ...redeployed.map(([old]) => old)].map(({ id }) => id)),
    relabelled: new Set(relabelled.map(({ id }) => id)),
    pdSettings,
    rules: changesPlacement(placement) || pdSettings.some((key) => key.startsWith('replication.')),
  };
}

/**
 * Returns the cluster as it will run once today's has been changed to `written`. Its field `proposed` says that the
 * measurements were made on today's nodes, so their use falls with more or larger nodes. If copies move, PD is assumed
 * to have balanced them.
 */
export function withTodaysState(
  written: Cluster,
  todays: PlannedCluster,
  dataChange = todays.cluster.proposed?.dataChange,
): Cluster {
  const today = describeCluster(todays.cluster, todays.plan);
  const wanted = withDriftedNodes(written, todays.cluster);
  const outdated = {
    ...outdatedBy(differenceOf(todays.cluster, written)),
    pdLeader: movesLeaders(todays.cluster, written),
  };
  const { subject } = today.demand;
  const { running, placement, instances } = subject.cluster;
  const stayingById = new Map(
    instances.flatMap((one) => (outdated.replaced.has(one.id) ? [] : [[one.id, one]])),
  );
  // The disk sizes as today's files state them. `running.written` is the cluster before the dumps were merged into
  // it.
  const statedDisks = new Map(
    (running?.written.instances ?? instances).map((one) => [one.id, diskBytesOf(one)]),
  );
  const isResized = (one: Instance) => {
    const [bytes, old] = [diskBytesOf(one), stayingById.get(one.id)];
    // A plan that writes down the size from a dump, to three digits, resizes nothing.
    const measured = (running && old && diskBytesOf(old)) ?? 0;
    return (
      bytes !== undefined &&
      bytes !== statedDisks.get(one.id) &&
      Math.abs(bytes - measured) > 0.005 * measured
    );
  };
  // Returns true if the change neither adds, removes nor redeploys any instance that matches `isIncluded`.
  const keepsAll = (isIncluded: (one: Instance) => boolean) =>
    [...instances, ...wanted.instances].every((one) => !isIncluded(one) || stayingById.has(one.id));
  const copiesStayInPlace =
    dataChange === undefined &&
    keepsAll(holdsRegions) &&
    !outdated.rules &&
    outdated.relabelled.size === 0 &&
    !wanted.instances.some((one) => holdsRegions(one) && isResized(one));
  // Gives a store today's disk size and labels, unless the new files change them.
  const withMeasuredDiskAndLabels = (store: Instance): Instance => {
    const old = stayingById.get(store.id);
    // If no file gives a new store's disk size, take it from an existing store, as the simulation does.
    const diskModel = old ?? instances.find(({ role }) => role === store.role);
    const { diskBytes } =
      (diskBytesOf(store) === undefined || !isResized(store) ? diskModel : store)?.resources ?? {};
    const keepsLabels = old !== undefined && store.host !== undefined && !outdated.relabelled.has(store.id);
    // An equal size keeps its place in the proposal's plan, which tells which processes share the disk.
    const keepsSize = diskBytes === undefined || diskBytes.value === diskBytesOf(store);
    const resources = keepsSize ? store.resources : { ...store.resources, diskBytes };
    return { ...store, resources, labels: keepsLabels ? old.labels : store.labels };
  };
  // A store that is only assumed to be leaving keeps its mark, so that the answers name that assumption.
  const withTodaysMark = (store: Instance): Instance =>
    stayingById.has(store.id) && today.assumedLeaving.includes(store.id)
      ? { ...store, offlineMark: store.head }
      : store;
  // If copies move, the dump of the stores is outdated and will be dropped. Its disk sizes and labels are still valid,
  // so save them in the instances.
  const clusterAfter: Cluster = {
    ...wanted,
    ...(!outdated.rules && placement !== undefined && { placement }),
    instances: wanted.instances.map((one) =>
      withTodaysMark(holdsRegions(one) && !copiesStayInPlace ? withMeasuredDiskAndLabels(one) : one),
    ),
    shown: shownAfter(today, wanted, stayingById, outdated),
  };
  const keepsMembers = keepsAll(({ role }) => role === 'pd');
  const state = running && stateAfter(running.state, outdated, copiesStayInPlace, keepsMembers);
  // Likewise, save what that dump showed about the disk space used by anything other than the store.
  const measured = copiesStayInPlace ? (todays.cluster.otherBytes ?? []) : measuredOtherBytes(today);
  const otherBytes = new Map([...measured].filter(([id]) => stayingById.has(id)));
  const { cluster, copies, tiflashCopies } = subject;
  const earlier = todays.cluster.proposed;
  return {
    ...(state === undefined ? clusterAfter : withState(clusterAfter, state)),
    otherBytes,
    // If today's cluster is itself a proposal, the measurements are those of the cluster before it.
    proposed: {
      written,
      today: earlier?.today ?? cluster,
      copies: earlier?.copies ?? copies,
      tiflashCopies: earlier?.tiflashCopies ?? tiflashCopies,
      ...(dataChange && { dataChange }),
    },
  };
}

/** Returns true if `wanted` has a rule that keeps the leaders somewhere, and today's cluster has none for that place. */
function movesLeaders(today: Cluster, wanted: Cluster): boolean {
  const placesOf = ({ placement }: Cluster) =>
    (placement?.ruleFiles ?? [])
      .flatMap(({ rules }) => rules)
      .flatMap(({ rule }) =>
        [rule.role, rule.id].includes('leader') ? JSON.stringify(rule.labelConstraints) : [],
      );
  return placesOf(wanted).some((place) => !placesOf(today).includes(place));
}

function diskBytesOf({ resources }: Instance): number | undefined {
  return resources.diskBytes?.value;
}

/** Returns the dumps without the parts that the change outdates. */
function stateAfter(
  { stores, regions, members, config, rulesOff, leader, priorities, ...rest }: RunningState,
  { pdSettings, pdLeader }: Outdated,
  copiesStayInPlace: boolean,
  keepsMembers: boolean,
): RunningState {
  return {
    ...rest,
    ...(copiesStayInPlace && stores && { stores }),
    ...(copiesStayInPlace && regions && { regions }),
    ...(keepsMembers && members && { members }),
    ...(!pdLeader && leader !== undefined && { leader }),
    ...(!pdLeader && keepsMembers && priorities && { priorities }),
    ...(config && { config: withoutKeys(config, pdSettings) }),
    ...(rulesOff && !pdSettings.includes('replication.enable-placement-rules') && { rulesOff }),
  };
}

/** Returns a YAML map without the keys at these dotted paths. */
function withoutKeys(map: MapNode, paths: readonly string[], prefix = ''): MapNode {
  const pairs = map.pairs.flatMap((pair) => {
    const [path, inner] = [prefix + pair.key.text, asMap(pair.value)];
    if (paths.includes(path)) return [];
    return inner === undefined ? pair : { ...pair, value: withoutKeys(inner, paths, `${path}.`) };
  });
  return { ...map, pairs };
}

/**
 * Returns the node states (`Cluster.shown`) after the change. A node that is down or leaving today keeps that state
 * unless the change removes or redeploys it. This holds even if the state came from a dump that is dropped.
 */
function shownAfter(
  today: Description,
  wanted: Cluster,
  stayingById: ReadonlyMap<string, Instance>,
  { pdLeader }: Outdated,
): PastedFacts | undefined {
  const { silent, leaving } = absentNodes(today);
  const states = new Map<string, ShownState>();
  for (const node of [...leaving, ...silent]) {
    const [place, state] = [stayingById.get(node.id)?.head, silent.has(node) ? 'Down' : 'Offline'] as const;
    const isAbandoned = silent.has(node) && leaving.has(node);
    if (place !== undefined)
      states.set(node.id, { state, word: state, at: place, ...(isAbandoned && { isAbandoned }) });
  }
  const shown = wanted.shown ?? today.demand.subject.cluster.shown;
  if (shown === undefined && states.size === 0) return undefined;
  return {
    unseen: new Set(),
    seenRoles: new Set(),
    ...shown,
    states,
    ...(pdLeader && { pdLeader: undefined }),
  };
}
