/** Builds the lenses for a plan that has no topology: a *Design…* lens, and one with the cost of each objective. */
import { asMap, find, printShare, translate } from '#core/base';
import { commands } from '../../protocol/requests';
import { toRange } from '../convert';
import type { DocumentAnalysis, OpenDocument } from '../documents/document';
import { lastAnswer, refreshCostLenses } from '../idle-answer';
import { messages } from '../messages';
import { languageOf, type Session } from '../session';
import type { LensDraft } from './lens-line';

/** Returns the lenses with the most recently computed costs, so that no lens waits for a design search. */
export function designLenses(
  session: Session,
  document: OpenDocument,
  reading: DocumentAnalysis,
): LensDraft[] {
  const { uri, file } = document;
  const command = { command: commands.design, arguments: [uri] };
  const root = asMap(file?.parsed.documents[0]?.root);
  const objectives = root && find(root, 'objectives');
  const objectivesMap = asMap(objectives?.value);
  const costLenses = (lastAnswer(document, 'costs', {}) ?? []).flatMap(
    ({ objective, text, share: relativeExtraCost }) => {
      const key = objectivesMap && find(objectivesMap, objective)?.key;
      const shortTitle = `${objective}: +${printShare(Math.max(0, relativeExtraCost), 'rough').text}`;
      // The longest title that fits is shown. The empty title allows the lens to be dropped.
      return key === undefined
        ? []
        : [{ range: toRange(key, reading.lines), titles: [text, shortTitle, ''], command }];
    },
  );
  // Compute the costs of the current text in the background. The lenses are refreshed if the costs have changed.
  refreshCostLenses(session, document);
  const start = { line: 0, character: 0 };
  return [
    { range: { start, end: start }, titles: [translate(messages.design, languageOf(session, uri))], command },
    ...costLenses,
  ];
}
