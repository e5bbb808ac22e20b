import type { CodeAction, CodeActionParams, WorkspaceEdit } from 'vscode-languageserver';
import type { Edit } from '#core/base';
import { planDraft } from '#core/generate';
import { type Cluster, isIn, withPlanKey } from '#core/input';
import { planPath, unanswerable } from '#core/workspace';
import { commands, type NewPlanAnswer, type NewPlanParams } from '../../protocol/requests';
import { toRange, touches } from '../convert';
import type { OpenDocument, Reading } from '../documents/document';
import { resolveUri } from '../documents/neighbours';
import { messages } from '../messages';
import { toWorkspaceEdit } from '../methods/fixes';
import { CodeActionKind } from '../protocol-values';
import { languageOf, type Session } from '../session';

/** `regionwise/newPlan`: the plan that belongs to a document's cluster, its text only where there is none yet. */
export async function newPlan(session: Session, { uri, key }: NewPlanParams): Promise<NewPlanAnswer | null> {
  const document = session.documents.get(uri);
  if (document === undefined) return null;
  const reading = await session.documents.settled(document);
  const cluster = plannable(reading);
  const target = planUri(document);
  if (cluster === undefined || target === undefined) return null;
  const existing = planText(session, document);
  const text = existing ?? planDraft(cluster, languageOf(session, uri));
  const focus = typeof key === 'string' ? withPlanKey(text, key) : undefined;
  return {
    uri: target,
    ...(existing === undefined ? { text } : {}),
    ...(focus === undefined ? {} : { focus }),
  };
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
  const title = messages.createPlan[languageOf(session, document.uri)];
  const action = { title, kind: CodeActionKind.Refactor };
  if (session.client.runsCommands)
    return [{ ...action, command: { title, command: commands.createPlan, arguments: [document.uri] } }];
  if (!session.client.createsFiles) return [];
  const plan = await newPlan(session, document);
  return plan?.text === undefined ? [] : [{ ...action, edit: createFile(plan.uri, plan.text) }];
}

const keyTitles = {
  'workload.data': { en: 'Enter the amount of data in the plan…', 'zh-cn': '在规划文件中填写数据量…' },
  'workload.qps': { en: 'Enter the queries per second in the plan…', 'zh-cn': '在规划文件中填写 QPS…' },
  'hardware.tikv.disk': {
    en: 'Enter the size of TiKV’s disks in the plan…',
    'zh-cn': '在规划文件中填写 TiKV 磁盘容量…',
  },
};

/** On the line of a section: for each input that is only assumed, an action that opens the plan at its key. */
export function planKeyActions(
  session: Session,
  document: OpenDocument,
  { range }: CodeActionParams,
): CodeAction[] {
  const reading = session.documents.read(document);
  const cluster = plannable(reading);
  if (cluster === undefined || !session.client.runsCommands || planUri(document) === undefined) return [];
  if (
    !cluster.sections.some(
      ({ key }) => isIn(key, document.path) && touches(toRange(key, reading.lines), range),
    )
  )
    return [];
  const { workload, observed } = reading.analysis.plans.get(cluster) ?? {};
  const keys: (keyof typeof keyTitles)[] = [];
  if ((workload?.data ?? workload?.tables[0] ?? observed?.storeUsed) === undefined)
    keys.push('workload.data');
  if ((workload?.qps ?? observed?.qps) === undefined) keys.push('workload.qps');
  if (cluster.instances.some(({ role, resources }) => role === 'tikv' && resources.diskBytes === undefined))
    keys.push('hardware.tikv.disk');
  return keys.map((key) => {
    const title = keyTitles[key][languageOf(session, document.uri)];
    return {
      title,
      kind: CodeActionKind.Refactor,
      command: { title, command: commands.createPlan, arguments: [document.uri, key] },
    };
  });
}

/** The edit of a fix that starts the document's plan. Undefined if the client cannot make it. */
export function newPlanEdit(
  session: Session,
  document: OpenDocument,
  edits: readonly Edit[],
): WorkspaceEdit | undefined {
  const uri = planUri(document);
  if (uri === undefined || edits.some(({ at }) => at.block.path !== planPath(document.path)))
    return undefined;
  const newText = edits.map((edit) => edit.newText).join('');
  if (!isThere(session, document)) return session.client.createsFiles ? createFile(uri, newText) : undefined;
  const start = { line: 0, character: 0 };
  return toWorkspaceEdit(session, new Map([[uri, [{ range: { start, end: start }, newText }]]]));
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
  return clusters.find((cluster) => !cluster.fragment && unanswerable(cluster, analysis) === undefined);
}

/** A document that was never saved has nothing beside it. */
function planUri({ uri, path }: OpenDocument): string | undefined {
  if (uri.startsWith('untitled:')) return undefined;
  return resolveUri(uri, planPath(path.split('/').at(-1) ?? path));
}

/** Whatever it holds. */
function isThere(session: Session, document: OpenDocument): boolean {
  return planText(session, document) !== undefined;
}

function planText({ documents, companions }: Session, { path }: OpenDocument): string | undefined {
  const plan = planPath(path);
  return (documents.at(plan) ?? companions.at(plan))?.getText();
}
