import type { Role } from '#core/base';
import { type Cluster, clusterId } from '#core/input';
import { listDomains, nodesOf } from '#core/model';
import type { DomainsAnswer, DomainsParams, FailureChoice } from '../../protocol/requests';
import { languageOf, type Session } from '../session';
import { partOnly } from '../work/part-only';

/** Roles that a person wants to know of when they fall, in this order. */
const shownRoles: readonly (readonly [role: Role, name: string])[] = [
  ['tikv', 'TiKV'],
  ['tiflash', 'TiFlash'],
  ['pd', 'PD'],
  ['tidb', 'TiDB'],
  ['tiproxy', 'TiProxy'],
];

/** `regionwise/domains`: what can fail in a document's clusters, coarse to fine. */
export async function failureChoices(session: Session, { uri }: DomainsParams): Promise<DomainsAnswer> {
  const document = session.documents.get(uri);
  if (document === undefined) return { domains: [] };
  const { clusters } = await session.documents.settled(document);
  const problem = partOnly(clusters, languageOf(session, uri));
  return { domains: domainsOf(clusters), ...(problem !== undefined && { problem }) };
}

/** The failure domains of some clusters; with `roles`, only those in which one of these runs. */
export function domainsOf(clusters: readonly Cluster[], roles?: readonly Role[]): FailureChoice[] {
  const domains = clusters.flatMap((cluster) =>
    listDomains({
      nodes: nodesOf(cluster),
      levels: cluster.replication.locationLabels.value,
    }).map(({ path, level, nodes }) => {
      const parts = shownRoles.flatMap(([role, name]) => {
        const count = nodes.filter((node) => node.role === role).length;
        return count === 0 || roles?.includes(role) === false ? [] : [`${count} ${name}`];
      });
      const of = clusters.length > 1 ? { cluster: clusterId(cluster) } : {};
      return { path, level, detail: parts.join(' · '), ...of };
    }),
  );
  return domains.filter(({ detail }) => detail !== '');
}
