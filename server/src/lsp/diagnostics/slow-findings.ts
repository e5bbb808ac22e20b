import type { CodeActionParams } from 'vscode-languageserver';
import { isSymptom } from '#core/check';
import { rangeIn, toRange, touches } from '../convert';
import type { DocumentAnalysis, OpenDocument } from '../documents/document';
import { inTurn } from '../idle-answer';
import { languageOf, type Session } from '../session';

/** Returns the document's latest reading, once the worker has added the findings of the slow rules. */
export function completeReading(session: Session, document: OpenDocument): Promise<DocumentAnalysis> {
  return inTurn(
    session,
    document,
    'slowRules',
    ({ pending }) => pending === undefined,
    async (reading) => {
      const known = reading.pending?.carried;
      const params = {
        path: document.path,
        language: languageOf(session, document.uri),
        knownKey: known?.key,
      };
      const answer = await session.jobRunner
        .run({ job: 'slowRules', params, document })
        .catch((error: unknown) => void session.log.report('slowRules', error));
      // If the worker has failed, the findings of the other rules must still be shown.
      document.complete(reading, answer?.key, answer ? (answer.findings ?? known?.findings ?? []) : []);
    },
  );
}

/**
 * Returns true if the actions at a range must wait for the slow rules. They do not wait where only the quick rules
 * have a finding, because the fix of a label must come at once. But a finding may be the symptom of a slip.
 */
export function mayHaveSlowFix(
  { documents }: Session,
  document: OpenDocument,
  { range }: CodeActionParams,
): boolean {
  const { pending, findings, lines, analysis } = documents.read(document);
  const countIn = (list: DocumentAnalysis['findings'] = []) =>
    list.filter(({ at }) => touches(toRange(at, lines), range)).length;
  const quickCount = countIn(pending?.quick.byFile.get(document.path));
  const isAtSection = pending?.quick.clusters.some(({ sections }) =>
    sections.some(({ key }) => touches(rangeIn(document.path, key, analysis), range)),
  );
  const mayBeSlip = quickCount > 0 && findings.some(isSymptom);
  return (
    pending !== undefined && (isAtSection || mayBeSlip || quickCount === 0 || countIn(findings) > quickCount)
  );
}
