/** Turns the cutting and the mending of links into steps. Links that together isolate a site are its partition. */

import { asLikely } from '../../../model/description/failures/failed-domain';
import {
  cutOfLink,
  type LinkedLayout,
  linkPath,
  sideOfSites,
  sitesCutOffBy,
} from '../../../model/description/failures/partitions';
import type { Link } from '../../../model/network/links';
import type { Site } from '../../../model/network/sites';
import { type Failure, type Heal, nodesIn } from './script';

const how = { kind: 'partition', oneWay: false } as const;

export class CutLinks {
  private links: readonly Link[] = [];
  /** The failures that have begun and not ended. */
  private active: readonly Failure[] = [];

  has(link: Link): boolean {
    return this.links.some((one) => linkPath(one) === linkPath(link));
  }

  /** Returns the steps that cut these links, at time 0. */
  cut(layout: LinkedLayout, links: readonly Link[]): (Failure | Heal)[] {
    return this.stepsTo(layout, [...this.links, ...links.filter((link) => !this.has(link))]);
  }

  /** Returns the steps that mend these links, at time 0. */
  mend(layout: LinkedLayout, links: readonly Link[]): (Failure | Heal)[] {
    const mended = new Set(links.map(linkPath));
    return this.stepsTo(
      layout,
      this.links.filter((link) => !mended.has(linkPath(link))),
    );
  }

  /** Returns the steps after which exactly these links are cut. New failures begin before the old ones end. */
  private stepsTo(layout: LinkedLayout, links: readonly Link[]): (Failure | Heal)[] {
    const cutOff = links.length === 0 ? [] : sitesCutOffBy(layout, links);
    // A link with one end behind the partition adds nothing to it.
    const isCovered = ({ ends }: Link) => ends.some((end) => end.every((site) => cutOff.includes(site)));
    const isActive = (subject: string) => this.active.some((failure) => failure.subject === subject);
    const wanted = [
      ...(cutOff.length === 0
        ? []
        : [partitionBy(layout, links.filter(isCovered), cutOff, sitesCutOffBy(layout, links, 'likely'))]),
      ...links.flatMap((link) => (isCovered(link) && !isActive(linkPath(link)) ? [] : cutStep(layout, link))),
    ];
    const begun = wanted.filter(({ subject }) => !isActive(subject));
    const ended = this.active.filter(({ subject }) => !wanted.some((one) => one.subject === subject));
    this.links = links;
    this.active = wanted;
    return [
      ...begun,
      ...ended.map(({ subject }): Heal => ({ kind: 'heal', atMs: 0, subject, nodes: [], mends: true })),
    ];
  }
}

function cutStep(layout: LinkedLayout, link: Link): Failure {
  const { cut, domains } = cutOfLink(layout, link);
  const likely = domains.map(asLikely);
  return {
    kind: 'fail',
    atMs: 0,
    subject: linkPath(link),
    how,
    domains: likely,
    named: [],
    cut,
    links: [link],
  };
}

function partitionBy(
  layout: LinkedLayout,
  links: readonly Link[],
  sites: readonly Site[],
  likelySites: readonly Site[],
): Failure {
  const domains = sideOfSites(layout, sites);
  const likely = sideOfSites(layout, likelySites).map(asLikely);
  return {
    kind: 'fail',
    atMs: 0,
    subject: domains.map(({ path }) => path).join(','),
    how,
    domains,
    named: nodesIn(domains),
    links,
    ...(domains.some((domain) => domain.likely) && { likely: { domains: likely, named: nodesIn(likely) } }),
  };
}
