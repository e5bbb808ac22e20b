/** Finds the label values that a plan uses as names of sites: in `network.links` and in `workload.zone`. */

import type { Place } from '../../base/text/tree/node';
import type { Cluster } from '../../input/cluster/cluster';
import { isZoneLevel } from '../../input/cluster/level-names';
import type { Plan } from '../../input/formats/plan/plan';
import { describeCluster } from '../../model/description/describe';
import { endNamed } from '../../model/network/links';
import { byName } from '../../model/network/sites';

/** A label value in a plan. It is `bare` if it is a part of a path such as `east/z1`. */
interface SiteWord {
  readonly name: string;
  /** The label's key. */
  readonly of: string;
  readonly at: Place;
  readonly bare?: true;
}

/** Returns each such value with its label. If a region and its zone have one name, the name means the region. */
export function siteWordsOf(cluster: Cluster, plan: Plan | undefined): SiteWord[] {
  const written = [plan?.workload.zone ?? [], plan?.network.links.map(({ between }) => between) ?? []].flat(
    2,
  );
  if (written.length === 0) return [];
  const sites = describeCluster(cluster, plan).network.sites.all;
  return written.flatMap(({ value: name, at }): SiteWord[] => {
    if (at === undefined) return [];
    const labels = endNamed(sites, name).sites.flatMap(({ path }) => [...path]);
    // A name that no site has may still be one in the files, if a dump has other labels.
    const of =
      labels.length === 0
        ? cluster.replication.locationLabels.value.find(isZoneLevel)
        : labels.find(([, value]) => byName(value, name) === 0)?.[0];
    if (of !== undefined) return [{ name, of, at }];
    const start = at.block.text.slice(at.from, at.to).indexOf(name);
    let from = 0;
    return (start < 0 ? [] : labels).map(([key, { length }]) => {
      const part = { block: at.block, from: at.from + start + from, to: at.from + start + from + length };
      from += length + 1;
      return { name: part.block.text.slice(part.from, part.to), of: key, at: part, bare: true };
    });
  });
}

/** Returns true if a new name for some sites would make an entry of `network.links` join more sites than it does now. */
export function widensLink(
  cluster: Cluster,
  plan: Plan | undefined,
  oldName: string,
  newName: string,
): boolean {
  const ends = plan?.network.links.flatMap(({ between }) => between) ?? [];
  if (ends.length === 0) return false;
  const sites = describeCluster(cluster, plan).network.sites.all;
  const [before, taken] = [endNamed(sites, oldName).sites, endNamed(sites, newName).sites];
  const isEnd = (name: string) => ends.some(({ value }) => byName(value, name) === 0);
  return (
    (isEnd(oldName) && taken.some((site) => !before.includes(site))) ||
    (isEnd(newName) && taken.length > 0 && before.some((site) => !taken.includes(site)))
  );
}
