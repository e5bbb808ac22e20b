/** Accounts for the files with placement rules and policies. */

import { remembered } from '../../base/collections/remembered';
import { firstSyntaxError } from '../../base/findings/broken-text';
import { message, tr } from '../../base/messages/message';
import { LineIndex } from '../../base/text/tree/lines';
import { absolute } from '../../base/text/tree/place';
import type { Cluster } from '../../input/cluster/cluster';
import { nameOf } from '../paths';
import { clustersFor, possibleOwners } from '../placement';
import { areRivals, changesDump, namedRivalOf } from '../rival-rules';
import type { AnalysedFile, Workspace } from '../workspace';
import { disagreement, type FileEntry, notUnderstood } from './entry';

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
    const ownersOf = (one: AnalysedFile) => all.find((each) => each.file === one)?.owners[0];
    const rival = used.findLast(
      (other, at) => at > used.indexOf(file) && ownersOf(other) === ownersOf(file) && areRivals(file, other),
    );
    if (rival === undefined) return errorEntry(file);
    const reason = message(messages.rivals, { one: path, other: rival.path });
    return [
      { path, use: 'left-out', reason, doubt: { ...disagreement(path, rival.path), mayHideSurvival: true } },
    ];
  });
  return [...leftOut, ...entries];
}

function leftOutEntry({ path, read }: AnalysedFile, hasDump: boolean): FileEntry {
  const entry = { path, use: 'left-out', reason: message(messages.leftOut, { path }) } as const;
  // TiFlash replicas change no quorum.
  if (hasDump || read.sql?.hasPolicies === false) return entry;
  const headlines = [
    message(messages.leftOutHeadline, { path }),
    message(messages.leftOutHeadline, { path: nameOf(path) }),
  ] as const;
  return { ...entry, doubt: { headlines, clause: message(messages.leftOutClause, { path }) } };
}

/** A statement or a rule with an error is skipped, although the cluster may have its corrected form. */
function errorEntry(file: AnalysedFile): FileEntry[] {
  const { path, parsed, read } = file;
  const error = read.findings.find(({ severity }) => severity === 'error');
  const line =
    firstSyntaxError([file])?.line ??
    (error && new LineIndex(parsed.text).position(absolute(error.at).from).line + 1);
  return line === undefined ? [] : [notUnderstood(path, message(messages.error, { path, line }))];
}
