/** Serves the inlay hints that a background job computes. */

import type { InlayHint } from 'vscode-languageserver';
import type { DocumentAnalysis, OpenDocument } from '../documents/document';
import type { Session } from '../session';

interface Search {
  readonly key: string | undefined;
  readonly ended: Promise<void>;
  hints: readonly InlayHint[];
}

export function refreshHints({ client, connection }: Session): void {
  if (client.refreshesInlayHints) void connection.sendRequest('workspace/inlayHint/refresh');
}

/** The hints of one kind. They belong to one reading, so they never describe an older text. */
export class LateHints {
  private readonly searches = new WeakMap<DocumentAnalysis, Search>();

  /**
   * Calls `find` once for each reading and `key`. A client that can refresh its hints is answered at once, so that its old
   * hints go away, and is asked to refresh later. Any other client waits for the hints.
   */
  async of(
    session: Session,
    reading: DocumentAnalysis,
    key: string | undefined,
    find: () => Promise<readonly InlayHint[]>,
  ): Promise<readonly InlayHint[]> {
    const known = this.searches.get(reading);
    const search: Search =
      known && known.key === key
        ? known
        : {
            key,
            hints: [],
            ended: find()
              .then((hints) => {
                search.hints = hints;
                if (hints.length > 0) refreshHints(session);
              })
              .catch((error: unknown) => session.log.report('inlayHint', error)),
          };
    this.searches.set(reading, search);
    if (!session.client.refreshesInlayHints) await search.ended;
    return search.hints;
  }
}

/** Returns a hint at the end of a line. */
export function hintAfter(
  document: OpenDocument,
  line: number,
  label: string,
  paragraphs: readonly string[],
): InlayHint {
  return {
    position: { line, character: document.lineText(line).replace(/[\r\n]+$/, '').length },
    label,
    tooltip: paragraphs.join('\n\n'),
    paddingLeft: true,
  };
}
