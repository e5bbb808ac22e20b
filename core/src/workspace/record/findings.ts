/** Turns the doubts of the record into findings, for `check` and the editor. */

import { isEmptyYaml, isText } from '../../base/findings/broken-text';
import type { Finding } from '../../base/findings/finding';
import { type Message, message, tr } from '../../base/messages/message';
import { paragraph } from '../../base/messages/punctuation';
import { savedPath } from '../../base/text/rendered-path';
import type { ParsedFile, Place } from '../../base/text/tree/node';
import { isSql } from '../../base/text/yaml/directives';
import type { Cluster } from '../../input/cluster/cluster';
import { isIn } from '../../input/cluster/described-in';
import { isPlanName } from '../neighbours';
import { nameOf, sameFolder } from '../paths';
import { planPath } from '../plans';
import type { AnalysedFile, Workspace } from '../workspace';
import { recordOf, unreadFiles } from './record';
import { hiddenTopology, strayCode } from './strays';

const misnamed = tr(
  'This file is named like the plan file of {topology}, but has none of the keys of a plan file, so it is not used. A plan file begins with `workload:`, `hardware:` or `objectives:`.',
);

const lost = {
  empty: tr(
    '{name} is empty, so no cluster can be deployed from it. The command that wrote it may have failed. Restore the file.',
  ),
  other: tr(
    '{name} should describe a cluster, but is neither a TiUP topology nor a manifest of TiDB Operator. Restore the file.',
  ),
};

/** Returns what the lists of kubectl leave open, as far as no finding says it. */
export function listWarnings(cluster: Cluster, workspace: Workspace): Message[] {
  if (cluster.kubernetes?.sources === undefined) return [];
  return recordOf(cluster, workspace).flatMap(({ path, use, reason, doubt, isQuiet }) =>
    use === 'used' && !isSql(path) && !doubt?.finding && !isQuiet ? (reason ?? []) : [],
  );
}

/** Returns the findings for unread files. */
export function unreadFindings(workspace: Workspace): Finding[] {
  const ofClusters = workspace.clusters
    .filter(({ path }) => !workspace.layering?.parts.has(path))
    .flatMap((cluster) =>
      unreadFiles(cluster, workspace).flatMap(({ path, reason, doubt }) => {
        const file = workspace.files.find((one) => one.path === path);
        if (file === undefined || doubt.finding === undefined) return [];
        const { parsed, read, companion, unreadable, kubectl } = file;
        const finding = { ...doubt.finding, related: [], fixes: [] };
        // A file cannot show a finding if the user did not request it (`companion`), or if it was not loaded or not
        // recognised. Report it at the first section of its topology instead.
        const at = cluster.sections.find(({ key }) => isIn(key, cluster.path))?.key ?? cluster.place;
        if (doubt.advice) return { ...finding, message: paragraph([reason, doubt.advice]), at };
        if (companion || unreadable || kubectl || (read.kind === 'none' && !isPlanName(path))) {
          return { ...finding, message: reason, at };
        }
        // Errors in dumps and in YAML syntax are already reported. The remaining case is a file with a plan's name but
        // other content. Report it on its first line.
        const { problems } = parsed;
        if (!isPlanName(path) || (read.kind !== 'none' && problems.length > 0)) return [];
        if (!isText(parsed)) return { ...finding, message: reason, at: firstLineOf(parsed) };
        return {
          ...finding,
          message: message(misnamed, { topology: nameOf(savedPath(cluster.path)) }),
          at: firstLineOf(parsed),
        };
      }),
    );
  return [...ofClusters, ...workspace.files.flatMap((file) => topologyFindings(file, workspace))];
}

/** Reports a file that should give a cluster, and does not. */
function topologyFindings(file: AnalysedFile, workspace: Workspace): Finding[] {
  const cause = lostTopology(file, workspace);
  const hidden = hiddenTopology(file, workspace);
  // A hidden file was not requested, so its finding stands in a requested file of its folder.
  const beside =
    hidden && workspace.files.find(({ path, companion }) => !companion && sameFolder(path, file.path));
  const rest = { related: [], fixes: [] };
  if (cause)
    return [
      {
        code: 'regionwise/no-cluster',
        severity: 'error',
        message: cause,
        at: firstLineOf(file.parsed),
        ...rest,
      },
    ];
  return beside
    ? [{ code: strayCode, severity: 'warning', message: hidden, at: firstLineOf(beside.parsed), ...rest }]
    : [];
}

/** Says why a file that is meant as a topology has no cluster, such as the empty file that a failed export leaves. */
export function lostTopology(
  { path, parsed, read, unreadable }: AnalysedFile,
  { files, layering }: Workspace,
): Message | undefined {
  if (layering?.parts.has(path)) return undefined;
  if (read.kind !== 'none' || unreadable || !/\.ya?ml$/i.test(path) || isPlanName(path)) return undefined;
  const hasPlan = files.some((file) => file.path === planPath(path) && file.read.kind === 'plan');
  // Other tools have a `topology.yaml` too, which is valid YAML with keys.
  const isDamaged = parsed.problems.length > 0 || !parsed.documents.some(({ root }) => root?.kind === 'map');
  if (!hasPlan && !(isDamaged && /^topology\.ya?ml$/i.test(nameOf(path)))) return undefined;
  return message(isEmptyYaml(parsed.text) ? lost.empty : lost.other, { name: path });
}

function firstLineOf({ path, text }: ParsedFile): Place {
  const to = Math.min(text.length, Math.max(1, text.search(/[\r\n]|$/)));
  return { block: { path, text, start: 0 }, from: 0, to };
}
