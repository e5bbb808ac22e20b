/** Resolves the value of `--stop` to the nodes that stop. */

import { editDistance } from '../../base/collections/nearest-words';
import { message, tr } from '../../base/messages/message';
import { listOf } from '../../base/messages/punctuation';
import { type Result, refused } from '../../base/result';
import type { Description } from '../../model/description/describe';
import type { FailedDomain } from '../../model/description/failures/failed-domain';
import {
  builtInDomainKinds,
  listDomains,
  resolveFailure,
} from '../../model/description/failures/failure-domain';
import type { Node } from '../../model/description/nodes';
import { bucketPath, isBucket } from '../../model/results/bucket';
import { partLevel, partName } from '../../model/results/names';

const messages = {
  nothing: tr('Say what stops: a machine such as {example}, or a zone.'),
  link: tr(
    'A link cannot be stopped like a machine.<cli> To see what its loss does, run `regionwise simulate --fail {path}`.</cli>',
  ),
  bucket: tr(
    'S3 cannot be stopped like a machine.<cli> To see what its loss does, run `regionwise simulate --fail s3`.</cli>',
  ),
  unknown: tr('This cluster has no machine “{name}”. Did you mean {nearest}?'),
};

const maxSuggestions = 3;

/** Returns the domains that the comma-separated lists name, or a problem for the first part that is no set of nodes. */
export function namedParts(described: Description, lists: readonly string[]): Result<FailedDomain[]> {
  const paths = lists
    .flatMap((list) => list.split(',').map((path) => path.trim()))
    .filter((path) => path !== '');
  const names = [
    ...new Set(described.nodes.map(({ kubernetesNode, machineName }) => kubernetesNode ?? machineName)),
  ];
  if (paths.length === 0) return refused(messages.nothing, { example: names[0] ?? '10.0.1.1' });
  const domains = new Map<string, FailedDomain>();
  for (const path of paths) {
    const resolved = resolvePart(described, path, names);
    if (!resolved.ok) return resolved;
    for (const domain of resolved.result) domains.set(domain.path.toLowerCase(), domain);
  }
  return { ok: true, result: [...domains.values()] };
}

function resolvePart(
  described: Description,
  path: string,
  names: readonly string[],
): Result<readonly FailedDomain[]> {
  // A machine keeps the name that the user typed, even if a label names the same nodes.
  const resolved = resolveFailure(described, names.includes(path) ? `machine=${path}` : path);
  if (resolved.ok) return resolved.result.some(isBucket) ? refused(messages.bucket) : resolved;
  if (/^link\s*=/i.test(path)) return refused(messages.link, { path });
  if (path.toLowerCase() === bucketPath) return refused(messages.bucket);
  const name = path.replace(/^machine\s*=\s*/i, '');
  const isKind = [...described.levels, ...builtInDomainKinds].some(
    (kind) => kind.toLowerCase() === name.toLowerCase(),
  );
  const isAmbiguous = listDomains(described).some((domain) =>
    domain.path.toLowerCase().endsWith(`=${path.toLowerCase()}`),
  );
  if (name.includes('=') || name === '' || isKind || isAmbiguous) return resolved;
  const nearest = names
    .map((one) => ({ one, distance: editDistance(one.toLowerCase(), name.toLowerCase()) }))
    .sort((a, b) => a.distance - b.distance)
    .slice(0, maxSuggestions)
    .map(({ one }) => one);
  return { ok: false, problem: message(messages.unknown, { name, nearest: listOf(nearest, 'or') }) };
}

/** Returns the nodes that are named only as processes or as Pods, so that their machines keep running. */
export function singledNodes(domains: readonly FailedDomain[]): Set<Node> {
  const isProcess = ({ path, nodes }: FailedDomain) => {
    const level = partLevel(path)?.toLowerCase();
    return level === 'machine'
      ? nodes.some(({ kubernetesNode, machineName }) => kubernetesNode && machineName === partName(path))
      : builtInDomainKinds.some((kind) => kind === level);
  };
  const withMachines = new Set(domains.flatMap((domain) => (isProcess(domain) ? [] : domain.nodes)));
  return new Set(domains.flatMap(({ nodes }) => nodes.filter((node) => !withMachines.has(node))));
}
