/**
 * Counts the exchanges that go from one site to another. They are the routes of the hops, and what nobody waits for:
 * the replication to every replica, and the servers' reports to PD.
 */

import { cached } from '../../base/collections/maps';
import { remembered } from '../../base/collections/remembered';
import type { Network } from './network';
import { routesOf } from './routes';
import type { Site } from './sites';

/**
 * What an exchange is, and what it is counted for:
 * - `timestamp`, `leader`, `point` and `scan`: the request of TiDB in one hop with that leg.
 * - `point-index` and `scan-index`: a follower's question to its leader in one such hop.
 * - `copy`: the messages of a leader to its followers and learners, for one entry of its Raft log.
 * - `report`: a server's report to PD's leader, for one report of any server.
 */
export type FlowKind = (typeof flowKinds)[number];

const flowKinds = [
  'timestamp',
  'leader',
  'point',
  'scan',
  'point-index',
  'scan-index',
  'copy',
  'report',
] as const;

/** The exchanges that start at one site, and are answered at another. */
export interface Flow {
  readonly from: Site;
  readonly to: Site;
  /** The mean number of exchanges of each kind. */
  readonly counts: ReadonlyMap<FlowKind, number>;
}

/** Returns the flows between different sites, for the application's requests. */
export const flowsOf = remembered((network: Network): readonly Flow[] => {
  const { sites, application, pdLeader, regions, facts } = network;
  const [somePd] = pdLeader.places;
  if (sites.all.length < 2 || somePd === undefined) return [];
  const flows = new Map<Site, Map<Site, Map<FlowKind, number>>>();
  const add = (kind: FlowKind, from: Site, to: Site, count: number) => {
    if (from === to) return;
    const counts = cached(
      cached(flows, from, () => new Map<Site, Map<FlowKind, number>>()),
      to,
      () => new Map<FlowKind, number>(),
    );
    counts.set(kind, (counts.get(kind) ?? 0) + count);
  };
  for (const region of regions) {
    for (const { site } of region.followers) add('copy', region.leader, site, region.share);
    for (const origin of application.places)
      for (const leg of ['leader', 'point', 'scan'] as const) {
        const routes = routesOf(network, leg, { origin: origin.site, pdLeader: somePd.site, region });
        const count = (origin.share * region.share) / routes.length;
        for (const { from, to, peer } of routes.flat())
          add(peer === 'read-index' && leg !== 'leader' ? `${leg}-index` : leg, from, to, count);
      }
  }
  const servers = facts.nodes.filter(({ role, isDown }) => !isDown && reportingRoles.has(role)).map(sites.of);
  for (const pd of pdLeader.places) {
    for (const { site, share } of application.places) add('timestamp', site, pd.site, share * pd.share);
    for (const own of servers)
      for (const site of own) add('report', site, pd.site, pd.share / own.length / servers.length);
  }
  return [...flows].flatMap(([from, byEnd]) => [...byEnd].map(([to, counts]) => ({ from, to, counts })));
});

/** Returns flows that no loss can exceed: every exchange crosses every link, in both directions. */
export function heaviestFlowsOf({ links, regions }: Network): Flow[] {
  const copies = Math.max(0, ...regions.map(({ followers }) => followers.length));
  const counts = new Map(flowKinds.map((kind) => [kind, kind === 'copy' ? copies : 1]));
  return links.all().flatMap(({ ends: [[one], [other]] }) =>
    one && other
      ? [
          { from: one, to: other, counts },
          { from: other, to: one, counts },
        ]
      : [],
  );
}

const reportingRoles: ReadonlySet<string> = new Set(['pd', 'tidb', 'tikv', 'tiflash']);
