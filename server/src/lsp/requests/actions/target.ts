/** The document and the cluster that a button of the report acts on. */
import { type FileChange, formatIn, joinList, type Language, render, type Template, tr } from '#core/base';
import type { Cluster } from '#core/input';
import type { ReportActionAnswer } from '../../../protocol/report-action';
import type { OpenDocument, Reading } from '../../documents/document';
import { whyNotEditable } from '../../documents/editable';
import { documentChangesOf } from '../../documents/workspace-edit';
import { messages as common } from '../../messages';
import type { Session } from '../../session';
import { textAt } from '../new-plan';

export interface Target {
  readonly session: Session;
  readonly document: OpenDocument;
  /** The reading of the current texts. */
  readonly reading: Reading;
  /** Undefined if the files no longer have the cluster of the button. */
  readonly cluster: Cluster | undefined;
  readonly language: Language;
}

export const outdated = tr(
  'The files have changed since this page was drawn, so nothing was edited. Try again on the new page.',
);

const messages = {
  created: tr('Created {files}.'),
  changed: tr('Changed {files}.'),
  refused: tr(
    '{files} could not be changed. Check that the file and its folder are writable, and try again.',
  ),
  notUndone: tr('{files} has been edited since. Use Undo in its editor.'),
  undo: tr('Undo'),
  open: tr('Open'),
};

/**
 * Returns the answer that carries changes to the client. A change to a plan that does not exist yet creates the plan.
 * The last argument overrides the default messages.
 */
export function editAnswer(
  { session, reading, language }: Target,
  changes: readonly FileChange[],
  { done, open = messages.open }: { readonly done?: Template; readonly open?: Template } = {},
): ReportActionAnswer {
  const format = formatIn(language);
  const paths = changes.map(({ path }) => path);
  const refusal = whyNotEditable(reading.analysis, paths);
  if (refusal !== undefined) return { message: render(refusal, language) };
  const documentChanges = documentChangesOf(session, changes);
  if (documentChanges === undefined) return { message: format(common.saveWhole) };
  const closedTexts = Object.fromEntries(
    paths.flatMap((path) => {
      const [uri, text] = [session.documents.uriAt(path), textAt(session, path)];
      return uri === undefined || text === undefined || session.documents.get(uri) ? [] : [[uri, text]];
    }),
  );
  const files = joinList(
    paths.map((path) => path.slice(path.lastIndexOf('/') + 1)),
    language,
  );
  const isNew = paths.every((path) => textAt(session, path) === undefined);
  return {
    edit: { documentChanges },
    closedTexts,
    words: {
      done: format(done ?? (isNew ? messages.created : messages.changed), { files }),
      refused: format(messages.refused, { files }),
      notUndone: format(messages.notUndone, { files }),
      undo: format(messages.undo),
      open: format(open),
    },
  };
}
