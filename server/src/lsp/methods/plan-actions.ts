import type { CodeAction, CodeActionParams } from 'vscode-languageserver';
import { changeBetween, type Template, tr, translate } from '#core/base';
import { planDraft, type SizingKey } from '#core/generate';
import { commands } from '../../protocol/requests';
import { rangeIn, touches } from '../convert';
import type { OpenDocument } from '../documents/document';
import { toWorkspaceEdit } from '../documents/workspace-edit';
import { messages } from '../messages';
import { CodeActionKind } from '../protocol-values';
import { planFileOf } from '../requests/new-plan';
import { missingPlanKeys } from '../requests/plan-questions';
import { languageOf, type Session } from '../session';

/** The title of the action that asks for one key of the plan. */
const keyTitles: Readonly<Record<SizingKey, Template>> = {
  'workload.data': tr('Enter the amount of data…'),
  'workload.qps': tr('Enter the peak QPS…'),
  'hardware.tikv.disk': tr('Enter the size of TiKV’s disks…'),
  'hardware.tikv.memory': tr('Enter TiKV’s memory…'),
};

/**
 * Returns the code actions that fill the plan. They are offered on the key of a section such as `tikv_servers`, and
 * anywhere if the client explicitly requests refactorings. An action asks the user for all missing keys, asks for one
 * key, or creates a plan to fill in by hand.
 */
export function planActions(
  session: Session,
  document: OpenDocument,
  { range, context }: CodeActionParams,
): CodeAction[] {
  const { uri, path } = document;
  const reading = session.documents.read(document);
  const planFile = planFileOf(session, document, reading);
  const isOnSection = planFile?.cluster.sections.some(({ key }) =>
    touches(rangeIn(path, key, reading.analysis), range),
  );
  if (planFile === undefined || (!isOnSection && context.only === undefined)) return [];
  const language = languageOf(session, uri);
  const kind = CodeActionKind.Refactor;
  const commandAction = (template: Template, command: string, ...extraArguments: string[]): CodeAction => {
    const title = translate(template, language);
    return { title, kind, command: { title, command, arguments: [uri, ...extraArguments] } };
  };
  const { runsCommands, createsFiles } = session.client;
  const planExists = planFile.text !== undefined;
  const canWrite = runsCommands || createsFiles || planExists;
  const keysToAsk = canWrite ? missingPlanKeys(session, document, reading) : [];
  const actions = [
    ...(keysToAsk.length === 0 ? [] : [commandAction(messages.sizeCluster, commands.sizeCluster)]),
    ...(runsCommands ? keysToAsk.map((key) => commandAction(keyTitles[key], commands.sizeCluster, key)) : []),
  ];
  if (planExists || !canWrite) return actions;
  if (runsCommands) return [...actions, commandAction(messages.createPlan, commands.createPlan)];
  // This client runs no commands, so the action creates the plan with a workspace edit.
  const edit = toWorkspaceEdit(session, [
    changeBetween(planFile.path, '', planFile.baseText ?? planDraft(planFile.cluster, language)),
  ]);
  return edit === undefined
    ? actions
    : [...actions, { title: translate(messages.createPlan, language), kind, edit }];
}
