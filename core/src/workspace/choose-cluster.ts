import { emptyRefusal, syntaxRefusal } from '../base/findings/broken-text';
import { tr } from '../base/messages/message';
import type { Result } from '../base/result';
import { refused } from '../base/result';
import type { Cluster } from '../input/cluster/cluster';
import { insteadOf } from '../input/import/instead';
import { withoutLaterStates } from './joining';
import { unanswerable } from './unanswerable';
import { unread } from './unread';
import type { Workspace } from './workspace';

const messages = {
  none: tr('None of the files describes a TiDB cluster.'),
  fragment: tr(
    '{path} describes only a part of a cluster ({missing} is missing). Add the file of the whole cluster.',
  ),
  several: tr('The files describe several clusters. Choose one with --cluster NAME (or its path): {names}.'),
  unknown: tr('There is no cluster “{name}”. Available: {names}.'),
} as const;

/** The most cluster names that a message lists. */
const namesMax = 20;

/** Returns the requested clusters that are complete. Omits clusters that were read only as the base of another. */
export function wholeClusters(workspace: Workspace): readonly Cluster[] {
  return askedFor(workspace).filter(({ fragment }) => !fragment);
}

/** Returns the cluster that a command is about, chosen by name or path. If several match, the problem lists them. */
export function chooseCluster(workspace: Workspace, name: string | undefined): Result<Cluster> {
  const clusters = wholeClusters(workspace);
  const [part] = askedFor(workspace);
  if (clusters.length === 0 && part !== undefined) {
    const args = { path: part.path, missing: part.missing.join(', ') };
    const own = workspace.files.filter(({ path }) => path === part.path);
    const problem = unanswerable(part, workspace) ?? syntaxRefusal(own);
    return problem === undefined ? refused(messages.fragment, args) : { ok: false, problem };
  }
  if (clusters.length === 0) {
    const [instead] = workspace.files.flatMap(({ path, parsed }) => insteadOf(path, parsed.text) ?? []);
    const given = workspace.files.filter(({ companion }) => !companion);
    const problem = unread(workspace) ?? instead ?? syntaxRefusal(given) ?? emptyRefusal(given);
    return problem === undefined ? refused(messages.none) : { ok: false, problem };
  }
  const fitting = withoutLaterStates(
    clusters.filter((cluster) => name === undefined || cluster.name === name || cluster.path === name),
    workspace,
  );
  const [first, second] = fitting;
  if (first === undefined) return refused(messages.unknown, { name: name ?? '', names: listed(clusters) });
  if (second !== undefined) return refused(messages.several, { names: listed(fitting) });
  const problem = unanswerable(first, workspace);
  return problem === undefined ? { ok: true, result: first } : { ok: false, problem };
}

/** Returns the clusters of the given files or, if those are only a plan, rules or a part, the clusters found beside them. */
function askedFor({ files, clusters }: Workspace): readonly Cluster[] {
  const companions = new Set(files.filter(({ companion }) => companion).map(({ path }) => path));
  const given = clusters.filter(({ path }) => !companions.has(path));
  return given.length > 0 ? given : clusters;
}

/** Lists the clusters' names, with the path if a name is ambiguous. */
function listed(clusters: readonly Cluster[]): string {
  const names = clusters.map(({ name, path }) => {
    const twin = clusters.filter((other) => other.name === name).length > 1;
    return twin ? `${name} (${path})` : name;
  });
  const shown = [...new Set(names)];
  const hidden = shown.length - namesMax;
  return shown.slice(0, namesMax).join(', ') + (hidden > 0 ? `, … (+${hidden})` : '');
}
