import { tr } from '../../base/messages/message';
import type { Cluster, Instance } from '../../input/cluster/cluster';
import type { LocationLabel } from '../locations';
import { choiceFix, related } from '../messages';
import type { Rule, Violation } from '../rule';
import { belongsBefore, coarserByMachines, coarserByName, coarseToFine, isOrdered } from './nesting';

/** Reports the first location label that is listed before a coarser one, such as `host` before `zone`. */
export const order: Rule = {
  code: 'labels/order',
  severity: 'warning',
  title: tr('location-labels are not ordered from coarse to fine'),
  needs: ['pd'],
  check: function* (cluster, context) {
    const { levels } = context.locations;
    for (const [index, fine] of levels.entries()) {
      const coarse = levels.slice(index + 1).find(({ name }) => belongsBefore(name, fine.name, context.tikv));
      if (coarse === undefined) continue;
      yield violation(cluster, context.tikv, fine, coarse);
      return;
    }
  },
};

const messages = {
  names: tr(
    '{fine} comes before {coarse}, so PD prefers another {fine} to another {coarse}. Write the coarse level first: {levels}.',
  ),
  stores: tr(
    'On the stores each {fine} belongs to one {coarse}, but {fine} comes first in the list, so PD prefers another {fine} to another {coarse}. Write the coarse level first: {levels}.',
  ),
  machines: tr(
    'Stores on one machine share their {coarse} and differ in {fine}, but {fine} comes first in the list, so PD prefers another {fine} of the same machine to another {coarse}. Write the coarse level first: {levels}.',
  ),
  coarse: tr('{coarse} is the coarser level.'),
  reorder: tr('Order the levels: {levels}'),
};

function violation(
  cluster: Cluster,
  tikv: readonly Instance[],
  fine: LocationLabel,
  coarse: LocationLabel,
): Violation {
  const { locationLabels, locationLabelPlaces } = cluster.replication;
  const sortedLevels = coarseToFine(locationLabels.value, tikv);
  const args = { fine: fine.name, coarse: coarse.name, levels: `[${sortedLevels.join(', ')}]` };
  // Each position in the list gets the source text of the level that belongs there.
  const edits = sortedLevels.flatMap((name, index) => {
    const at = locationLabelPlaces[index];
    const source = locationLabelPlaces[locationLabels.value.indexOf(name)];
    if (at === undefined || source === undefined || at === source) return [];
    return [{ at, newText: source.block.text.slice(source.from, source.to) }];
  });
  // The fix needs an order without contradictions, and a separate place in the file for each level.
  const isFixable =
    isOrdered(sortedLevels, tikv) && new Set(locationLabelPlaces).size === sortedLevels.length;
  return {
    at: fine.at,
    template: messageFor(coarse.name, fine.name, tikv),
    args,
    related: [related(coarse.at, messages.coarse, args)],
    fixes: isFixable ? choiceFix(messages.reorder, args, edits) : [],
    topic: 'labels/order',
  };
}

/** Returns the message that names the evidence for the order: shared machines, well-known names, or the stores' values. */
function messageFor(coarse: string, fine: string, tikv: readonly Instance[]) {
  if (coarserByMachines(coarse, fine, tikv)) return messages.machines;
  return coarserByName(coarse, fine) ? messages.names : messages.stores;
}
