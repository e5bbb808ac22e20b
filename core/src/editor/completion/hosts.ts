/** Offers machines for a new instance. */

import { sortedNaturally } from '../../base/collections/natural';
import { rememberedOver } from '../../base/collections/remembered';
import type { Instance } from '../../input/cluster/cluster';
import type { ServerSection } from '../../input/schemas/tiup/field';
import { type CursorContext, otherInstances } from '../context/context';
import { formatMessage } from '../context/messages';
import { type CompletionOffer, stringOffer } from './offer';

export interface KnownHost {
  readonly host: string;
  /** The distinct roles that run on the machine. */
  readonly roles: readonly string[];
  /** The number of instances on the machine that belong to the section being edited. */
  readonly instancesInSection: number;
}

/**
 * Returns the plan's unused machines, followed by the machines in use. Among the machines in use, those with the fewest
 * instances of the section `server` come first.
 */
export function knownHosts(context: CursorContext, server: ServerSection | undefined): readonly KnownHost[] {
  const used = usedHosts(otherInstances(context), server?.name);
  const plannedNames = [...(context.plan?.hosts.keys() ?? [])];
  if (plannedNames.length === 0) return used;
  const usedNames = new Set(used.map(({ host }) => host));
  const unused = plannedNames
    .filter((host) => !usedNames.has(host))
    .map((host) => ({ host, roles: [], instancesInSection: 0 }));
  return [...unused, ...used];
}

/**
 * Returns the machines in use, sorted by their number of instances in `section`, fewest first. The result is memoized.
 */
const usedHosts = rememberedOver((instances: readonly Instance[], section: string): readonly KnownHost[] => {
  const rolesByHost = new Map<string, Set<string>>();
  const instancesInSection = new Map<string, number>();
  for (const { host, role, section: instanceSection } of instances) {
    if (host === undefined) continue;
    rolesByHost.set(host.value, (rolesByHost.get(host.value) ?? new Set()).add(role));
    if (instanceSection === section)
      instancesInSection.set(host.value, (instancesInSection.get(host.value) ?? 0) + 1);
  }
  const used = [...rolesByHost].map(([host, hostRoles]) => ({
    host,
    roles: [...hostRoles],
    instancesInSection: instancesInSection.get(host) ?? 0,
  }));
  return sortedNaturally(used, ({ host }) => host).sort(
    (one, other) => one.instancesInSection - other.instancesInSection,
  );
});

const hostNames = rememberedOver(
  (instances: readonly Instance[]): ReadonlySet<string> =>
    new Set(instances.flatMap(({ host }) => (host === undefined ? [] : [host.value]))),
);

/** Returns the next unused address after the section's last host. Returns undefined unless that host ends in a number. */
export function nextHost(context: CursorContext, server: ServerSection): string | undefined {
  const lastHost = otherInstances(context).findLast(({ section }) => section === server.name)?.host?.value;
  const [, prefix, digits = ''] = /^(.*?)(\d+)$/.exec(lastHost ?? '') ?? [];
  if (prefix === undefined) return undefined;
  const taken = hostNames(otherInstances(context));
  const isIPv4 = /^\d+\.\d+\.\d+\.$/.test(prefix);
  // The search gives up after about 250 numbers, or at the last address of an IPv4 subnet.
  for (let number = Number(digits) + 1; number < Number(digits) + 250; number++) {
    if (isIPv4 && number > 254) return undefined;
    const host = `${prefix}${String(number).padStart(digits.length, '0')}`;
    if (!taken.has(host)) return host;
  }
  return undefined;
}

export function hostOffers(context: CursorContext, server: ServerSection): CompletionOffer[] {
  const knownOffers = knownHosts(context, server).map(({ host, roles }): CompletionOffer => {
    const detail =
      roles.length === 0
        ? formatMessage('hostPlanned', context.language)
        : formatMessage('hostHas', context.language, { roles: roles.join(', ') });
    return stringOffer(host, detail);
  });
  const next = nextHost(context, server);
  if (next === undefined) return knownOffers;
  return [...knownOffers, stringOffer(next, formatMessage('newHost', context.language))];
}
