/** Writes into the copy of a cluster what its original took from elsewhere: from flags, dumps and today's plan. */

import { sum } from '../../base/collections/sum';
import { copyInFlow } from '../../base/text/edit/copy-yaml';
import { entries, find, mapAt } from '../../base/text/tree/walk';
import { printBytes } from '../../base/units/print';
import { keptTotals, scaleAmounts } from '../../edits/observed';
import type { PlanEntry } from '../../input/formats/plan/entries';
import { sizeKeys } from '../../input/formats/plan/other-sizes';
import type { Plan } from '../../input/formats/plan/plan';
import { absentNodes } from '../../model/description/absent-nodes';
import type { Description } from '../../model/description/describe';
import { measuredFillStep, storeDisks } from '../../model/disks/account/store-disks';
import { fileSystemShareOf } from '../../model/sizing/reserve';
import type { OpenedCluster, Proposal } from '../../workspace/proposal/proposal';
import { descriptionOf } from '../../workspace/proposal/proposal';
import type { ControlEdits } from '../what-if/control-definition';
import { withControlEdits } from '../what-if/rewrite';
import { measurementEdits, statesMeasurements } from '../what-if/without-dumps';
import { directiveEdit, stateEdit } from './directives';

/** Returns the copy with all that it lacks of `original`. What its files cannot take is left out. */
export function withTakenOver(
  copy: Proposal,
  original: OpenedCluster,
  todaysPlan: Plan | undefined,
): Proposal {
  const { version, proposed } = original.cluster;
  const dataChange = proposed?.dataChange;
  const getsUsedSpace =
    lostStoreDump(original) && descriptionOf(original).demand.subject.measured.usedBytes?.isCounted;
  const steps: ((one: Proposal) => ControlEdits)[] = [
    (one) => ({ edits: commentEdits(one, original) }),
    // A topology that is JSON takes no comment, so its plan states the version.
    (one) => (lacksVersion(one, original) ? { entries: [{ path: ['version'], yaml: version.value }] } : {}),
    (one) => ({ entries: loadEntries(one.plan, original.plan, todaysPlan) }),
    (one) => keptTotals(descriptionOf(original), descriptionOf(one), getsUsedSpace),
    (one) => (dataChange && !getsUsedSpace ? { edits: scaleAmounts(descriptionOf(one), dataChange) } : {}),
    (one) => (lostStoreDump(original) ? measurementEdits(descriptionOf(original), one) : {}),
    (one) => ({ entries: otherFilesEntries(descriptionOf(one), descriptionOf(original)) }),
  ];
  return steps.reduce((one, step) => {
    const changes = step(one);
    const after =
      changes.edits?.length || changes.entries?.length ? withControlEdits(one, changes) : undefined;
    return after?.ok ? after.result : one;
  }, copy);
}

/** Returns true if the copy has the nodes, the states and the measurements of `original`, on machines that it has alone. */
export function isFaithful(copy: OpenedCluster, original: OpenedCluster): boolean {
  const nodesOf = (opened: OpenedCluster) => {
    const { silent, leaving } = absentNodes(descriptionOf(opened));
    return descriptionOf(opened)
      .nodes.map((node) => `${node.id} ${silent.has(node)} ${leaving.has(node)}`)
      .sort()
      .join();
  };
  const { tenants, instances } = original.cluster;
  return (
    nodesOf(copy) === nodesOf(original) &&
    !instances.some(({ host }) => host && tenants?.has(host.value)) &&
    hasSameFreeRoom(descriptionOf(copy), descriptionOf(original)) &&
    (!lostStoreDump(original) || statesMeasurements(descriptionOf(original), descriptionOf(copy)))
  );
}

/** Returns the measured mean of the other files, if the copy would otherwise assume a reserve of the file system. */
function otherFilesEntries(copy: Description, original: Description): PlanEntry[] {
  const disks = storeDisks(original);
  const measured = original.stores.flatMap(({ node: { id, role } }) => {
    const disk = disks.get(id);
    return role === 'tikv' && disk?.isOtherMeasured ? disk.otherBytes : [];
  });
  if (measured.length === 0 || fileSystemShareOf(copy.demand.subject) === 0) return [];
  const mean = sum(measured) / measured.length;
  return [{ path: ['observed', 'otherFiles'], yaml: mean > 0 ? printBytes(mean, 'binary') : '0' }];
}

/** The share of a disk by which two clusters may differ. A measurement below this is rounded away. */
const negligibleShare = measuredFillStep / 2;

/**
 * Returns true if each store has as much room for data. Only a dump measures other files, and without one, room is also
 * kept for TiKV's placeholder file.
 */
function hasSameFreeRoom(copy: Description, original: Description): boolean {
  return original.stores.every(({ node: { id }, store: { capacityBytes } }) => {
    const roomIn = (described: Description) =>
      capacityBytes * (described.demand.sheet.value('usable_share')?.mid ?? 1) -
      (storeDisks(described).get(id)?.otherBytes ?? 0);
    return Math.abs(roomIn(copy) - roomIn(original)) <= negligibleShare * capacityBytes;
  });
}

/** Returns true if copies move, so that a proposal has only the measurements from today's dump of the stores. */
function lostStoreDump({ cluster: { proposed, running } }: OpenedCluster): boolean {
  return proposed?.today.running?.state.stores !== undefined && running?.state.stores === undefined;
}

function lacksVersion({ cluster }: OpenedCluster, { cluster: { version } }: OpenedCluster): boolean {
  const isSame = cluster.version.origin !== 'default' && cluster.version.value === version.value;
  return version.origin !== 'default' && !isSame;
}

/** Returns the comments for the version, the name, and the nodes that are down or leaving. */
function commentEdits(copy: Proposal, original: OpenedCluster) {
  const { cluster, workspace } = copy;
  const file = workspace.files.find(({ path }) => path === cluster.path)?.parsed;
  if (file === undefined) return [];
  const { version, tiupName, shown } = original.cluster;
  const { silent, leaving } = absentNodes(descriptionOf(copy));
  const absentIds = new Set([...silent, ...leaving].map(({ id }) => id));
  return [
    ...(lacksVersion(copy, original) ? [directiveEdit(file, 'version', version.value)] : []),
    ...(cluster.kubernetes || cluster.tiupName === tiupName ? [] : [directiveEdit(file, 'name', tiupName)]),
    ...cluster.instances.flatMap((node) => {
      const state = shown?.states.get(node.id)?.state;
      return state === undefined || absentIds.has(node.id) ? [] : stateEdit(file, node, state);
    }),
  ];
}

/** Returns the keys of today's workload and measurements that the `joined` plan of a proposal has taken over. */
function loadEntries(own: Plan | undefined, joined: Plan | undefined, todays: Plan | undefined): PlanEntry[] {
  return (['workload', 'observed'] as const).flatMap((section) =>
    entries(mapAt(todays?.root, section)).flatMap(({ key: { text: key }, value }) => {
      const field = sizeKeys.includes(`${section}.${key}`) ? 'data' : key;
      const fieldOf = (plan: Plan | undefined): unknown => plan && Reflect.get(plan[section], field);
      const isTakenOver = !find(mapAt(own?.root, section), key) && fieldOf(joined) === fieldOf(todays);
      return isTakenOver ? { path: [section, key], yaml: copyInFlow(value) } : [];
    }),
  );
}
