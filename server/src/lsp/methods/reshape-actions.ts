/** Offers the edits of a cluster that fit a line of its topology, as refactorings. */

import type { CodeAction, CodeActionParams, Command, Diagnostic } from 'vscode-languageserver';
import { type Finding, formatIn, type Place, render, tr } from '#core/base';
import type { Analysis } from '#core/check';
import { editsAt, type LineChoice, placeQuestion } from '#core/generate';
import { type Cluster, clusterId, isIn } from '#core/input';
import { openIn } from '#core/workspace';
import { askEditCommand, type EditQuestion } from '../../protocol/report-action';
import { withEditsInWords } from '../../report/compare/edit-words';
import { coversLine, isInvoked, rangeIn } from '../convert';
import type { OpenDocument } from '../documents/document';
import { fileHasSyntaxError } from '../documents/syntax-error';
import { CodeActionKind } from '../protocol-values';
import { languageOf, type Session } from '../session';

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
  const { analysis, clusters } = session.documents.read(document);
  if (
    !isInvoked(context) ||
    analysis.files.some((file) => file.path === document.path && fileHasSyntaxError(file))
  )
    return [];
  const language = languageOf(session, document.uri);
  const isHere = (place: Place) => coversLine(rangeIn(document.path, place, analysis), range.start.line);
  for (const cluster of clusters) {
    if (!isEditable(cluster, analysis)) continue;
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
      return [
        { ...offered, problem: null, command: askCommand(session, document, params.cluster, title, asks) },
      ];
    });
  }
  return [];
}

/** Returns the quick fix that asks for the location which a finding lacks. It is offered only if the client can ask. */
export function placeAction(
  session: Session,
  document: OpenDocument,
  { unknownPlace, at }: Finding,
  diagnostics: Diagnostic[],
): CodeAction[] {
  if (unknownPlace === undefined || !session.client.asksEdits) return [];
  const { analysis, clusters } = session.documents.read(document);
  const cluster = clusters.find((one) => (isIn(at, one.path) || one.overlay) && isEditable(one, analysis));
  const choice =
    cluster &&
    placeQuestion({ workspace: analysis, cluster, plan: analysis.plans.get(cluster) }, unknownPlace);
  if (cluster === undefined || choice?.asks === undefined) return [];
  const title = render(choice.title, languageOf(session, document.uri));
  const command = askCommand(session, document, clusterId(cluster), title, choice.asks);
  return [{ title, kind: CodeActionKind.QuickFix, diagnostics, command }];
}

function isEditable(cluster: Cluster, analysis: Analysis): boolean {
  return (
    !cluster.fragment &&
    cluster.kind !== 'tiup-scale-out' &&
    cluster.kind !== 'tiup-meta' &&
    openIn(analysis, cluster).ok
  );
}

/** Returns the command that asks for the values of an edit, and then makes it. */
function askCommand(
  session: Session,
  { uri }: OpenDocument,
  cluster: string,
  title: string,
  asks: NonNullable<LineChoice['asks']>,
): Command {
  const language = languageOf(session, uri);
  const question: EditQuestion = {
    ...asks,
    uri,
    cluster,
    title,
    prompt: render(asks.prompt, language),
    pairs: asks.pairs.map((pair) => ({ ...pair, prompt: render(pair.prompt, language) })),
  };
  return { title, command: askEditCommand, arguments: [question] };
}
