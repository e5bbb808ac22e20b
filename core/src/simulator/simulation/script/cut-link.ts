/** Turns the failure `link=A:B` into the partition between A and B. */

import { tr } from '../../../base/messages/message';
import { type Result, refused } from '../../../base/result';
import type { Description } from '../../../model/description/describe';
import { resolveFailure } from '../../../model/description/failures/failure-domain';
import { linkNamed } from '../../../model/network/link-names';
import { byName, type Site } from '../../../model/network/sites';

const alone = tr('A link can only be cut by itself. Name one link, and leave out how it fails.');

/** A link's ends by name, and as failure domains. */
export interface CutLink {
  readonly between: readonly [string, string];
  readonly from: string;
  readonly to: string;
}

const linkPattern = /(?:^|,)\s*link\s*=/i;

/**
 * Returns the two sides of the link that `fail` names. Returns undefined if it names no link.
 * `isCut` is false if the user asked for a kind of failure that no link has, such as a slow disk.
 */
export function sidesOfLink(cluster: Description, fail: string, isCut: boolean): Result<CutLink> | undefined {
  // A cluster may have a label of that name.
  if (!linkPattern.test(fail) || resolveFailure(cluster, fail).ok) return undefined;
  if (!isCut || /=.*=|,.*=/.test(fail)) return refused(alone);
  const link = linkNamed(cluster.network, fail.replace(linkPattern, ''));
  if (!link.ok) return link;
  const { between, ends } = link.result;
  // If a region has the other end in it, the link leads to the region's other sites.
  const sideOf = (name: string, own: readonly Site[], others: readonly Site[]) =>
    others.every((site) => own.includes(site))
      ? own.flatMap((site) => (others.includes(site) ? [] : domainNamed(site, site.name))).join()
      : [...new Set(own.map((site) => domainNamed(site, name)))].join();
  return {
    ok: true,
    result: { between, from: sideOf(between[0], ...ends), to: sideOf(between[1], ends[1], ends[0]) },
  };
}

/** Returns the failure domain that a name of a site means, such as `region=east` or `region=east/zone=z1`. */
function domainNamed({ path }: Site, name: string): string {
  const label = [...path].find(([, value]) => byName(value, name) === 0);
  return (label ? [label] : [...path]).map((step) => step.join('=')).join('/');
}
