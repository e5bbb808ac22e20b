/** Builds the sizing lenses. Each section of a topology, such as `tikv_servers`, gets one row of them. */

import { bearingValues } from '#core/answers';
import { statusMarks } from '#core/model';
import { ignoredValues, unreadFiles } from '#core/workspace';
import { commands } from '../../protocol/requests';
import { askArguments } from '../command-links';
import type { DocumentAnalysis, OpenDocument } from '../documents/document';
import { askOnce, inTurn, verdictFirst } from '../idle-answer';
import type { Session } from '../session';
import { clustersWithSectionsIn } from '../work/document-clusters';
import type { PlacedRow } from '../work/sizing/size-rows';
import { type LensRow, linesBetween } from './lens-rows';

/** The figures belong to one reading, so they never describe an older text. */
const rowsByReading = new WeakMap<DocumentAnalysis, readonly PlacedRow[]>();

/**
 * Returns the sizing figures of the document's latest text. A client that can refresh its lenses first gets the quick
 * figures, and is asked to refresh when the others are known.
 */
export async function loadSizeRows(session: Session, document: OpenDocument): Promise<readonly PlacedRow[]> {
  // The text that could be read may lack nodes, so its sizes would be wrong.
  const isDone = (reading: DocumentAnalysis) =>
    rowsByReading.has(reading) ||
    reading.hasSyntaxError ||
    clustersWithSectionsIn(reading.analysis, document.path).length === 0;
  const latest = await inTurn(session, document, 'sizeRows', isDone, async (reading) => {
    const answer = await askOnce(session, document, 'sizeRows', {
      isQuick: session.client.refreshesCodeLenses,
    });
    rowsByReading.set(reading, answer?.rows ?? []);
    if (answer?.isQuick && document.currentReading === reading)
      completeRows(session, document, reading).catch((error: unknown) =>
        session.log.report('sizeRows', error),
      );
  });
  return rowsByReading.get(latest) ?? [];
}

async function completeRows(
  session: Session,
  document: OpenDocument,
  reading: DocumentAnalysis,
): Promise<void> {
  await verdictFirst(session, document);
  if (document.currentReading !== reading) return;
  const { rows } = (await askOnce(session, document, 'sizeRows', { isQuick: false })) ?? {};
  if (rows === undefined || JSON.stringify(rows) === JSON.stringify(rowsByReading.get(reading))) return;
  rowsByReading.set(reading, rows);
  delete reading.lenses;
  if (session.documents.has(document)) await session.connection.sendRequest('workspace/codeLens/refresh');
}

/**
 * Returns the row of each section. A click asks for the value that a lens assumes, or else opens the report on its
 * topic. The first lens of a row also carries the section's warning (`note`), which the client draws after the
 * section's key.
 */
export function sizingLensRows(_: Session, { uri }: OpenDocument, reading: DocumentAnalysis): LensRow[] {
  const { analysis } = reading;
  return (rowsByReading.get(reading) ?? []).flatMap(({ key, place, figures, note, ...row }) => {
    const cluster = analysis.clusters[row.cluster];
    if (cluster === undefined) return [];
    // While the plan or a dump cannot be read, or a value is ignored, the rows stay in place but show `?` instead of ✓.
    const { deciding } = bearingValues(ignoredValues(cluster, analysis), ['nodes']);
    const mark =
      statusMarks[unreadFiles(cluster, analysis).length + deciding.length === 0 ? 'ok' : 'unknown'];
    return {
      lines: linesBetween(key, place),
      lenses: figures.map(({ titles, hasLastResort, topic = 'capacity', asks, tooltip }, index) => ({
        titles: titles.map((title) => title.replace(statusMarks.ok, mark)),
        hasLastResort,
        command: {
          ...(asks === undefined
            ? { command: commands.showReport, arguments: [uri, topic] }
            : { command: commands.sizeCluster, arguments: askArguments(uri, asks, cluster) }),
          ...(tooltip && { tooltip }),
        },
        ...(index === 0 && note && { note: { ...note, linesAbove: 0 } }),
      })),
    };
  });
}
