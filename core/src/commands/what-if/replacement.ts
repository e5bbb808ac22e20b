/**
 * The controls and the remedy `machines` change the hardware of today's machines. This module words that, and finds the
 * edits that buy new machines with the same hardware instead.
 */

import { groupBy } from '../../base/collections/maps';
import { type Message, message, tr } from '../../base/messages/message';
import { hardwareText } from '../../generate/reshape/new-hardware';
import type { Wanted } from '../../generate/what-if/control-definition';
import type { Cluster } from '../../input/cluster/cluster';
import type { Remedy } from '../../model/results/remedy';
import { componentOf } from '../../model/sizing/components';
import { differenceIn, type Proposal } from '../../workspace/proposal/proposal';

const messages = {
  machines: tr('This keeps today’s machines, and changes their hardware in place.'),
  volumes: tr('This keeps today’s volumes, and grows them in place.'),
};

/** Returns a sentence if the proposal resizes what the cluster has today. */
export function inPlaceNote(proposal: Proposal): Message | undefined {
  const { hardware } = differenceIn(proposal);
  if (proposal.cluster.kubernetes === undefined) return hardware[0] && message(messages.machines);
  const grows = hardware.some(({ resource, from, to }) => resource === 'disk' && to > from);
  return grows ? message(messages.volumes) : undefined;
}

/** Returns true if a control or the remedy sets the size of machines. */
export function setsHardware({ disk, memory, remedy }: Wanted): boolean {
  return (disk ?? memory) !== undefined || remedy === 'machines';
}

/**
 * Returns `wanted` with edits in the place of its sizes or its remedy. They come last, because the user's own edits may name
 * the old machines.
 */
export function asReplacement(
  wanted: Wanted,
  remedy: Pick<Remedy, 'changes'> | undefined,
  { instances }: Cluster,
): Wanted {
  const { disk, memory, remedy: _, edits = [], ...others } = wanted;
  const changes =
    remedy?.changes ??
    (['memory', 'disk'] as const).flatMap((resource) => {
      const bytes = { disk, memory }[resource];
      return bytes ? { key: `hardware.tikv.${resource}`, value: hardwareText(resource, bytes) } : [];
    });
  const sizes = changes.flatMap(({ key, value }) => {
    const [section, role, resource] = key.split('.');
    return section === 'hardware' ? { role, operand: `${resource}=${value}`.replaceAll(' ', '') } : [];
  });
  const replacements = [...groupBy(sizes, ({ role }) => role)].map(
    ([role, ofRole]) => `replace ${role} ${ofRole.map(({ operand }) => operand).join(' ')}`,
  );
  const additions = changes.flatMap(({ key, value }) => {
    const { length } = instances.filter((instance) => componentOf(instance) === key);
    return length > 0 ? `add ${Number(value) - length} ${key}` : [];
  });
  return { ...(!remedy && others), edits: [...edits, ...replacements, ...additions] };
}
