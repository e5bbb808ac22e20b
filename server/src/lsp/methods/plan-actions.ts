import type { CodeAction, CodeActionParams } from 'vscode-languageserver';
import { changeBetween, type Template, tr, translate } from '#core/base';
import { planDraft, type SizingKey } from '#core/generate';
import { isIn } from '#core/input';
import { commands } from '../../protocol/requests';
import { toRange, touches } from '../convert';
import type { OpenDocument } from '../documents/document';
import { toWorkspaceEdit } from '../documents/workspace-edit';
import { messages } from '../messages';
import { CodeActionKind } from '../protocol-values';
import { planFileOf } from '../requests/new-plan';
import { missingKeys } from '../requests/plan-questions';
import { languageOf, type Session } from '../session';

const keyTitles: Readonly<Record<SizingKey, Template>> = {
  'workload.data': tr('Enter the amount of data…'),
  'workload.qps': tr('Enter the peak QPS…'),
  'hardware.tikv.disk': tr('Enter the size of TiKV’s disks…'),
  'hardware.tikv.memory': tr('Enter TiKV’s memory…'),
};

/**
 * Returns the actions that fill the plan, on a section's line or if the client requests refactorings. The actions ask
 * all open questions, ask one question, or create a plan to fill in by hand.
 */
export function planActions(
  session: Session,
  document: OpenDocument,
  { range, context }: CodeActionParams,
): CodeAction[] {
  const { uri, path } = document;
  const reading = session.documents.read(document);
  const file = planFileOf(session, document, reading);
  const isOnSection = file?.cluster.sections.some(
    ({ key }) => isIn(key, path) && touches(toRange(key, reading.lines), range),
  );
  if (file === undefined || (!isOnSection && context.only === undefined)) return [];
  const language = languageOf(session, uri);
  const kind = CodeActionKind.Refactor;
  const running = (template: Template, command: string, ...rest: string[]): CodeAction => {
    const title = translate(template, language);
    return { title, kind, command: { title, command, arguments: [uri, ...rest] } };
  };
  const { runsCommands, createsFiles } = session.client;
  const canWrite = runsCommands || createsFiles || file.text !== undefined;
  const keys = canWrite ? missingKeys(session, document, reading) : [];
  const actions = [
    ...(keys.length === 0 ? [] : [running(messages.sizeCluster, commands.sizeCluster)]),
    ...(runsCommands ? keys.map((key) => running(keyTitles[key], commands.sizeCluster, key)) : []),
  ];
  if (file.text !== undefined || !canWrite) return actions;
  if (runsCommands) return [...actions, running(messages.createPlan, commands.createPlan)];
  const edit = toWorkspaceEdit(session, [changeBetween(file.path, '', planDraft(file.cluster, language))]);
  return edit === undefined
    ? actions
    : [...actions, { title: translate(messages.createPlan, language), kind, edit }];
}
