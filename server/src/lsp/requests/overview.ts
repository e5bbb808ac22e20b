/** Answers the requests behind the page of all clusters. The client finds the files, as it does for the side bar. */

import type { CancellationToken } from 'vscode-languageserver';
import { toEnd } from '#core/base';
import { overviewOf, withDistinctNames, workingOutRows } from '#core/commands';
import type { ClusterOverview } from '#core/model';
import type {
  OverviewPage,
  OverviewPageParams,
  OverviewRowsAnswer,
  OverviewRowsParams,
} from '../../protocol/clusters';
import { workspacePage } from '../../report/all-clusters/workspace-page';
import { languageOf, type Session, sessionLanguage } from '../session';
import { overlaysIn, withListedFile } from './listed-file';
import { LastAnswers } from './while-unchanged';

const lastRows = new LastAnswers<readonly string[]>();

/** Answers `regionwise/overviewRows`. A file that is gone has no rows, and a job that was stopped gives null. */
export function overviewRows(
  session: Session,
  { uri }: OverviewRowsParams,
  token: CancellationToken,
): Promise<OverviewRowsAnswer | null> {
  return withListedFile<OverviewRowsAnswer | null>(session, uri, {
    recognised: async (document, files) => {
      const params = { path: document.path, language: languageOf(session, uri) };
      const rows = await lastRows.whileUnchanged(session, document, params, () =>
        session.jobRunner.run({ job: 'overviewRows', params, document, token }),
      );
      return rows === undefined
        ? null
        : { rows, files, ...overlaysIn(session.documents.read(document).analysis, files) };
    },
    // Such a row has no figures, so it needs no worker.
    other: (listed, files) => ({
      rows: toEnd(workingOutRows(listed)).map((row) => JSON.stringify(row)),
      files,
    }),
  });
}

/** Answers `regionwise/overviewPage`. */
export async function overviewPage(
  session: Session,
  { name, files = [] }: OverviewPageParams,
): Promise<OverviewPage> {
  const [first] = files;
  if (first && session.documents.get(first.uri) === undefined) await session.settings.fetch(first.uri);
  const language = first ? languageOf(session, first.uri) : sessionLanguage(session);
  const urisByPath = new Map<string, string>();
  const overviews = files.flatMap(({ uri, rows = [] }) =>
    rows.map((text) => {
      const overview: ClusterOverview = JSON.parse(text);
      urisByPath.set(overview.row.path, uri);
      return overview;
    }),
  );
  const result = overviewOf(withDistinctNames(overviews), { language, today: session.host.today() });
  const isComplete = files.every(({ rows }) => rows !== undefined);
  return workspacePage(result, { language, name, isComplete, urisByPath });
}
