import type { InlayHint, InlayHintParams } from 'vscode-languageserver';
import { shareHints } from '#core/editor';
import { touches, writtenRange } from '../convert';
import { languageOf, type Session } from '../session';
import { editHintOf } from './edit-hint';
import { storeHintsOf } from './store-hints';

/** Answers `textDocument/inlayHint`. A memory or disk setting shows its share, an odd store its symptom, and the last edit its effect. */
export async function inlayHints(
  session: Session,
  { textDocument, range }: InlayHintParams,
): Promise<InlayHint[]> {
  const document = session.documents.get(textDocument.uri);
  if (document === undefined) return [];
  const reading = session.documents.read(document);
  const { clusters, analysis } = reading;
  const language = languageOf(session, document.uri);
  const shares = clusters
    .flatMap((cluster) => shareHints(cluster, analysis.plans.get(cluster), language))
    .flatMap(({ at, label }) => {
      const written = writtenRange(at, analysis);
      const hintRange = written?.path === document.path ? written.range : undefined;
      return hintRange && touches(hintRange, range)
        ? [{ position: hintRange.end, label, paddingLeft: true }]
        : [];
    });
  const { revision } = document;
  const late = await Promise.all(
    [storeHintsOf, editHintOf].map((hintsOf) => hintsOf(session, document, reading)),
  );
  if (document.revision !== revision) return [];
  return [
    ...shares,
    ...late.flat().filter(({ position }) => touches({ start: position, end: position }, range)),
  ];
}
