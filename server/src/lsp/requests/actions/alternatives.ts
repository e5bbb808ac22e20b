/** Handles the buttons that change the list of alternatives. */

import { changeBetween, formatIn, type Template, tr, translate } from '#core/base';
import { type ListEntry, printList, wantedOf } from '#core/commands';
import type { Wanted } from '#core/generate';
import { type Cluster, clusterId } from '#core/input';
import type { ActionEdit, ReportActionAnswer } from '../../../protocol/report-action';
import { type AlternativeAction, isSameProposal, maxNameLength } from '../../../protocol/what-if';
import { nameRule } from '../../../report/compare/alternatives';
import { type ListFile, numberedName, readCopies, readList } from '../../documents/alternatives';
import { createFileOperation, textEditsOf } from '../../documents/workspace-edit';
import { messages as commonMessages } from '../../messages';
import { type ActionTarget, editWords, pageOutdatedText } from './target';

const maxAlternatives = 3;

const messages = {
  full: tr('There are three alternatives already. Replace or delete one of them.'),
  kept: tr('The proposal is kept in {files}. Today’s files have not changed.'),
  renamed: tr('The alternative is renamed in {files}.'),
  deleted: tr('The alternative is deleted from {files}.'),
};

/** Returns the edit that adds the proposal to the list, or puts it in the place of the alternative `replaces`. */
export async function keepAction(
  target: ActionTarget,
  cluster: Cluster,
  wanted: Wanted,
  replaces: string | undefined,
): Promise<ReportActionAnswer> {
  const { session, document, language } = target;
  const format = formatIn(language);
  const copies = await readCopies(session, document, cluster);
  const list = await readList(session, document, cluster);
  const entry = (name: string) => ({
    name,
    ...(cluster.kubernetes && { cluster: clusterId(cluster) }),
    ...wanted,
  });
  const old = list.own.find(({ name }) => name === replaces);
  if (old)
    return listEdit(
      target,
      list,
      list.entries.map((one) => (one === old ? entry(old.name) : one)),
      messages.kept,
    );
  if (copies.length + list.own.length >= maxAlternatives) return { message: format(messages.full) };
  const names = [...copies, ...list.entries].map(({ name }) => name);
  let number = 1;
  while (names.includes(format(numberedName, { number }))) number++;
  return listEdit(target, list, [...list.entries, entry(format(numberedName, { number }))], messages.kept);
}

/** Returns the edit that renames or deletes an alternative. */
export async function alternativeAction(
  target: ActionTarget,
  action: AlternativeAction,
): Promise<ReportActionAnswer> {
  const { session, document, cluster, language } = target;
  const list = cluster && (await readList(session, document, cluster));
  const entry = list?.own.find(({ name }) => name === action.name);
  if (!list || !entry) return { message: list?.problem ?? translate(pageOutdatedText, language) };
  const others = list.entries.filter((one) => one !== entry);
  if (action.kind === 'delete-alternative') return listEdit(target, list, others, messages.deleted);
  const name = String(action.to ?? '')
    .replace(/\s+/g, ' ')
    .trim();
  if (name === '' || name.length > maxNameLength || others.some((one) => one.name === name))
    return { message: nameRule(language) };
  return listEdit(
    target,
    list,
    list.entries.map((one) => (one === entry ? { ...one, name } : one)),
    messages.renamed,
  );
}

/** Extends the edit of *Apply*, so that an applied alternative leaves the list. It would otherwise be made a second time. */
export async function withoutApplied(
  target: ActionTarget,
  cluster: Cluster,
  wanted: Wanted,
  answer: ActionEdit,
): Promise<ActionEdit> {
  const list = await readList(target.session, target.document, cluster);
  const applied = list.own.filter((entry) => isSameProposal(wantedOf(entry), wanted));
  if (applied.length === 0) return answer;
  const removal = listEdit(
    target,
    list,
    list.entries.filter((entry) => !applied.includes(entry)),
    messages.deleted,
  );
  if (!('edit' in removal)) return answer;
  return {
    ...answer,
    edit: { documentChanges: [...answer.edit.documentChanges, ...removal.edit.documentChanges] },
    closedTexts: { ...answer.closedTexts, ...removal.closedTexts },
    words: { ...answer.words, done: `${answer.words.done} ${removal.words.done}` },
  };
}

function listEdit(
  { session, language }: ActionTarget,
  { uri, file, text, problem }: ListFile,
  entries: readonly ListEntry[],
  done: Template,
): ReportActionAnswer {
  if (uri === undefined || problem !== undefined)
    return { message: problem ?? translate(commonMessages.saveWhole, language) };
  const version = session.documents.get(uri)?.version ?? null;
  const edits = textEditsOf(changeBetween(file, text ?? '', printList(entries)));
  return {
    edit: {
      documentChanges: [
        ...(text === undefined ? [createFileOperation(uri)] : []),
        { textDocument: { uri, version }, edits },
      ],
    },
    closedTexts: text === undefined || version !== null ? {} : { [uri]: text },
    words: editWords(file, language, done),
  };
}
