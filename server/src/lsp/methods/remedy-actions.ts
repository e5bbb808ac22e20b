/** Offers the remedies for a shortage of capacity as quick fixes, on the lines that show the shortage. */

import type { Range } from 'vscode-languageserver';
import { type FileChange, punctuation } from '#core/base';
import { WhatIf } from '#core/commands';
import { clusterId, currencyOf } from '#core/input';
import type { RemedyKind } from '#core/model';
import { arePriced, remedyCost } from '#core/present';
import { toRange, touches } from '../convert';
import type { OpenDocument } from '../documents/document';
import { askOnce } from '../idle-answer';
import { sectionFigures } from '../lenses/sizing';
import { languageOf, type Session } from '../session';

/** Matches the codes of the findings that a remedy ends. */
const shortageCodes = /^(?:plan\/too-few-nodes|resources\/(?:no-room-after-loss|low-space(?:-ahead)?))$/;

/** Names one remedy of one cluster. */
export interface RemedyReference {
  readonly cluster: string;
  readonly kind: RemedyKind;
}

/**
 * Returns the remedies to offer at a range, each with a title that has its cost and its date. The range must touch a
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
  const cluster = clusters.find((candidate) => {
    const section = candidate.sections.find(
      ({ key }) => key.block.path === document.path && touches(toRange(key, lines), range),
    );
    const hasNote =
      section &&
      sectionFigures(analysis, candidate, document, language).some(
        (row) => row.section === section && row.note,
      );
    return hasNote || (isAtFinding && clusters.length === 1);
  });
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

/** Returns the changes of a remedy for the present text of the files, or undefined if it no longer applies. */
export function remedyChanges(
  session: Session,
  document: OpenDocument,
  { cluster: id, kind }: RemedyReference,
): readonly FileChange[] | undefined {
  const { analysis, clusters } = session.documents.read(document);
  const cluster = clusters.find((candidate) => clusterId(candidate) === id);
  const changes = cluster && new WhatIf(analysis, cluster, { language: 'en' }).changes({ remedy: kind });
  return changes?.ok && changes.result.length > 0 ? changes.result : undefined;
}
