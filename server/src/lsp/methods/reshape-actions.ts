/** Offers the edits of a cluster that fit a line of its topology, as refactorings. */

import type { CodeActionParams } from 'vscode-languageserver';
import { type FileChange, type Place, render } from '#core/base';
import { WhatIf } from '#core/commands';
import { editsAt } from '#core/generate';
import { clusterId, isIn } from '#core/input';
import { unanswerable } from '#core/workspace';
import { toRange } from '../convert';
import { fileHasSyntaxError, type OpenDocument } from '../documents/document';
import { languageOf, type Session } from '../session';

/** LSP's `CodeActionTriggerKind.Invoked`: the user has asked for the actions, and has not only moved the cursor. */
const invoked = 1;

/** Names one edit of one cluster. */
export interface EditReference {
  readonly cluster: string;
  readonly edit: string;
}

/** Returns the edits that can be made at a line. Each is tried first, so they are offered only if the user asks. */
export async function editsAtLine(
  session: Session,
  document: OpenDocument,
  { range, context }: CodeActionParams,
): Promise<(EditReference & { readonly title: string; readonly problem: string | null })[]> {
  const { analysis, clusters, lines } = session.documents.read(document);
  const isAsked =
    context.triggerKind === undefined ? context.only !== undefined : context.triggerKind === invoked;
  if (!isAsked || analysis.files.some((file) => file.path === document.path && fileHasSyntaxError(file)))
    return [];
  const language = languageOf(session, document.uri);
  const { line } = range.start;
  const isHere = (place: Place) => {
    const { start, end } = toRange(place, lines);
    return (
      isIn(place, document.path) &&
      start.line <= line &&
      (line < end.line || (line === end.line && end.character > 0))
    );
  };
  for (const cluster of clusters) {
    if (
      cluster.fragment ||
      cluster.kind === 'tiup-scale-out' ||
      cluster.kind === 'tiup-meta' ||
      unanswerable(cluster, analysis)
    )
      continue;
    const choices = editsAt({ workspace: analysis, cluster, plan: analysis.plans.get(cluster) }, isHere);
    if (choices.length === 0) continue;
    const params = {
      path: cluster.path,
      language,
      cluster: clusterId(cluster),
      edits: choices.map(({ edit }) => edit),
    };
    const problems = (await session.jobRunner.run({ job: 'editProblems', params, document })) ?? [];
    return choices.flatMap(({ edit, title }, index) => {
      const problem = problems[index];
      return problem === undefined
        ? []
        : { cluster: params.cluster, edit, title: render(title, language), problem };
    });
  }
  return [];
}

/** Returns the changes of an edit for the present text of the files, or undefined if it no longer fits. */
export function editChanges(
  session: Session,
  document: OpenDocument,
  { cluster: id, edit }: EditReference,
): readonly FileChange[] | undefined {
  const { analysis, clusters } = session.documents.read(document);
  const cluster = clusters.find((candidate) => clusterId(candidate) === id);
  const language = languageOf(session, document.uri);
  const changes = cluster && new WhatIf(analysis, cluster, { language }).changes({ edits: [edit] });
  return changes?.ok && changes.result.length > 0 ? changes.result : undefined;
}
