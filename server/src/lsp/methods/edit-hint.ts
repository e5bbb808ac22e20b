/** Makes the inlay hint that shows the effect of an edit on the last edited line. */

import type { InlayHint } from 'vscode-languageserver';
import { tr, translate } from '#core/base';
import type { EditHintData } from '../../protocol/edit-hint';
import { committedText } from '../documents/committed-text';
import type { DocumentAnalysis, OpenDocument } from '../documents/document';
import type { LastEdit } from '../documents/last-edit';
import { languageOf, type Session } from '../session';
import { clustersOfDocument } from '../work/document-clusters';
import { hintAfter, LateHints, refreshHints } from './late-hints';

const messages = {
  head: tr('This compares the file with its last commit (HEAD).'),
  opened: tr('This compares the file with the text that it had when you opened it.'),
  earlier: tr('This compares the file with the text that it had before you edited this line.'),
};

/** The pause after a keystroke that lets its diagnostics go first. */
const pauseMs = 50;

const hints = new LateHints();

/** Returns the hint of the last edit, if it has one. */
export async function editHintOf(
  session: Session,
  document: OpenDocument,
  reading: DocumentAnalysis,
): Promise<readonly InlayHint[]> {
  if (!session.settings.of(document.uri).editHints || reading.hasSyntaxError) return [];
  if (clustersOfDocument(reading.analysis, document.path).length === 0) return [];
  const committed = committedText(session, document, () => document.lastEdit && refreshHints(session));
  const { lastEdit } = document;
  if (lastEdit === undefined) return [];
  const found = await hints.of(session, reading, committed, () =>
    findHint(session, document, lastEdit, committed),
  );
  return document.currentReading === reading ? found : [];
}

async function findHint(
  session: Session,
  document: OpenDocument,
  { line, earlierText }: LastEdit,
  committed: string | undefined,
): Promise<InlayHint[]> {
  const { path, revision, inputFiles } = document;
  const waitMs = document.editedAtMs + pauseMs - session.host.nowMs();
  if (waitMs > 0) await new Promise<void>((resume) => session.host.after(waitMs, resume));
  const own = inputFiles.find((file) => file.path === path);
  if (own === undefined || document.revision !== revision) return [];
  const language = languageOf(session, document.uri);
  const params = {
    ...{ path, language, earlierText, text: own.text },
    baseline: { ...own, text: committed ?? document.openedText },
    others: inputFiles.filter((file) => file !== own),
  };
  const effect = await session.jobRunner.run({ job: 'editHint', params, document });
  if (!effect || document.revision !== revision) return [];
  const { status, label, differences, reasons, isSinceEarlier } = effect;
  const basis = isSinceEarlier ? messages.earlier : committed === undefined ? messages.opened : messages.head;
  const data: EditHintData = { editStatus: status };
  return [
    { ...hintAfter(document, line, label, [...differences, ...reasons, translate(basis, language)]), data },
  ];
}
