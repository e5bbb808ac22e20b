/**
 * Defines the controls for the disk and the memory of TiKV's machines or Pods. Limits in the topology are scaled in
 * proportion.
 */

import { type Message, message, type Template, tr, verbatim } from '../../base/messages/message';
import { printBytes } from '../../base/units/print';
import { type Instance, isTiKV } from '../../input/cluster/cluster';
import { describeCluster } from '../../model/description/describe';
import { type ControlDefinition, written } from './control-definition';
import type { Draft } from './draft';
import { limitOf, scaleLimits } from './limits';
import { type Part, plannedSize, writePlanned } from './planned-sizes';
import { overriddenByDump, ownedByTiUP } from './refusals';
import { familyOf, gigabytes, sizeYaml } from './sizes';

const labels = {
  disk: tr('Disk'),
  memory: tr('Memory'),
} satisfies Record<Part, Template>;

const messages = {
  partly: tr('partly unknown'),
  disk: tr('The disks of TiKV differ today. All get the new size.'),
  memory: tr('The memory of TiKV differs today. All get the new size.'),
  shrinks: tr('Kubernetes cannot shrink a volume. A running cluster needs new stores for this.'),
  price: tr(
    'The price of a TiKV machine in the plan stays the same. Change it there to see what other hardware costs.',
  ),
};

/** Returns true if the plan's price for a TiKV machine refers to different hardware than the draft has. */
export function hasOldPrice({ notes }: Draft): boolean {
  return notes.some(({ template }) => template === messages.price);
}

/** The steps of the controls, in GB. */
const usualDisks = [100, 200, 300, 500, 750, 1000, 1500, 2000, 3000, 4000, 6000, 8000, 12_000, 16_000];
const usualMemories = [8, 16, 24, 32, 48, 64, 96, 128, 192, 256, 384, 512];

/** Returns the control for the data disk, in bytes. Stores that share a disk divide it. */
export function diskControl(draft: Draft): ControlDefinition | undefined {
  const dumped = [...(draft.cluster.running?.storeOf ?? [])].find(([store]) => isTiKV(store))?.[1];
  const control = sizeControl(draft, 'disk', usualDisks, 2000);
  return control && { ...control, refusal: overriddenByDump(dumped?.capacityBytes?.at) ?? control.refusal };
}

/** Returns the control for the memory, in bytes. */
export function memoryControl(draft: Draft): ControlDefinition | undefined {
  return sizeControl(draft, 'memory', usualMemories, 64);
}

function sizeControl(
  draft: Draft,
  part: Part,
  steps: readonly number[],
  usual: number,
): ControlDefinition | undefined {
  const { cluster, plan } = draft;
  const stores = describeCluster(cluster, plan).demand.subject.cluster.instances.filter(isTiKV);
  if (stores.length === 0) return undefined;
  const sizes = new Map(stores.map((store) => [store, sizeOf(draft, store, part)]));
  const known = [...new Set([...sizes.values()].flatMap((size) => size?.bytes ?? []))].sort((a, b) => a - b);
  const isPartly = known.length > 0 && [...sizes.values()].includes(undefined);
  // Disks are sold in GB, and memory in GiB.
  const family = known[0] ? familyOf(known[0]) : part === 'disk' ? 'decimal' : 'binary';
  const print = (bytes = 0) => printBytes(bytes, familyOf(bytes));
  const range = known.length > 1 ? message(verbatim(`${print(known[0])}–${print(known.at(-1))}`)) : undefined;
  return {
    key: part,
    label: labels[part],
    present: known.length === 1 && !isPartly ? known[0] : undefined,
    presentText: isPartly ? message(messages.partly) : range,
    usual: known.at(-1) ?? gigabytes(usual, family),
    steps: () => steps.map((size) => gigabytes(size, family)),
    print: (bytes) => message(verbatim(print(bytes))),
    refusal: stores.some((store) => limitOf(cluster, store, part)) ? ownedByTiUP(cluster) : undefined,
    write: (bytes) => {
      const factors = new Map(
        [...sizes].flatMap(([store, size]) => (size ? [[store, bytes / size.bytes] as const] : [])),
      );
      const limits = scaleLimits(cluster, part, factors);
      // A Pod cannot have more than the plan gives its Node.
      const planned = stores.filter(
        (store) => !sizes.get(store)?.isLimit || (plannedSize(store, part) ?? bytes) < bytes,
      );
      const machines = writePlanned(draft, part, planned, sizeYaml(bytes));
      const shrinks =
        part === 'disk' && cluster.kubernetes !== undefined && known.some((size) => size > bytes);
      const notes: (Message | false)[] = [
        range !== undefined && message(messages[part]),
        ...limits.notes,
        shrinks && message(messages.shrinks),
        known.length > 0 && (plan?.prices.nodes.size ?? 0) > 0 && message(messages.price),
      ];
      return written({
        edits: [...limits.edits, ...machines.edits],
        entries: machines.entries,
        notes: notes.filter((note) => note !== false),
      });
    },
  };
}

/**
 * Returns the size that the control shows for a store. A Pod's size takes priority over its Node's, and a machine's
 * over a process limit.
 */
function sizeOf({ cluster }: Draft, store: Instance, part: Part) {
  const { diskBytes } = store.resources;
  if (part === 'disk' && diskBytes?.origin === 'state') return { bytes: diskBytes.value, isLimit: false };
  const [limit, whole] = [limitOf(cluster, store, part), plannedSize(store, part)];
  if (limit !== undefined && (whole === undefined || store.host === undefined))
    return { bytes: limit, isLimit: true };
  return whole === undefined ? undefined : { bytes: whole, isLimit: false };
}
