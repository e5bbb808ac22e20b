import type { CancellationToken } from 'vscode-languageserver';
import { render, tr, translate } from '#core/base';
import type { ChangeResult } from '#core/model';
import { changeDocument, changeHeadings, changeSummary } from '#core/present';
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
import { fileUrisByPath } from './report';

const beforeApplyLabel = tr('before Apply');

/**
 * Answers `regionwise/change` with the steps from the deployed version to the editor's text. If `params.rollout` is
 * set, the steps cover only the edit that the *Apply* button of *What if* has made. Returns null if cancelled.
 */
export async function answerChange(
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
  const filesAt = (which: 'before' | 'after') =>
    withEdited(document.inputFiles, rollout?.edited ?? [], which);
  const startFiles = rollout
    ? ({ ok: true, result: { files: filesAt('before') } } as const)
    : await readDeployedFiles(session, document, deployed);
  if (!startFiles.ok) return { problem: render(startFiles.problem, language) };
  if (token.isCancellationRequested) return null;
  // `today` has the files before the change, and `wanted` has the files after it.
  const jobParams = {
    path,
    language,
    today: startFiles.result,
    wanted: filesAt('after'),
    ...(rollout && { cluster: rollout.cluster }),
  };
  const planned = await withProgress(
    session,
    { title: translate(progressTexts.change, language), params, token },
    (jobToken, onProgress) =>
      session.jobRunner.run({
        job: 'change',
        params: jobParams,
        document,
        token: jobToken,
        onProgress,
      }),
  );
  if (planned === undefined || 'problem' in planned) return planned ?? null;
  // From now on, the document's lenses compare with this deployed version.
  if (rollout === undefined) document.deployed = deployed;
  compareSoon(session, document);
  const result = {
    ...(JSON.parse(planned.json) as ChangeResult),
    from: rollout ? translate(beforeApplyLabel, language) : deployedName(session, deployed),
  };
  const urisByPath = fileUrisByPath(session, document);
  return {
    ok: result.ok,
    summary: result.summary,
    title: `${translate(changeHeadings.title, language)} · ${path.split('/').at(-1)}`,
    html: changePage(result, language, params.offersUndo),
    markdown: changeDocument(
      result,
      changeSummary(result, language),
      language,
      (file) => urisByPath[file] ?? file,
    ),
    files: urisByPath,
  };
}

/**
 * Returns the files as they are before or after an edit. The edit's own texts are used, because the server's texts
 * may not include that edit yet, or may include later ones. A null text means that the file does not exist.
 */
function withEdited(
  files: readonly InputFile[],
  edited: readonly EditedFile[],
  side: 'before' | 'after',
): InputFile[] {
  // A file that is missing from `files` gets the `companion` flag: it is read only because another file needs it.
  const changed = edited.flatMap(({ path, [side]: text }) =>
    text === null
      ? []
      : { ...(files.find((file) => file.path === path) ?? { companion: true as const }), path, text },
  );
  return [...files.filter(({ path }) => edited.every((file) => file.path !== path)), ...changed];
}
