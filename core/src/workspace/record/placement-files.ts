/** Accounts for the files with placement rules, policies and system variables. */

import { groupBy } from '../../base/collections/maps';
import { remembered } from '../../base/collections/remembered';
import { firstSyntaxError, isText, syntaxRefusal } from '../../base/findings/broken-text';
import type { Finding } from '../../base/findings/finding';
import { message, tr } from '../../base/messages/message';
import { LineIndex } from '../../base/text/tree/lines';
import { absolute } from '../../base/text/tree/place';
import type { Cluster } from '../../input/cluster/cluster';
import { readOnlyCode } from '../../input/formats/sql/variable-findings';
import { nameOf } from '../paths';
import { byFileName, clustersFor, possibleOwners } from '../placement';
import { areRivals, changesDump, namedRivalOf } from '../rival-rules';
import type { AnalysedFile, Workspace } from '../workspace';
import { disagreement, type FileEntry, notUnderstood } from './entry';
import { variableDisputes } from './variable-disputes';

const messages = {
  leftOut: tr(
    '{path} may belong to this cluster or to another, so this answer leaves it out. Name it with only this cluster’s files, or begin it with the comment `regionwise: base=FILE`.',
  ),
  leftOutHeadline: {
    ...tr('Cannot tell: the placement in {path} is left out'),
    short: tr('Placement is left out'),
  },
  leftOutClause: tr('the placement in {path} is left out'),
  outranked: tr('{path} is not used, because {other} sets the same placement rules differently.'),
  changesDump: tr('This answer is for the placement rules of {other}. PD holds others, as {path} shows.'),
  rivals: tr(
    '{one} and {other} set the same placement rules differently, and this answer uses {other}. Name only the file that PD has loaded.',
  ),
  skipped: tr(
    'This answer does not count the SET GLOBAL on line {line} of {path}.<cli> `regionwise check --all` says why.</cli>',
  ),
  error: tr(
    '{path} has an error on line {line}, and this answer uses only the rest.<cli> `regionwise check` shows the error.</cli>',
  ),
};

/** Returns each file of rules or policies, with the clusters that it applies to or may apply to. */
const placementFilesIn = remembered((workspace: Workspace) =>
  workspace.files.flatMap((file) => {
    if ((file.read.rules ?? file.read.sql) === undefined) return [];
    const owners = clustersFor(file, workspace);
    return { file, owners, possible: owners.length > 0 || file.dump ? [] : possibleOwners(file, workspace) };
  }),
);

/** Returns the entries of the files that are not simply used. `base` is the cluster whose placement a proposal keeps. */
export function placementEntries(
  cluster: Cluster,
  base: Cluster | undefined,
  workspace: Workspace,
): FileEntry[] {
  const all = placementFilesIn(workspace);
  const isOwn = (one: Cluster) =>
    [cluster, base].some((own) => own?.path === one.path && own.name === one.name);
  const own = all.flatMap(({ file, owners }) => (owners.some(isOwn) ? file : []));
  // Saved rules include those of all policies.
  const hasDump = own.some(({ dump }) => dump);
  const leftOut = all.flatMap(({ file, possible }) =>
    possible.some(isOwn) ? leftOutEntry(file, hasDump) : [],
  );
  const ownerOf = (one: AnalysedFile) => all.find((each) => each.file === one)?.owners[0];
  const used = own.filter((file) => namedRivalOf(file, own) === undefined);
  const entries = own.flatMap((file): FileEntry[] => {
    const { path } = file;
    const named = namedRivalOf(file, own);
    if (named !== undefined)
      return [{ path, use: 'outranked', reason: message(messages.outranked, { path, other: named.path }) }];
    const change = own.find((other) => changesDump(other, file));
    if (change !== undefined)
      return [
        { path, use: 'outranked', reason: message(messages.changesDump, { path, other: change.path }) },
      ];
    if (file.dump || (hasDump && !own.some((dump) => changesDump(file, dump)))) return [];
    // The rules of a proposal replace those of its base.
    const rival = used.findLast(
      (other, at) => at > used.indexOf(file) && ownerOf(other) === ownerOf(file) && areRivals(file, other),
    );
    if (rival === undefined) return errorEntry(file);
    const reason = message(messages.rivals, { one: path, other: rival.path });
    return [
      { path, use: 'left-out', reason, doubt: { ...disagreement(path, rival.path), mayHideSurvival: true } },
    ];
  });
  // The variables of a proposal differ from today's on purpose.
  const disputes = [...groupBy(own, ownerOf).values()]
    .flatMap((files) =>
      variableDisputes(files.toSorted(byFileName).flatMap(({ read }) => read.sql?.assignments ?? [])),
    )
    .map(({ overruled: { path }, reason }) => ({ path, use: 'used', reason }) as const);
  return [...leftOut, ...entries, ...disputes, ...own.flatMap(skippedVariables)];
}

function leftOutEntry({ path, read }: AnalysedFile, hasDump: boolean): FileEntry {
  const entry = { path, use: 'left-out', reason: message(messages.leftOut, { path }) } as const;
  // TiFlash replicas and system variables change no quorum.
  if (hasDump || read.sql?.hasPolicies === false) return entry;
  const headlines = [
    message(messages.leftOutHeadline, { path }),
    message(messages.leftOutHeadline, { path: nameOf(path) }),
  ] as const;
  return { ...entry, doubt: { headlines, clause: message(messages.leftOutClause, { path }) } };
}

/** A statement or a rule with an error is skipped, although the cluster may have its corrected form. */
function errorEntry(file: AnalysedFile): FileEntry[] {
  const { path, read } = file;
  const error = read.findings.find(({ severity }) => severity === 'error');
  const notText = isText(file.parsed) ? undefined : syntaxRefusal([file]);
  if (notText) return [notUnderstood(path, notText)];
  const line = firstSyntaxError([file])?.line ?? (error && lineOf(error, file));
  return line === undefined ? [] : [notUnderstood(path, message(messages.error, { path, line }))];
}

/** Names the first assignment that was not read. No mark rests on it, so it raises no doubt. */
function skippedVariables(file: AnalysedFile): FileEntry[] {
  const { path, read } = file;
  const skipped = read.findings.find(({ code }) => code.startsWith('variables/') && code !== readOnlyCode);
  if (skipped === undefined) return [];
  return [{ path, use: 'used', reason: message(messages.skipped, { path, line: lineOf(skipped, file) }) }];
}

function lineOf({ at }: Finding, { parsed }: AnalysedFile): number {
  return new LineIndex(parsed.text).position(absolute(at).from).line + 1;
}
