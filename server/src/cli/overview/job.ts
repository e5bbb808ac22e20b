/** Works out one cluster of an overview. Every thread does it in this way. */

import { toEnd } from '#core/base';
import { type OpenedOverview, type OverviewExtras, type OverviewPart, openOverview } from '#core/commands';
import type { InputFile } from '#core/workspace';
import { type PageFrame, savedSection } from '../../report/page';
import { linksFrom } from '../files/write-report';
import type { InputOptions } from '../input';

/** All that a thread needs to know. It is plain data. */
export interface OverviewJob {
  readonly files: readonly InputFile[];
  readonly options: InputOptions & { readonly keepsFigures: boolean };
  readonly extras: OverviewExtras;
  readonly cwd: string;
  /** The value of `--html`. */
  readonly pagePath: string | undefined;
}

/** The report of a cluster as it stands in the page. */
export interface DrawnSection {
  readonly place: number;
  readonly names: PageFrame['clusters'][number];
  /** The deflated HTML. The page begins with the rows of all clusters, so a section must wait for the last row. */
  readonly packed: Uint8Array;
}

/** All that remains of a cluster that is finished. */
export type FinishedCluster = OverviewPart & { readonly sections: readonly DrawnSection[] };

/** Reads the files of a job, and lists their clusters. */
export function openJob({ files, options, extras, pagePath }: OverviewJob): ReturnType<typeof openOverview> {
  return openOverview(files, options, { ...extras, withReports: pagePath !== undefined });
}

/** Returns the row and the sections of one cluster. `onStep` is called every few milliseconds. */
export async function finishCluster(
  working: OpenedOverview['parts'][number],
  opened: OpenedOverview,
  { options: { language }, cwd, pagePath }: OverviewJob,
  onStep?: () => void,
): Promise<FinishedCluster> {
  const { reports, ...part } = toEnd(working(), onStep);
  if (pagePath === undefined) return { ...part, sections: [] };
  const { deflateRawSync } = await import('node:zlib');
  const view = { ...linksFrom(pagePath, cwd), language, isAlone: opened.isOneReport() };
  const sections = reports.map(({ place, report }) => {
    const { id, input, name, path } = report;
    // The copy has only the bytes that are used.
    const packed = new Uint8Array(deflateRawSync(savedSection(report, place, view), { level: 1 }));
    return { place, names: { id, input, name, path }, packed };
  });
  return { ...part, sections };
}
