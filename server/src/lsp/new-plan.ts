import type { CodeAction, CodeActionParams } from 'vscode-languageserver';
import type { Cluster } from '#core/input/cluster/cluster';
import { isIn } from '#core/input/cluster/described-in';
import { planDraft } from '#core/service/analysis/plan-draft';
import { planPath } from '#core/service/analysis/plans';
import { unfilled } from '#core/service/analysis/unfilled';
import { commands, type NewPlanAnswer, type NewPlanParams } from '../protocol/requests';
import { toRange, touches } from './convert';
import type { OpenDocument, Reading } from './document';
import { resolveUri } from './neighbours';
import { CodeActionKind } from './protocol-values';
import { languageOf, type Session } from './session';
import { texts } from './texts';

/** `regionwise/newPlan`: the plan that belongs to a document's cluster, its text only where there is none yet. */
export async function newPlan(session: Session, { uri }: NewPlanParams): Promise<NewPlanAnswer | null> {
  const document = session.documents.get(uri);
  if (document === undefined) return null;
  const reading = await session.documents.settled(document);
  const cluster = plannable(reading);
  const target = planUri(document);
  if (cluster === undefined || target === undefined) return null;
  if (isThere(session, document)) return { uri: target };
  return { uri: target, text: planDraft(cluster, languageOf(session, uri)) };
}

/** The cluster of a document that has no plan, and may be given one. */
export function withoutPlan(session: Session, document: OpenDocument, reading: Reading): Cluster | undefined {
  const cluster = plannable(reading);
  const isAlone = cluster !== undefined && !reading.analysis.plans.has(cluster);
  return isAlone && planUri(document) !== undefined && !isThere(session, document) ? cluster : undefined;
}

/**
 * The action that creates a plan: on the line of a section, where its lens stands too, or wherever refactorings are asked
 * for. A client that knows the command also shows the new file.
 */
export async function newPlanAction(
  session: Session,
  document: OpenDocument,
  { range, context }: CodeActionParams,
): Promise<CodeAction[]> {
  const reading = session.documents.read(document);
  const cluster = withoutPlan(session, document, reading);
  if (cluster === undefined) return [];
  const isOnSection = cluster.sections.some(
    ({ key }) => isIn(key, document.path) && touches(toRange(key, reading.lines), range),
  );
  if (!isOnSection && context.only === undefined) return [];
  const title = texts.createPlan[languageOf(session, document.uri)];
  const action = { title, kind: CodeActionKind.Refactor };
  if (session.client.runsCommands)
    return [{ ...action, command: { title, command: commands.createPlan, arguments: [document.uri] } }];
  if (!session.client.createsFiles) return [];
  const plan = await newPlan(session, document);
  return plan?.text === undefined ? [] : [{ ...action, edit: createFile(plan.uri, plan.text) }];
}

/** Never over a file that is there: the client refuses the whole edit then. */
export function createFile(uri: string, newText: string) {
  const start = { line: 0, character: 0 };
  return {
    documentChanges: [
      { kind: 'create' as const, uri, options: { overwrite: false, ignoreIfExists: false } },
      { textDocument: { uri, version: null }, edits: [{ range: { start, end: start }, newText }] },
    ],
  };
}

/** A whole cluster, filled in. */
function plannable({ analysis, clusters }: Reading): Cluster | undefined {
  return clusters.find((cluster) => !cluster.fragment && unfilled(cluster, analysis) === undefined);
}

/** A document that was never saved has nothing beside it. */
function planUri({ uri, path }: OpenDocument): string | undefined {
  if (uri.startsWith('untitled:')) return undefined;
  return resolveUri(uri, planPath(path.split('/').at(-1) ?? path));
}

/** Whatever it holds. */
function isThere({ documents, companions }: Session, { path }: OpenDocument): boolean {
  const plan = planPath(path);
  return (documents.at(plan) ?? companions.at(plan))?.getText() !== undefined;
}
