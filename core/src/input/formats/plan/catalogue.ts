/** What the rows of the keys cannot say of a catalogue: it has machines, each complete, and prices for all or for none. */
import type { Finding } from '../../../base/findings/finding';
import { tr } from '../../../base/messages/message';
import type { MapNode } from '../../../base/text/tree/node';
import { asMap, asScalar, asSequence, find, resolve } from '../../../base/text/tree/walk';
import { type Codes, schemaError } from '../schema/messages';

const messages = {
  empty: tr('The catalogue has no machine. List at least one, or write `catalogue: generic`'),
  missing: tr('This machine has no {key}. Each needs name, cpu and memory'),
  twice: tr('Another machine is named “{name}” too'),
  noPrice: tr('This machine has no price, but others have one. Give a price for all or for none'),
};

/** The errors of the `catalogue` of a plan. */
export function checkCatalogue(root: MapNode | undefined, codes: Codes): Finding[] {
  const pair = find(root, 'catalogue');
  if (pair === undefined) return [];
  const value = resolve(pair.value);
  if (value?.kind === 'map' || asScalar(value)?.text) return [];
  const machines = (asSequence(value)?.items ?? []).flatMap((item) => asMap(item) ?? []);
  if (machines.length === 0) return [schemaError(codes.value, pair.key, messages.empty)];
  const isPriced = machines.some((machine) => find(machine, 'price') !== undefined);
  const names = new Set<string>();
  return machines.flatMap((machine): Finding[] => {
    const name = asScalar(find(machine, 'name')?.value);
    const at = name ?? machine.pairs[0]?.key ?? machine;
    const key = ['name', 'cpu', 'memory'].find((one) => find(machine, one) === undefined);
    if (key !== undefined) return [schemaError(codes.value, at, messages.missing, { key })];
    if (name === undefined) return [];
    if (names.has(name.text)) return [schemaError(codes.value, at, messages.twice, { name: name.text })];
    names.add(name.text);
    return isPriced && find(machine, 'price') === undefined
      ? [schemaError(codes.value, at, messages.noPrice)]
      : [];
  });
}
