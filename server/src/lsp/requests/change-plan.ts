import type { CancellationToken } from 'vscode-languageserver';
import { render, tr, translate } from '#core/base';
import { changeDocument, changeSummary, changeWords } from '#core/present';
import type { InputFile } from '#core/workspace';
import { readDeployed } from '../../protocol/read-deployed';
import type { ChangeAnswer } from '../../protocol/requests';
import type { EditedFile, RolloutParams } from '../../protocol/what-if';
import { changePage } from '../../report/change-page';
import { deployedName, readDeployedFiles } from '../documents/deployed';
import { compareSoon } from '../lenses/change-lens';
import { progressTexts } from '../messages';
import { withProgress } from '../progress';
import { languageOf, type Session } from '../session';
import { filesOf } from './report';

const beforeEdit = tr('before Apply');

/** Answers `regionwise/change` with the plan from the deployed version to the editor's text. Returns null if cancelled. */
export async function changePlan(
  session: Session,
  params: RolloutParams,
  token: CancellationToken,
): Promise<ChangeAnswer | null> {
  const document = session.documents.get(params.uri);
  if (document === undefined) return null;
  const { path, uri } = document;
  const language = languageOf(session, uri);
  const deployed = readDeployed(params.deployed) ?? document.deployed;
  const { rollout } = params;
  const side = (which: 'before' | 'after') => withEdited(document.inputs, rollout?.edited ?? [], which);
  const today = rollout
    ? ({ ok: true, result: { files: side('before') } } as const)
    : await readDeployedFiles(session, document, deployed);
  if (!today.ok) return { problem: render(today.problem, language) };
  if (token.isCancellationRequested) return null;
  const asked = {
    path,
    language,
    today: today.result,
    wanted: side('after'),
    ...(rollout && { cluster: rollout.cluster }),
  };
  const planned = await withProgress(
    session,
    { title: translate(progressTexts.change, language), params, token },
    (stop, onShare) => session.longWork.do({ work: 'change', asked, document, token: stop, onShare }),
  );
  if (planned === undefined || 'problem' in planned) return planned ?? null;
  if (rollout === undefined) document.deployed = deployed;
  compareSoon(session, document);
  const result = {
    ...planned,
    ...(rollout?.warnings && { warnings: [...rollout.warnings, ...(planned.warnings ?? [])] }),
    from: rollout ? translate(beforeEdit, language) : deployedName(session, deployed),
  };
  const files = filesOf(session, document);
  return {
    ok: result.ok,
    summary: result.summary,
    title: `${translate(changeWords.title, language)} · ${path.split('/').at(-1)}`,
    html: changePage(result, language, params.offersUndo),
    markdown: changeDocument(
      result,
      changeSummary(result, language),
      language,
      (file) => files[file] ?? file,
    ),
    files,
  };
}

/**
 * Returns the files before or after an edit. The server's own texts may not include that edit yet, or may include
 * later ones.
 */
function withEdited(
  files: readonly InputFile[],
  edited: readonly EditedFile[],
  side: 'before' | 'after',
): InputFile[] {
  const changed = edited.flatMap(({ path, [side]: text }) =>
    text === null
      ? []
      : { ...(files.find((file) => file.path === path) ?? { companion: true as const }), path, text },
  );
  return [...files.filter(({ path }) => edited.every((file) => file.path !== path)), ...changed];
}
