import { l10n, Range, Uri, WorkspaceEdit, window, workspace } from 'vscode';
import {
  type PlanEdit,
  type PlanQuestionsAnswer,
  type PlanQuestionsParams,
  type PlanUnchanged,
  planQuestionsRequest,
} from '../../../server/src/protocol/plan-questions';
import { askAll } from '../ask-question';
import type { Session } from '../client';
import { showNotWritten } from './waysOut';

/** The answers that are not written yet, by topology. After Escape, the next start has them again. */
const unwritten = new Map<string, Map<string, string>>();

/** *Size this cluster…*: asks for what the files do not say, or for `key` alone, and writes it into the plan. */
export async function sizeCluster(session: Session, topology: Uri, key?: unknown): Promise<void> {
  const uri = topology.toString();
  const drafts = unwritten.get(uri) ?? new Map<string, string>();
  unwritten.set(uri, drafts);
  const last = await askAll<PlanEdit | PlanUnchanged>(async (answers) => {
    const params: PlanQuestionsParams = { uri, answers, ...(typeof key === 'string' && { keys: [key] }) };
    const answer = await session.request<PlanQuestionsAnswer | null>(planQuestionsRequest, params);
    return answer ?? { message: l10n.t('The questions failed. The log says why.') };
  }, drafts);
  if (last === undefined) return;
  if ('message' in last) return void window.showInformationMessage(last.message);
  const plan = Uri.parse(last.uri);
  const name = workspace.asRelativePath(plan);
  if (!(await write(plan, last))) return showNotWritten(plan);
  unwritten.delete(uri);
  // The topology stays in view: the lenses are the answer.
  void window
    .showInformationMessage(l10n.t('Your answers are in {0}.', name), l10n.t('Open the Plan'))
    .then((open) => (open === undefined ? undefined : window.showTextDocument(plan, { preview: false })));
}

async function write(plan: Uri, { isNew, edit: { range, newText } }: PlanEdit): Promise<boolean> {
  const edit = new WorkspaceEdit();
  if (isNew) {
    edit.createFile(plan, { contents: new TextEncoder().encode(newText), overwrite: false });
    return workspace.applyEdit(edit);
  }
  const document = await workspace.openTextDocument(plan);
  // Unsaved changes of the reader are theirs to save.
  const { isDirty } = document;
  const { start, end } = range;
  edit.replace(plan, new Range(start.line, start.character, end.line, end.character), newText);
  return (await workspace.applyEdit(edit)) && (isDirty || document.save());
}
