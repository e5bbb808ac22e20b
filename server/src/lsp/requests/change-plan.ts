import type { CancellationToken } from 'vscode-languageserver';
import { render } from '#core/base';
import { changeDocument, changeSummary, changeWords } from '#core/present';
import { readDeployed } from '../../protocol/read-deployed';
import type { ChangeAnswer, ChangeParams } from '../../protocol/requests';
import { changePage } from '../../report/change-page';
import { deployedName, readToday } from '../documents/deployed';
import { compareSoon } from '../lenses/change-lens';
import { progressTexts } from '../messages';
import { withProgress } from '../progress';
import { languageOf, type Session } from '../session';
import { filesOf } from './report';

/** `regionwise/change`: the plan from the deployed version to the text in the editor. Null where it is cancelled. */
export async function changePlan(
  session: Session,
  params: ChangeParams,
  token: CancellationToken,
): Promise<ChangeAnswer | null> {
  const document = session.documents.get(params.uri);
  if (document === undefined) return null;
  const { path, uri } = document;
  const language = languageOf(session, uri);
  const deployed = readDeployed(params.deployed) ?? document.deployed;
  await session.documents.settled(document);
  const today = await readToday(session, document, deployed);
  if (!today.ok) return { problem: render(today.problem, language) };
  if (token.isCancellationRequested) return null;
  const asked = { path, language, today: today.result, wanted: document.inputs };
  const planned = await withProgress(
    session,
    { title: progressTexts.change[language], params, token },
    (stop, onShare) => session.longWork.do({ work: 'change', asked, document, token: stop, onShare }),
  );
  if (planned === undefined || 'problem' in planned) return planned ?? null;
  document.deployed = deployed;
  compareSoon(session, document);
  const result = { ...planned, from: deployedName(session, deployed) };
  const files = filesOf(session, document);
  return {
    ok: result.ok,
    summary: result.summary,
    title: `${changeWords.title[language]} · ${path.split('/').at(-1)}`,
    html: changePage(result, language),
    markdown: changeDocument(
      result,
      changeSummary(result, language),
      language,
      (file) => files[file] ?? file,
    ),
    files,
  };
}
