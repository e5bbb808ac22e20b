/** Keeps the text that each document has in git's `HEAD`, so that no request waits for git. */

import type { Session } from '../session';
import { readDeployedFiles } from './deployed';
import type { OpenDocument } from './document';

/** A commit does not notify the editor, so git is asked again once its answer is this old. */
const maxAgeMs = 2000;

const committedTexts = new WeakMap<
  OpenDocument,
  { readonly text: string | undefined; readonly dueMs: number }
>();

/** Returns the text as git last gave it, or undefined. Asks git again in the background, and calls `onChange` if it differs. */
export function committedText(
  session: Session,
  document: OpenDocument,
  onChange: () => void,
): string | undefined {
  const { text: known, dueMs = Number.NEGATIVE_INFINITY } = committedTexts.get(document) ?? {};
  if (session.host.nowMs() < dueMs) return known;
  committedTexts.set(document, { text: known, dueMs: Number.POSITIVE_INFINITY });
  readDeployedFiles(session, document, { kind: 'revision', at: 'HEAD' })
    .then((read) => {
      const files = read.ok && 'folder' in read.result ? read.result.folder : [];
      const text = files.find(({ path }) => path === document.path)?.text;
      committedTexts.set(document, { text, dueMs: session.host.nowMs() + maxAgeMs });
      if (text !== known) onChange();
    })
    .catch((error: unknown) => session.log.report('git', error));
  return known;
}
