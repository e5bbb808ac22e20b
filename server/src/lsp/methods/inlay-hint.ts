import type { InlayHint, InlayHintParams } from 'vscode-languageserver';
import { shareHints } from '#core/editor';
import { isIn } from '#core/input';
import { toRange, touches } from '../convert';
import { languageOf, type Session } from '../session';

/** Answers `textDocument/inlayHint`. Each memory or disk setting shows its share of the machine or Pod. */
export function inlayHints(session: Session, { textDocument, range }: InlayHintParams): InlayHint[] {
  const document = session.documents.get(textDocument.uri);
  if (document === undefined) return [];
  const { clusters, analysis, lines } = session.documents.read(document);
  const language = languageOf(session, document.uri);
  return clusters
    .flatMap((cluster) => shareHints(cluster, analysis.plans.get(cluster), language))
    .flatMap(({ at, label }) => {
      const hintRange = isIn(at, document.path) ? toRange(at, lines) : undefined;
      return hintRange && touches(hintRange, range)
        ? [{ position: hintRange.end, label, paddingLeft: true }]
        : [];
    });
}
