/** Describes the cluster after a change: the new files with today's dumps, under today's load. */

import type { MapNode } from '../../base/text/tree/node';
import { asMap } from '../../base/text/tree/walk';
import type { Cluster, Instance } from '../../input/cluster/cluster';
import type { RunningState } from '../../input/cluster/running';
import type { Shown, ShownState } from '../../input/cluster/shown';
import { withState } from '../../input/formats/pd/apply';
import type { Plan } from '../../input/formats/plan/plan';
import { absentNodes } from './absent-nodes';
import type { ColocatedBytes } from './colocated';
import { type Description, describeAnew } from './describe';
import { storeDisks } from './store-disks';
import { holdsRegions } from './stores';

/** The facts from dumps that a change makes outdated. */
export interface Outdated {
  /** The ids of the nodes that leave or are deployed anew. */
  readonly replaced: ReadonlySet<string>;
  /** The ids of the stores whose labels change. */
  readonly relabelled: ReadonlySet<string>;
  /** The keys of PD's settings whose values change. */
  readonly pdSettings: readonly string[];
  /** True if the placement rules change. */
  readonly rules: boolean;
}

/**
 * Returns the description of `wanted`, with all facts about the running cluster that remain true after the change.
 * The plan's observations are converted with today's cores and bytes, so fewer or smaller nodes are busier. If copies
 * move, PD is assumed to have balanced them.
 */
export function describeAfterChange(
  today: Description,
  wanted: Cluster,
  plan: Plan | undefined,
  outdated: Outdated,
): Description {
  const { subject } = today.demand;
  const { running, placement, instances } = subject.cluster;
  const staying = new Map(instances.flatMap((one) => (outdated.replaced.has(one.id) ? [] : [[one.id, one]])));
  const statedDisks = new Map((running?.written.instances ?? instances).map((one) => [one.id, diskOf(one)]));
  const isResized = (one: Instance) => (diskOf(one) ?? statedDisks.get(one.id)) !== statedDisks.get(one.id);
  const isSame = (isOwn: (one: Instance) => boolean) =>
    [...instances, ...wanted.instances].every((one) => !isOwn(one) || staying.has(one.id));
  const keepsCopies =
    isSame(holdsRegions) &&
    !outdated.rules &&
    outdated.relabelled.size === 0 &&
    !wanted.instances.some((one) => holdsRegions(one) && isResized(one));
  const measuredStore = (one: Instance): Instance => {
    const old = staying.get(one.id);
    // As in the simulation, a new store whose disk no file gives is assumed to be like the others.
    const like = old ?? instances.find(({ role }) => role === one.role);
    const { diskBytes } = (diskOf(one) === undefined || !isResized(one) ? like : one)?.resources ?? {};
    const keepsLabels = old !== undefined && one.host !== undefined && !outdated.relabelled.has(one.id);
    const resources = diskBytes === undefined ? one.resources : { ...one.resources, diskBytes };
    return { ...one, resources, labels: keepsLabels ? old.labels : one.labels };
  };
  const written: Cluster = {
    ...wanted,
    ...(!outdated.rules && placement !== undefined && { placement }),
    instances: wanted.instances.map((one) => (holdsRegions(one) && !keepsCopies ? measuredStore(one) : one)),
    shown: shownAfter(today, wanted, staying),
  };
  const keepsMembers = isSame(({ role }) => role === 'pd');
  const state = running && stateAfter(running.state, outdated, keepsCopies, keepsMembers);
  const otherBytes = new Map<string, ColocatedBytes>();
  for (const [id, { isMeasured, otherBytes: bytes }] of keepsCopies ? [] : storeDisks(today))
    if (isMeasured && staying.has(id)) otherBytes.set(id, { bytes, growingBytes: 0 });
  return describeAnew(state === undefined ? written : withState(written, state), plan, {
    subject,
    otherBytes,
  });
}

function diskOf({ resources }: Instance): number | undefined {
  return resources.diskBytes?.value;
}

/** Returns the dumps without the parts that the change outdates. */
function stateAfter(
  { stores, regions, members, config, rulesOff, ...rest }: RunningState,
  { pdSettings }: Outdated,
  keepsCopies: boolean,
  keepsMembers: boolean,
): RunningState {
  return {
    ...rest,
    ...(keepsCopies && stores && { stores }),
    ...(keepsCopies && regions && { regions }),
    ...(keepsMembers && members && { members }),
    ...(config && { config: withoutKeys(config, pdSettings) }),
    ...(rulesOff && !pdSettings.includes('replication.enable-placement-rules') && { rulesOff }),
  };
}

function withoutKeys(map: MapNode, paths: readonly string[], prefix = ''): MapNode {
  const pairs = map.pairs.flatMap((pair) => {
    const [path, inner] = [prefix + pair.key.text, asMap(pair.value)];
    if (paths.includes(path)) return [];
    return inner === undefined ? pair : { ...pair, value: withoutKeys(inner, paths, `${path}.`) };
  });
  return { ...map, pairs };
}

/**
 * Returns the shown states after the change. A remaining node is still down or leaving, even if the dump that shows
 * it is outdated.
 */
function shownAfter(
  today: Description,
  wanted: Cluster,
  staying: ReadonlyMap<string, Instance>,
): Shown | undefined {
  const { silent, leaving } = absentNodes(today);
  const states = new Map<string, ShownState>();
  for (const node of [...leaving, ...silent]) {
    const [at, state] = [staying.get(node.id)?.head, silent.has(node) ? 'Down' : 'Offline'] as const;
    if (at !== undefined) states.set(node.id, { state, word: state, at });
  }
  const shown = wanted.shown ?? today.demand.subject.cluster.shown;
  if (shown === undefined && states.size === 0) return undefined;
  return { unseen: new Set(), seenRoles: new Set(), ...shown, states };
}
