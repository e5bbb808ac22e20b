/** Derives the names and addresses that commands need from a cluster's description. */

/** The facts that commands need about a cluster: its names, and the PD member to send requests to. */
import { absentNodes } from '../../../model/description/absent-nodes';
import type { Description } from '../../../model/description/describe';
import type { FailedDomain } from '../../../model/description/failures/failed-domain';
import type { Trouble } from './trouble';

export type Subject = Pick<
  Trouble,
  | 'platform'
  | 'operator'
  | 'cluster'
  | 'namespace'
  | 'podNamespaces'
  | 'version'
  | 'hasTls'
  | 'pdAddress'
  | 'tidbAddress'
  | 'pdFailed'
>;

/** Matches the cluster's name in the path of TiUP's `meta.yaml`. The topology itself does not contain the name. */
const tiupName = /(?:^|\/)clusters\/([^/]+)\/meta\.yaml$/;

export function subjectOf(cluster: Description, domains: readonly FailedDomain[]): Subject {
  const { nodes, kind, path, namespace, deployedAs } = cluster;
  const gone = new Set([...domains.flatMap((domain) => domain.nodes), ...absentNodes(cluster).silent]);
  const perhaps = new Set(domains.flatMap((domain) => domain.perhaps));
  const members = nodes.filter(({ role }) => role === 'pd');

  const up = members.find((member) => !gone.has(member) && !perhaps.has(member));
  const tidb = nodes.find((node) => node.role === 'tidb' && !gone.has(node) && !perhaps.has(node));
  const podNamespaces = new Map(nodes.flatMap((node) => (node.namespace ? [[node.id, node.namespace]] : [])));
  const isSecond = kind === 'operator-v2';
  return {
    platform: cluster.isKubernetes ? 'kubernetes' : 'tiup',
    ...(isSecond ? { operator: 'v2' } : {}),
    cluster: cluster.isKubernetes || deployedAs !== '' ? deployedAs : (tiupName.exec(path)?.[1] ?? ''),
    ...(namespace === undefined ? {} : { namespace }),
    ...(podNamespaces.size === 0 ? {} : { podNamespaces }),
    hasTls: cluster.hasTls,
    version: cluster.isVersionAssumed ? '' : cluster.version,
    // TiDB Operator v2 generates the suffix of a Pod's name, so the files do not have the names.
    ...(up === undefined || isSecond ? {} : { pdAddress: up.id }),
    // On Kubernetes, clients connect through a Service, so a Pod's name is not a usable address.
    ...(tidb === undefined || cluster.isKubernetes ? {} : { tidbAddress: tidb.id }),
    pdFailed: members.filter((member) => gone.has(member)).map(({ id }) => id),
  };
}
