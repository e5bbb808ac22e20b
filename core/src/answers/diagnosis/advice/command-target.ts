/** Derives the names and addresses that commands need from a cluster's description. */

import { absentNodes } from '../../../model/description/absent-nodes';
import type { Description } from '../../../model/description/describe';
import type { FailedDomain } from '../../../model/description/failures/failed-domain';
import { manifestsOf } from '../../../model/difference/manifests';
import { usualPdPort } from '../../actions/pd-ctl';
import type { ClusterTrouble } from './trouble';

/**
 * The facts that commands need about a cluster: its names, a PD member and a TiDB server that are up, and the PD
 * members that are down.
 */
export type CommandTarget = Pick<
  ClusterTrouble,
  | 'platform'
  | 'operator'
  | 'cluster'
  | 'namespace'
  | 'instanceLabel'
  | 'owner'
  | 'podNamespaces'
  | 'version'
  | 'hasTls'
  | 'sshLogin'
  | 'pdAddress'
  | 'pdPort'
  | 'tidbAddress'
  | 'pdFailed'
>;

/** Matches the cluster's name in the path of TiUP's `meta.yaml`. The topology itself does not contain the name. */
const tiupName = /(?:^|\/)clusters\/([^/]+)\/meta\.yaml$/;

/** Returns the `CommandTarget` of the cluster after `domains` have failed. */
export function commandTargetOf(described: Description, domains: readonly FailedDomain[]): CommandTarget {
  const { nodes, kind, path, namespace, deployedAs } = described;
  const downNodes = new Set([...domains.flatMap((domain) => domain.nodes), ...absentNodes(described).silent]);
  // These nodes have no known location, so they may be in a failed domain.
  const possiblyDownNodes = new Set(domains.flatMap((domain) => domain.possibleNodes));
  const members = nodes.filter(({ role }) => role === 'pd');

  const livePd = members.find((member) => !downNodes.has(member) && !possiblyDownNodes.has(member));
  const liveTidb = nodes.find(
    (node) => node.role === 'tidb' && !downNodes.has(node) && !possiblyDownNodes.has(node),
  );
  const podNamespaces = new Map(nodes.flatMap((node) => (node.namespace ? [[node.id, node.namespace]] : [])));
  const isOperatorV2 = kind === 'operator-v2';
  const written = described.source.cluster;
  const { instanceLabel, owner } = manifestsOf(written).find(({ name }) => name === deployedAs) ?? {};
  const pdPort = isOperatorV2 && written.instances.find(({ role }) => role === 'pd')?.port?.value;
  return {
    platform: described.isKubernetes ? 'kubernetes' : 'tiup',
    ...(isOperatorV2 ? { operator: 'v2' } : {}),
    // `deployedAs` is the cluster's name in TiUP or Kubernetes, or empty if unknown.
    cluster: described.isKubernetes || deployedAs !== '' ? deployedAs : (tiupName.exec(path)?.[1] ?? ''),
    ...(namespace === undefined ? {} : { namespace }),
    ...(instanceLabel && { instanceLabel }),
    ...(owner && { owner }),
    ...(pdPort && pdPort !== usualPdPort && { pdPort }),
    ...(podNamespaces.size === 0 ? {} : { podNamespaces }),
    hasTls: described.hasTls,
    sshLogin: described.demand.subject.cluster.sshLogin,
    version: described.isVersionAssumed ? '' : described.version,
    // TiDB Operator v2 generates a suffix for each Pod's name, so PD's address cannot be derived from the files.
    ...(livePd === undefined || isOperatorV2 ? {} : { pdAddress: livePd.id }),
    // On Kubernetes, clients connect through a Service, so a Pod's name is not a usable address.
    ...(liveTidb === undefined || described.isKubernetes ? {} : { tidbAddress: liveTidb.id }),
    pdFailed: members.filter((member) => downNodes.has(member)).map(({ id }) => id),
  };
}
