/** Lists the single failures that a fleet must survive, one of each kind. */

import { cached, groupBy } from '../../base/collections/maps';
import { processDomain } from '../../input/cluster/location';
import { isAssumedValue } from './assumed-domains';
import { type Fleet, type Group, type Process, partOf, pathOf } from './fleet';
import { domainPath, isAt } from './tolerance';

export interface SingleFailure {
  /** The domain in the syntax of `--fail`. Empty for a machine that is still to be bought, or a domain without a name. */
  readonly domain: string;
  readonly survivors: readonly Group[];
}

/**
 * Returns one failure of each kind, widest first. Two failures are of one kind if they remove equal machines from
 * equal places.
 */
export function singleFailures({ groups, tolerance: { unit, keys, application } }: Fleet): SingleFailure[] {
  if (unit === 'nothing') return [];
  const kindInPlace = kindsInDomain(groups);
  const kindOf = (group: Group) =>
    kindInPlace(group) + (application && isAt(group.place, application) ? ' near' : '');
  const domains = [...groupBy(groups, ({ place }) => domainPath(place, keys))].flatMap(([domain, lost]) =>
    domain === undefined ? [] : [lost],
  );
  const wide = oneOfEach(domains, (lost) =>
    lost
      .map((group) => `${group.count} ${kindOf(group)}`)
      .sort()
      .join(),
  ).map((lost) => {
    const place = [...lost[0].place].filter(([key, value]) => keys.includes(key) && !isAssumedValue(value));
    return { domain: pathOf(place), survivors: groups.filter((group) => !lost.includes(group)) };
  });
  const narrow = oneOfEach(groups, kindOf).flatMap((group) => failuresOn(groups, group, unit));
  return [...wide, ...narrow];
}

/**
 * Returns the failures on the first machine of a group: of the whole machine, or of each of its processes. Losing one
 * of several stores can need more room than losing the machine, because only the machine's other stores may be able
 * to take its copies.
 */
function failuresOn(groups: readonly Group[], group: Group, unit: 'process' | 'machine'): SingleFailure[] {
  const others = [...groups.filter((other) => other !== group), ...partOf(group, 1, group.count - 1)];
  const nodes = group.machines[0] ?? [];
  const without = (lost: Process): SingleFailure => {
    const node = nodes[lost.index];
    const left = group.processes.filter((one) => one !== lost);
    return {
      domain: node ? processDomain(node.role, node.id, node.name) : '',
      survivors: [...others, ...partOf(group, 0, 1, left)],
    };
  };
  if (unit === 'process') return group.processes.map(without);
  const stores = group.processes.filter(({ component }) => component === 'tikv');
  const unlike =
    stores.length > 1 ? oneOfEach(stores, ({ diskWeight, rules }) => `${diskWeight} ${rules}`) : [];
  return [
    { domain: nodes[0] ? `machine=${nodes[0].machineName}` : '', survivors: others },
    ...unlike.map(without),
  ];
}

function oneOfEach<Item>(items: readonly Item[], kindOf: (item: Item) => string): Item[] {
  return [...groupBy(items, kindOf).values()].map(([first]) => first);
}

/** Returns a function that classifies a group by its machine and by the contents of each enclosing domain. */
export function kindsInDomain(groups: readonly Group[]): (group: Group) => string {
  const kinds = new Map(groups.map((group) => [group, group.kind]));
  const numbers = new Map<string, number>();
  const visit = (inside: readonly Group[], depth: number) => {
    for (const [value, own] of groupBy(inside, ({ place }) => [...place.values()][depth])) {
      if (value === undefined) continue;
      const contents = own
        .map(({ count, kind }) => `${count} ${kind}`)
        .sort()
        .join();
      const number = cached(numbers, contents, () => numbers.size);
      for (const group of own) kinds.set(group, `${kinds.get(group)}/${number}`);
      visit(own, depth + 1);
    }
  };
  visit(groups, 0);
  return (group) => kinds.get(group) ?? '';
}
