/** Offers machines for a new instance. */

import { sortedNaturally } from '../../base/collections/natural';
import { rememberedOver } from '../../base/collections/remembered';
import type { Instance } from '../../input/cluster/cluster';
import type { ServerSection } from '../../input/schemas/tiup/field';
import { type CursorContext, otherInstances } from '../context/context';
import { formatMessage } from '../context/messages';
import { type Offer, stringOffer } from './offer';

export interface KnownHost {
  readonly host: string;
  /** The distinct roles that run on the machine. */
  readonly roles: readonly string[];
  /** The number of instances on the machine that belong to the section being edited. */
  readonly same: number;
}

/** Returns the plan's unused machines, and then the used ones, with the fewest instances of this section first. */
export function knownHosts(context: CursorContext, server: ServerSection | undefined): readonly KnownHost[] {
  const used = usedHosts(otherInstances(context), server?.name);
  const planned = [...(context.plan?.hosts.keys() ?? [])];
  if (planned.length === 0) return used;
  const isUsed = new Set(used.map(({ host }) => host));
  const empty = planned.filter((host) => !isUsed.has(host)).map((host) => ({ host, roles: [], same: 0 }));
  return [...empty, ...used];
}

const usedHosts = rememberedOver((all: readonly Instance[], section: string): readonly KnownHost[] => {
  const roles = new Map<string, Set<string>>();
  const same = new Map<string, number>();
  for (const { host, role, section: own } of all) {
    if (host === undefined) continue;
    roles.set(host.value, (roles.get(host.value) ?? new Set()).add(role));
    if (own === section) same.set(host.value, (same.get(host.value) ?? 0) + 1);
  }
  const used = [...roles].map(([host, found]) => ({ host, roles: [...found], same: same.get(host) ?? 0 }));
  return sortedNaturally(used, ({ host }) => host).sort((one, other) => one.same - other.same);
});

const hostNames = rememberedOver(
  (all: readonly Instance[]): ReadonlySet<string> =>
    new Set(all.flatMap(({ host }) => (host === undefined ? [] : [host.value]))),
);

/** Returns the next unused address after the section's last host. Returns undefined unless that host ends in a number. */
export function nextHost(context: CursorContext, server: ServerSection): string | undefined {
  const last = otherInstances(context).findLast(({ section }) => section === server.name)?.host?.value;
  const [, lead, digits = ''] = /^(.*?)(\d+)$/.exec(last ?? '') ?? [];
  if (lead === undefined) return undefined;
  const taken = hostNames(otherInstances(context));
  const isAddress = /^\d+\.\d+\.\d+\.$/.test(lead);
  for (let number = Number(digits) + 1; number < Number(digits) + 250; number++) {
    if (isAddress && number > 254) return undefined;
    const host = `${lead}${String(number).padStart(digits.length, '0')}`;
    if (!taken.has(host)) return host;
  }
  return undefined;
}

export function hostOffers(context: CursorContext, server: ServerSection): Offer[] {
  const known = knownHosts(context, server).map(({ host, roles }): Offer => {
    const detail =
      roles.length === 0
        ? formatMessage('hostPlanned', context.language)
        : formatMessage('hostHas', context.language, { roles: roles.join(', ') });
    return stringOffer(host, detail);
  });
  const next = nextHost(context, server);
  if (next === undefined) return known;
  return [...known, stringOffer(next, formatMessage('newHost', context.language))];
}
