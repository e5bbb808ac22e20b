/** Offers the remedies for a shortage of capacity as quick fixes, on the lines that show the shortage. */

import type { Range } from 'vscode-languageserver';
import { type FileChange, punctuation } from '#core/base';
import type { Wanted } from '#core/generate';
import { clusterId, currencyOf } from '#core/input';
import type { RemedyKind } from '#core/model';
import { arePriced, remedyCost } from '#core/present';
import { sectionKeysIn, toRange, touches } from '../convert';
import { isSameInput, type OpenDocument } from '../documents/document';
import { askOnce } from '../idle-answer';
import { loadSizeRows } from '../lenses/sizing';
import { languageOf, type Session } from '../session';

/** Matches the codes of the findings that a remedy ends. */
const shortageCodes = /^(?:plan\/too-few-nodes|resources\/(?:no-room-after-loss|low-space(?:-ahead)?))$/;

/** Names one remedy of one cluster. */
export interface RemedyReference {
  readonly cluster: string;
  readonly kind: RemedyKind;
}

/**
 * Returns the remedies to offer at a range, each titled with what it writes and what that costs. The range must touch a
 * finding on capacity, or the key of a section whose lenses show a problem.
 */
export async function remediesAt(
  session: Session,
  document: OpenDocument,
  range: Range,
): Promise<(RemedyReference & { readonly title: string })[]> {
  const { findings, lines, analysis, clusters } = session.documents.read(document);
  const language = languageOf(session, document.uri);
  const isAtFinding = findings.some(
    ({ code, at }) => shortageCodes.test(code) && touches(toRange(at, lines), range),
  );
  const isAtSection = clusters.some((one) =>
    sectionKeysIn(document.path, one, analysis).some((key) => touches(key, range)),
  );
  const rows = isAtSection ? await loadSizeRows(session, document) : [];
  const row = rows.find(({ key, note }) => note && touches(key, range));
  const cluster = isAtFinding && clusters.length === 1 ? clusters[0] : row && analysis.clusters[row.cluster];
  if (cluster === undefined) return [];
  const params = { path: cluster.path, cluster: clusterId(cluster) };
  const remedies = (await askOnce(session, document, 'remedies', params)) ?? [];
  const { comma, remark } = punctuation(language);
  return remedies.map((remedy) => {
    const cost = arePriced(remedies) && remedyCost(remedy, currencyOf(analysis.plans.get(cluster)), language);
    const facts = [cost, remedy.until].filter(Boolean).join(comma);
    return { cluster: params.cluster, kind: remedy.kind, title: remedy.title + (facts && remark(facts)) };
  });
}

/** Returns the changes of a remedy or of an edit of the cluster's shape, or undefined if it no longer applies. */
export async function proposedChanges(
  session: Session,
  document: OpenDocument,
  id: string,
  wanted: Wanted,
): Promise<readonly FileChange[] | undefined> {
  const reading = session.documents.read(document);
  const cluster = reading.clusters.find((candidate) => clusterId(candidate) === id);
  if (cluster === undefined) return undefined;
  const params = { path: cluster.path, language: languageOf(session, document.uri), cluster: id, wanted };
  const answer = await session.jobRunner.run({
    job: 'proposalChanges',
    params,
    document,
    purpose: JSON.stringify(wanted),
  });
  const isCurrent = session.documents.has(document) && isSameInput(session.documents.read(document), reading);
  return isCurrent && answer && 'changes' in answer && answer.changes.length > 0 ? answer.changes : undefined;
}
