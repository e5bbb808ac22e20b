/**
 * Reports failure domains of unequal size if there are as many domains as replicas. Each then holds all data, so the
 * smallest fills up first.
 */

import { sum } from '../../base/collections/sum';
import { tr } from '../../base/messages/message';
import { printBytes } from '../../base/units/print';
import { topPlacementLevel } from '../labels/levels';
import { domainName, domainPlace, type StoreDomain } from '../locations';
import { related } from '../messages';
import type { Rule } from '../rule';

/** The size ratio above which domains are reported. Smaller differences are normal while a cluster grows. */
const minReportedRatio = 1.2;

export const unequalDomains: Rule = {
  code: 'replicas/unequal-domains',
  severity: 'information',
  title: tr('Failure domains of unequal size, each with a replica of every Region'),
  check: function* (cluster, context) {
    const { locations } = context;
    const domains = topPlacementLevel(cluster, context)?.domains;
    const replicas = cluster.replication.maxReplicas.value;
    if (domains?.length !== replicas) return;
    const bytesByDomain = domains.map(diskBytesOf);
    const areDisksKnown = bytesByDomain.every((size) => size !== undefined);
    const sizeOf = (domain: StoreDomain) =>
      areDisksKnown ? (bytesByDomain[domains.indexOf(domain)] ?? 0) : domain.stores.length;
    const bySize = domains.toSorted((a, b) => sizeOf(a) - sizeOf(b));
    const [smallest, largest] = [bySize[0], bySize.at(-1)];
    if (smallest === undefined || largest === undefined) return;
    if (sizeOf(largest) / sizeOf(smallest) <= minReportedRatio) return;
    const args = {
      small: domainName(locations, smallest),
      large: domainName(locations, largest),
      few: areDisksKnown ? printBytes(sizeOf(smallest)) : smallest.stores.length,
      many: areDisksKnown ? printBytes(sizeOf(largest)) : largest.stores.length,
      replicas,
    };
    yield {
      at: domainPlace(smallest),
      template: areDisksKnown ? messages.bytes : messages.unequal,
      args,
      related: [related(domainPlace(largest), areDisksKnown ? messages.largeBytes : messages.large, args)],
    };
  },
};

/** Returns the size of all disks of a domain, or undefined if one is not known. */
function diskBytesOf({ stores }: StoreDomain): number | undefined {
  if (stores.some(({ instance }) => instance.resources.diskBytes === undefined)) return undefined;
  return sum(stores.map(({ instance }) => instance.resources.diskBytes?.value ?? 0));
}

const messages = {
  unequal: tr(
    '{small} fills up first: it has {few} TiKV and {large} has {many}, but each holds one of the {replicas} replicas of every Region. With disks of equal size, the rest of {large} stays empty.',
  ),
  bytes: tr(
    '{small} fills up first: it has disks of {few} and {large} of {many}, but each holds one of the {replicas} replicas of every Region. The rest of {large} stays empty.',
  ),
  largeBytes: tr('{large}: {many}.'),
  large: tr('{large}: {many} TiKV.'),
};
