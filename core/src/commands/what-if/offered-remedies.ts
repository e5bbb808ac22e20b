/** Chooses which of the remedies that work are offered, and in which order. */

import { type Remedy, remedyKinds } from '../../model/results/remedy';

export const priceOf = ({ costPerMonth, costOnce }: Remedy) => costOnce ?? costPerMonth ?? Number.MAX_VALUE;

/**
 * Returns those that leave the fewest shortages, the cheapest first and `objective` last. A remedy is left out if it
 * saves nothing against more nodes, or if it is only another one plus more.
 */
export function offeredRemedies<Tried extends { readonly remedy: Remedy }>(all: readonly Tried[]): Tried[] {
  const fewestRemains = Math.min(...all.map(({ remedy }) => remedy.remains.length));
  const complete = all.filter(({ remedy }) => remedy.remains.length === fewestRemains);
  const costOfNodes = complete.find(({ remedy }) => remedy.kind === 'nodes')?.remedy.costPerMonth;
  const savesNothing = ({ costPerMonth: cost }: Remedy) =>
    Boolean(cost && costOfNodes && cost >= costOfNodes);
  return complete
    .filter(
      ({ remedy }) =>
        remedy.kind === 'nodes' ||
        !(savesNothing(remedy) || complete.some((other) => isPartOf(other.remedy, remedy))),
    )
    .sort(
      ({ remedy: a }, { remedy: b }) =>
        Number(a.kind === 'objective') - Number(b.kind === 'objective') ||
        priceOf(a) - priceOf(b) ||
        remedyKinds.indexOf(a.kind) - remedyKinds.indexOf(b.kind),
    );
}

/** Returns true if `whole` makes all changes of `part`, and more. */
function isPartOf(part: Remedy, whole: Remedy): boolean {
  return (
    part.changes.length < whole.changes.length &&
    part.changes.every(({ key, value }) =>
      whole.changes.some((one) => one.key === key && one.value === value),
    )
  );
}
