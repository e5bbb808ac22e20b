/** Opens two versions of one cluster as a proposal. `change`, `compare`, the purchase request and the Δ lens start here. */

import { withoutDrift } from '../answers/change/running/drift';
import { withUnfinishedUpgrade } from '../answers/change/running/store-versions';
import { firstSyntaxError } from '../base/findings/broken-text';
import { tr } from '../base/messages/message';
import { type Result, refused } from '../base/result';
import { writtenPath } from '../base/text/rendered-path';
import type { Cluster } from '../input/cluster/cluster';
import { filesWithNodesOf } from '../input/cluster/described-in';
import { tooManyNodes } from '../input/formats/count-limits';
import { isPrinted } from '../model/difference/tiup-filled';
import type { InputFile } from '../workspace/files';
import { open } from '../workspace/open';
import { type OpenedCluster, type Proposal, proposalBetween } from '../workspace/proposal/proposal';
import { isSameCluster } from '../workspace/proposal/same-cluster';
import type { AnswerOptions } from './answer';

const messages = {
  syntaxError: tr('{path}, line {line}: {problem} Fix the file to get an answer.'),
  differentClusters: tr(
    '{from} and {to} describe different clusters: they share no node, or differ in name, namespace or deployer. Compare two versions of one cluster.<cli> If every machine is replaced, give its name with --cluster-name.</cli>',
  ),
  differentOverlays: tr(
    'The overlays {from} and {to} give different clusters, with other names or namespaces.<cli> To plan a change, take two versions of one overlay, as in `regionwise change HEAD:{to} {to}`.</cli>',
  ),
};

export interface ChangeFiles {
  /** The files of each side, with their plans and dumps. Dumps describe today's cluster, whichever side has them. */
  readonly today: readonly InputFile[];
  readonly wanted: readonly InputFile[];
  /** True if `today` is the wanted files plus dumps. The change then makes the running cluster match the files. */
  readonly isFromDumps?: boolean;
}

/** Returns true for a file that shows what runs. */
export const isDump = ({ state, foundAs }: InputFile) => state === true || foundAs === 'output';

/** Opens both versions. Fails if they are not two comparable states of one cluster. */
export function openProposal(files: ChangeFiles, options: AnswerOptions): Result<Proposal> {
  const today = openToday(
    [...files.today, ...(files.today.some(isDump) ? [] : files.wanted.filter(isDump))],
    options,
  );
  if (!today.ok) return today;
  const wanted = openWanted(files.wanted, today.result, options);
  return wanted.ok ? proposalFor(today.result, wanted.result, files.isFromDumps) : wanted;
}

/** Opens today's cluster. A scale-out file beside its topology has not been carried out yet. */
export function openToday(files: readonly InputFile[], options: AnswerOptions): Result<OpenedCluster> {
  return withoutSyntaxErrors(open(files, options).today);
}

/** Opens a cluster that is no proposal for today's. It has its own version and its own dumps. */
export function openAlone(
  files: readonly InputFile[],
  { clusterVersion: _, ...options }: AnswerOptions,
): Result<OpenedCluster> {
  return withoutSyntaxErrors(open(files, options).proposal);
}

/** Opens the wanted cluster without dumps. A scale-out file that has no topology beside it extends today's. */
function openWanted(
  files: readonly InputFile[],
  today: OpenedCluster,
  options: AnswerOptions,
): Result<OpenedCluster> {
  // `clusterVersion` is today's version, so it must not apply to the wanted side.
  const { clusterVersion: _, ...wantedOptions } = options;
  const own = files.filter((file) => !isDump(file));
  const alone = open(own, wantedOptions).proposal;
  if (alone.ok) return withoutSyntaxErrors(alone);
  const defaultBase = today.cluster.path;
  const baseFiles = today.workspace.files.flatMap(({ path, parsed: { text } }) =>
    (path === defaultBase || path === today.plan?.path) && own.every((file) => file.path !== path)
      ? { path, text, companion: true as const }
      : [],
  );
  const joined = open([...own, ...baseFiles], { ...wantedOptions, defaultBase }).proposal;
  if (joined.ok) return joined.result.cluster.base === defaultBase ? withoutSyntaxErrors(joined) : alone;
  return joined.problem.template === tooManyNodes ? joined : alone;
}

/** Fails if a file of the cluster or a dump has a syntax error. */
function withoutSyntaxErrors(opened: Result<OpenedCluster>): Result<OpenedCluster> {
  if (!opened.ok) return opened;
  const { workspace, cluster } = opened.result;
  const paths = filesWithNodesOf(cluster);
  const error = firstSyntaxError(
    workspace.files.filter(({ path, read }) => paths.includes(path) || read.kind === 'pd-json'),
  );
  return error === undefined ? opened : refused(messages.syntaxError, error);
}

/** Returns the proposal to change `today` to `wanted`. `ChangeFiles` explains `isFromDumps`. */
export function proposalFor(
  today: OpenedCluster,
  wanted: OpenedCluster,
  isFromDumps = false,
): Result<Proposal> {
  if (isSameCluster(today.cluster, wanted.cluster))
    return { ok: true, result: versionOf(today, wanted, isFromDumps) };
  const [from, to] = [today.cluster.overlay?.folder, wanted.cluster.overlay?.folder];
  return from && to && from !== to
    ? refused(messages.differentOverlays, { from, to })
    : refused(messages.differentClusters, { from: nameOf(today.cluster), to: nameOf(wanted.cluster) });
}

/** Works like `proposalFor`, for a cluster that is known to be a version of today's. */
export function versionOf(today: OpenedCluster, wanted: OpenedCluster, isFromDumps = false): Proposal {
  const running = withVersionOf(withUnfinishedUpgrade(today.cluster), wanted.cluster);
  const cluster = isFromDumps ? withoutDrift(running) : running;
  return proposalBetween({ ...today, cluster }, wanted);
}

/**
 * Gives the output of `tiup cluster show-config`, which names no version, that of the wanted files. Its origin is then
 * `derived`, so that `change` names the assumption.
 */
function withVersionOf(today: Cluster, { version }: Cluster): Cluster {
  const lacksVersion = today.version.origin === 'default' && version.origin !== 'default';
  return lacksVersion && today.kind === 'tiup' && isPrinted(today)
    ? { ...today, version: { value: version.value, origin: 'derived' } }
    : today;
}

function nameOf({ kubernetes, path, name }: Cluster): string {
  return kubernetes === undefined
    ? path
    : `${writtenPath(path)} (${kubernetes.namespace ? `${kubernetes.namespace}/` : ''}${name})`;
}
