/**
 * Defines the controls for the disk and the memory of TiKV's machines or Pods. A size can be stated in two ways: as
 * hardware in the plan, or as a limit in the topology or manifest. A new size is written to the plan, and limits are
 * scaled in proportion.
 */

import { followsHardware } from '../../answers/size/prices/bill';
import { type Message, message, type Template, tr, verbatim } from '../../base/messages/message';
import { printBytes } from '../../base/units/print';
import { type Instance, isTiKV } from '../../input/cluster/cluster';
import { describeCluster } from '../../model/description/describe';
import { localTypesOf } from '../../model/difference/local-disks';
import { machineOf } from '../../model/sizing/components';
import { familyOf } from '../../model/sizing/families';
import { editNote } from '../../workspace/proposal/note';
import type { Proposal } from '../../workspace/proposal/proposal';
import { acceptedEdits, type ControlDefinition } from './control-definition';
import { limitOf, savedVolumeBytes, scaleLimits } from './limits';
import { plannedSize, type SizedResource, writePlannedSize } from './planned-sizes';
import { localDisksRefusal, overriddenByDump, ownedByTiUP } from './refusals';
import { gigabytes, sizeYaml } from './sizes';

const labels = {
  disk: tr('Disk'),
  memory: tr('Memory'),
} satisfies Record<SizedResource, Template>;

const messages = {
  partlyUnknown: tr('partly unknown'),
  disk: tr('The disks of TiKV differ today. All get the new size.'),
  memory: tr('The memory of TiKV differs today. All get the new size.'),
  shrinks: tr('Kubernetes cannot shrink a volume. A running cluster needs new stores for this.'),
  shrinksSaved: tr(
    'The saved status shows volumes of {size}, which Kubernetes cannot shrink. Today’s stores keep them.',
  ),
  exceedsType: tr(
    'The type {type} has less memory. Change `type` in the plan file to see what a larger one costs and allows.',
  ),
  priceUnchanged: tr(
    'The price of a TiKV machine in the plan file stays the same. Change it there to see what other hardware costs.',
  ),
};

/** The steps of the two controls, in GB or GiB. */
const diskSteps = [100, 200, 300, 500, 750, 1000, 1500, 2000, 3000, 4000, 6000, 8000, 12_000, 16_000];
const memorySteps = [8, 16, 24, 32, 48, 64, 96, 128, 192, 256, 384, 512];

/** Returns the control for the data disk, in bytes. Stores that share a disk divide it. */
export function diskControl(proposal: Proposal): ControlDefinition | undefined {
  const firstDumpedStore = [...(proposal.cluster.running?.storeOf ?? [])].find(([store]) =>
    isTiKV(store),
  )?.[1];
  const control = sizeControl(proposal, 'disk', diskSteps, 2000);
  return (
    control && {
      ...control,
      refusal: overriddenByDump(firstDumpedStore?.capacityBytes?.at) ?? control.refusal,
    }
  );
}

/** Returns the control for the memory, in bytes. */
export function memoryControl(proposal: Proposal): ControlDefinition | undefined {
  return sizeControl(proposal, 'memory', memorySteps, 64);
}

