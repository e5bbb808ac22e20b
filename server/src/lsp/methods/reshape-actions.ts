/** Offers the edits of a cluster that fit a line of its topology, as refactorings. */

import type { CodeActionParams, Command } from 'vscode-languageserver';
import { formatIn, type Place, render, tr } from '#core/base';
import { editsAt } from '#core/generate';
import { clusterId, isIn } from '#core/input';
import { unanswerable } from '#core/workspace';
import { askEditCommand, type EditQuestion } from '../../protocol/report-action';
import { withEditsInWords } from '../../report/compare/edit-words';
import { toRange } from '../convert';
import type { OpenDocument } from '../documents/document';
import { fileHasSyntaxError } from '../documents/syntax-error';
import { languageOf, type Session } from '../session';

/** LSP's `CodeActionTriggerKind.Invoked`: the user has asked for the actions, and has not only moved the cursor. */
const invoked = 1;

/** Names one edit of one cluster. */
export interface EditReference {
  readonly cluster: string;
  readonly edit: string;
}

interface OfferedEdit extends EditReference {
  readonly title: string;
  readonly problem: string | null;
  /** The command that asks for the edit's values, if it needs any. */
  readonly command?: Command;
}

const cannotAsk = tr('This editor cannot ask for values. Give yours to `regionwise compare`, as in {flags}.');

/** Returns the edits that can be made at a line. Each is tried first, so they are offered only if the user asks. */
export async function editsAtLine(
  session: Session,
  document: OpenDocument,
  { range, context }: CodeActionParams,
): Promise<OfferedEdit[]> {
  const { analysis, clusters, lines } = session.documents.read(document);
  // `triggerKind` is optional, and a client that never sends it must get the edits too.
  const isAsked = (context.triggerKind ?? invoked) === invoked;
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
      edits: choices.flatMap(({ edit, asks }) => (asks ? [] : edit)),
    };
    const problems = (await session.jobRunner.run({ job: 'editProblems', params, document })) ?? [];
    return choices.flatMap(({ edit, asks, ...choice }): OfferedEdit[] => {
      const title = render(choice.title, language);
      const offered = { cluster: params.cluster, edit, title };
      const problem = problems[params.edits.indexOf(edit)];
      if (asks === undefined)
        return problem === undefined
          ? []
          : [{ ...offered, problem: problem && withEditsInWords(problem, language) }];
      const flags = edit
        .split('\n')
        .map((one) => `--edit '${one}'`)
        .join(' ');
      if (!session.client.asksEdits)
        return [{ ...offered, problem: formatIn(language)(cannotAsk, { flags }) }];
      const question: EditQuestion = {
        ...asks,
        uri: document.uri,
        cluster: params.cluster,
        title,
        prompt: render(asks.prompt, language),
        pairs: asks.pairs.map((pair) => ({ ...pair, prompt: render(pair.prompt, language) })),
      };
      return [
        { ...offered, problem: null, command: { title, command: askEditCommand, arguments: [question] } },
      ];
    });
  }
  return [];
}
