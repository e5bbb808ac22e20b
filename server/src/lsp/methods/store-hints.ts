/** Makes the inlay hints on the stores that a dump shows to be odd. */

import type { InlayHint } from 'vscode-languageserver';
import { groupBy } from '#core/base';
import { maxHintColumns } from '#core/commands';
import { rangeIn } from '../convert';
import type { DocumentAnalysis, OpenDocument } from '../documents/document';
import { fitTitle } from '../lenses/lens-line';
import { languageOf, type Session } from '../session';
import { hintAfter, LateHints } from './late-hints';

const hints = new LateHints();

/** Returns the worst symptom of each line. A line of a manifest stands for several Pods, so its hint names one. */
export async function storeHintsOf(
  session: Session,
  document: OpenDocument,
  reading: DocumentAnalysis,
): Promise<readonly InlayHint[]> {
  const { clusters, analysis, hasSyntaxError } = reading;
  if (hasSyntaxError || !clusters.some(({ running }) => running?.state.stores)) return [];
  const { path, revision } = document;
  const language = languageOf(session, document.uri);
  return hints.of(session, reading, language, async () => {
    const found = await session.jobRunner.run({ job: 'storeHints', params: { path, language }, document });
    if (found === undefined || document.revision !== revision) return [];
    const byLine = groupBy(
      clusters.flatMap(({ instances }) => instances),
      ({ head }) => rangeIn(path, head, analysis)?.start.line,
    );
    return [...byLine].flatMap(([line, instances]) => {
      const own = found.filter(({ subject }) => instances.some(({ id }) => id === subject));
      const [worst] = own;
      if (worst === undefined || line === undefined) return [];
      const labels = instances.length > 1 ? worst.labels : worst.unnamedLabels;
      return hintAfter(
        document,
        line,
        fitTitle(labels, maxHintColumns),
        own.flatMap(({ reasons }) => reasons),
      );
    });
  });
}
