/** Makes the inlay hint that shows the effect of an edit on the last edited line. */

import type { InlayHint } from 'vscode-languageserver';
import { tr, translate } from '#core/base';
import { committedText } from '../documents/committed-text';
import type { OpenDocument, Reading } from '../documents/document';
import type { LastEdit } from '../documents/last-edit';
import { languageOf, type Session } from '../session';
import { clustersOfDocument } from '../work/document-clusters';

const messages = {
  head: tr('This compares the file with its last commit (HEAD).'),
  opened: tr('This compares the file with the text that it had when you opened it.'),
};

/** The pause after a keystroke that lets its diagnostics go first. */
const pauseMs = 50;

interface Search {
  readonly committed: string | undefined;
  readonly ended: Promise<void>;
  hint?: InlayHint | undefined;
}

/** A hint belongs to one reading, so it never describes an older text. */
const searches = new WeakMap<Reading, Search>();

/**
 * Returns the hint, or undefined if the edit has none. A client that can refresh its hints is answered at once, so that
 * its old hint goes away, and is asked to refresh later. Any other client waits for the hint.
 */
export async function editHintOf(
  session: Session,
  document: OpenDocument,
  reading: Reading,
): Promise<InlayHint | undefined> {
  const { client, connection, settings, log } = session;
  if (!settings.of(document.uri).editHints || reading.hasSyntaxError) return undefined;
  if (clustersOfDocument(reading.analysis, document.path).length === 0) return undefined;
  const refresh = () => {
    if (client.refreshesInlayHints && document.lastEdit)
      void connection.sendRequest('workspace/inlayHint/refresh');
  };
  const committed = committedText(session, document, refresh);
  const { lastEdit } = document;
  if (lastEdit === undefined) return undefined;
  const known = searches.get(reading);
  const search: Search =
    known && known.committed === committed
      ? known
      : {
          committed,
          ended: findHint(session, document, lastEdit, committed)
            .then((hint) => {
              search.hint = hint;
              if (hint !== undefined) refresh();
            })
            .catch((error: unknown) => log.report('editHint', error)),
        };
  searches.set(reading, search);
  if (!client.refreshesInlayHints) await search.ended;
  return document.currentReading === reading ? search.hint : undefined;
}

async function findHint(
  session: Session,
  document: OpenDocument,
  { line, earlierText }: LastEdit,
  committed: string | undefined,
): Promise<InlayHint | undefined> {
  const { path, revision, inputFiles } = document;
  const waitMs = document.editedAtMs + pauseMs - session.host.nowMs();
  if (waitMs > 0) await new Promise<void>((resume) => session.host.after(waitMs, resume));
  const own = inputFiles.find((file) => file.path === path);
  if (own === undefined || document.revision !== revision) return undefined;
  const language = languageOf(session, document.uri);
  const params = {
    ...{ path, language, earlierText, text: own.text },
    baseline: { ...own, text: committed ?? document.openedText },
    others: inputFiles.filter((file) => file !== own),
  };
  const effect = await session.jobRunner.run({ job: 'editHint', params, document });
  if (!effect || document.revision !== revision) return undefined;
  const basis = translate(committed === undefined ? messages.opened : messages.head, language);
  return {
    position: { line, character: document.lineText(line).replace(/[\r\n]+$/, '').length },
    label: effect.label,
    tooltip: [...effect.reasons, basis].join('\n\n'),
    paddingLeft: true,
  };
}