function sizeControl(
  proposal: Proposal,
  resource: SizedResource,
  steps: readonly number[],
  defaultGigabytes: number,
): ControlDefinition | undefined {
  const { cluster, plan } = proposal;
  const stores = describeCluster(cluster, plan).demand.subject.cluster.instances.filter(isTiKV);
  if (stores.length === 0) return undefined;
  const sizes = new Map(stores.map((store) => [store, sizeOf(proposal, store, resource)]));
  const distinctSizes = [...new Set([...sizes.values()].flatMap((size) => size?.bytes ?? []))].sort(
    (a, b) => a - b,
  );
  const isPartlyUnknown = distinctSizes.length > 0 && [...sizes.values()].includes(undefined);
  // The steps use the units of the present size. Without one, disks use GB and memory uses GiB, as they are sold.
  const unitFamily = distinctSizes[0]
    ? familyOf(distinctSizes[0])
    : resource === 'disk'
      ? 'decimal'
      : 'binary';
  const print = (bytes = 0) => printBytes(bytes, familyOf(bytes));
  const localTypes = localTypesOf(cluster.instances);
  const [local] = stores.flatMap((store) => localTypes.get(machineOf(store)) ?? []);
  const range =
    distinctSizes.length > 1
      ? message(verbatim(`${print(distinctSizes[0])}–${print(distinctSizes.at(-1))}`))
      : undefined;
  return {
    key: resource,
    label: labels[resource],
    present: distinctSizes.length === 1 && !isPartlyUnknown ? distinctSizes[0] : undefined,
    presentText: isPartlyUnknown ? message(messages.partlyUnknown) : range,
    defaultValue: distinctSizes.at(-1) ?? gigabytes(defaultGigabytes, unitFamily),
    // More memory takes another type, to which local disks do not move.
    steps: () =>
      steps.map((size) => gigabytes(size, unitFamily)).filter((size) => !local || size <= local.memoryBytes),
    print: (bytes) => message(verbatim(print(bytes))),
    refusal:
      (resource === 'disk' ? local && localDisksRefusal(local) : undefined) ??
      (stores.some((store) => limitOf(cluster, store, resource)) ? ownedByTiUP(cluster) : undefined),
    write: (bytes) => {
      const factors = new Map(
        [...sizes].flatMap(([store, size]) => (size ? [[store, bytes / size.bytes] as const] : [])),
      );
      const limitChanges = scaleLimits(cluster, resource, factors);
      // A store needs an edit in the plan unless its size comes from a limit. Even then it needs one if its Kubernetes
      // Node, as the plan states it, is smaller than the new limit.
      const storesToEditInPlan = stores.filter(
        (store) => !sizes.get(store)?.isLimit || (plannedSize(store, resource) ?? bytes) < bytes,
      );
      const planChanges = writePlannedSize(proposal, resource, storesToEditInPlan, sizeYaml(bytes));
      const shrinks =
        resource === 'disk' && cluster.kubernetes !== undefined && distinctSizes.some((size) => size > bytes);
      const [savedBytes] = shrinks ? stores.flatMap((store) => savedVolumeBytes(cluster, store) ?? []) : [];
      const hasOldPrice =
        distinctSizes.length > 0 && (plan?.prices.nodes.size ?? 0) > 0 && !followsHardware(plan, 'tikv');
      // A type in the plan follows the memory, but one from the label of a Kubernetes Node cannot.
      const type = stores.find(({ resources }) => resources.machineType?.origin === 'state')?.resources
        .machineType?.value;
      const exceedsType = resource === 'memory' && type !== undefined && bytes > type.memoryBytes;
      const notes: (Message | false)[] = [
        range !== undefined && editNote('assumption', messages[resource]),
        ...limitChanges.notes,
        shrinks &&
          (savedBytes === undefined
            ? editNote('problem', messages.shrinks)
            : editNote('problem', messages.shrinksSaved, { size: print(savedBytes) })),
        exceedsType && editNote('assumption', messages.exceedsType, { type: type.name }),
        hasOldPrice && editNote('assumption', messages.priceUnchanged),
      ];
      return acceptedEdits({
        edits: [...limitChanges.edits, ...planChanges.edits],
        entries: planChanges.entries,
        notes: notes.filter((note) => note !== false),
        hasOldPrice,
      });
    },
  };
}

/**
 * Returns the size that the control shows for a store, and whether that size is a limit. A disk size from a dump (the
 * origin `state`) always wins. Otherwise, a Pod's limit wins over its Node's size. With TiUP it is the other way round:
 * the machine's size wins over the process's limit.
 */
function sizeOf({ cluster }: Proposal, store: Instance, resource: SizedResource) {
  const { diskBytes } = store.resources;
  if (resource === 'disk' && diskBytes?.origin === 'state') return { bytes: diskBytes.value, isLimit: false };
  const [limit, machineBytes] = [limitOf(cluster, store, resource), plannedSize(store, resource)];
  if (limit !== undefined && (machineBytes === undefined || store.host === undefined))
    return { bytes: limit, isLimit: true };
  return machineBytes === undefined ? undefined : { bytes: machineBytes, isLimit: false };
}
