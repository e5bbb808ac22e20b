/** Builds the warnings about files that could not be read completely. They are shown before an answer. */

import { firstSyntaxError } from '../base/findings/broken-text';
import type { Finding } from '../base/findings/finding';
import { syntaxFinding } from '../base/findings/syntax';
import { type Message, message, tr } from '../base/messages/message';
import { LineIndex } from '../base/text/tree/lines';
import { absolute } from '../base/text/tree/place';
import type { Cluster } from '../input/cluster/cluster';
import { filesOf, filesWithNodesOf, holdsClusters, isIn } from '../input/cluster/described-in';
import { planCodes } from '../input/formats/plan/reader';
import { overlayNotes } from './kustomize/doubts';
import { writtenLine } from './kustomize/rendered-files';
import { planPath } from './plans';
import { recordOf } from './record/record';
import { readSuppressions } from './suppress';
import type { AnalysedFile, Workspace } from './workspace';

const messages = {
  unread: tr('{path} cannot be read. {reason}'),
  oneError: tr(
    '{path} has an error on line {line}, and this answer uses only the rest.<cli> `regionwise check` shows the error.</cli>',
  ),
  oneSyntaxError: tr('{path} has an error on line {line}, and this answer uses only the rest. {problem}'),
  severalWithSyntaxError: tr(
    '{path} has errors that keep parts from being read, the first on line {line}, and this answer uses only the rest. {problem}',
  ),
  severalErrors: tr(
    '{path} has errors that keep parts from being read, the first on line {line}, and this answer uses only the rest.<cli> `regionwise check` shows the errors.</cli>',
  ),
  refused: tr('{written} is not a value of {key}. PD’s default, {counted}, is used instead.'),
};

/** Returns a message if a requested file looks like a topology but is too large, too deeply nested or not text. */
export function unreadTopologyProblem({ files }: Workspace): Message | undefined {
  for (const { path, parsed, read, companion } of files) {
    const [problem] = parsed.problems;
    // `companion` marks a file that the user did not request.
    if (companion || read.kind === 'none' || read.clusters.length > 0 || problem === undefined) continue;
    if (!holdsClusters(read.kind)) continue;
    return message(messages.unread, { path, reason: syntaxFinding(problem).message });
  }
  return undefined;
}

/**
 * Returns messages about what an answer omits: patches of the cluster's manifest, unusable plans and dumps, parts of
 * files with errors, the other meaning of an ambiguous figure, and settings that PD rejects.
 */
export function unreadParts(cluster: Cluster, workspace: Workspace): Message[] {
  const { files } = workspace;
  const paths = new Set([
    ...filesWithNodesOf(cluster),
    ...(cluster.placement?.ruleFiles ?? []).map(({ path }) => path),
    ...[...filesOf(cluster), cluster.base ?? []].flat().map(planPath),
    workspace.plans.get(cluster)?.path,
  ]);
  const entries = recordOf(cluster, workspace).filter(({ isQuiet }) => !isQuiet);
  return [
    ...overlayNotes(cluster, workspace),
    ...entries.flatMap(({ reason }) => reason ?? []),
    ...files
      .filter((file) => paths.has(file.path) || file.dump?.contents !== undefined)
      .filter((file) => !entries.some(({ path, reason }) => reason && path === file.path))
      .flatMap((file) => errorMessagesOf(file, workspace)),
    ...files
      .filter(({ path }) => paths.has(path))
      .flatMap(({ read }) =>
        read.findings.flatMap((finding) => (finding.code === planCodes.ambiguous ? finding.message : [])),
      ),
    ...cluster.replication.refused.map((setting) => message(messages.refused, { ...setting })),
  ];
}

/** Returns one message that sums up a file's errors, or none. */
function errorMessagesOf(file: AnalysedFile, { files, findings }: Workspace): Message[] {
  const { path, parsed, read } = file;
  const lines = () => new LineIndex(parsed.text, parsed.whole);
  // Ignore the error about missing volumes if a comment silences it. Older versions of `import` wrote such manifests,
  // and they can be read completely.
  const isExcused = (finding: Finding) =>
    finding.code === 'operator/storage-request' && readSuppressions(parsed, lines())(finding);
  const errors = [
    ...parsed.problems.map(syntaxFinding),
    ...read.findings.filter((finding) => !isExcused(finding)),
    ...findings.filter(({ at }) => isIn(at, path)),
  ].filter(({ severity }) => severity === 'error');
  const [first] = errors.map(({ at }) => at).sort((a, b) => absolute(a).from - absolute(b).from);
  if (first === undefined) return [];
  // Show the syntax error, because the other errors may only follow from it.
  const syntaxError = firstSyntaxError([file]);
  const count = errors.length;
  if (syntaxError !== undefined)
    return [
      message(count === 1 ? messages.oneSyntaxError : messages.severalWithSyntaxError, {
        ...syntaxError,
      }),
    ];
  const args = writtenLine(first, files);
  return [message(count === 1 ? messages.oneError : messages.severalErrors, args)];
}
