import { l10n, Uri, window } from 'vscode';
import { readDeployed } from '../../../server/src/protocol/read-deployed';
import {
  type ChangeAnswer,
  changeRequest,
  type Deployed,
  type DeployedAnswer,
  deployedRequest,
} from '../../../server/src/protocol/requests';
import type { RolloutParams } from '../../../server/src/protocol/what-if';
import type { AppliedEdit } from '../../webview/acts/applied-edit';
import type { ChangePanels } from '../../webview/change-panels';
import type { ServerConnection } from '../client';

/**
 * Runs *Compare with the Deployed Version…*, which opens the steps that lead from that version to the editor's text.
 * The user picks the version, unless `deployedArgument` names it.
 */
export async function compareDeployed(
  session: ServerConnection,
  panels: ChangePanels,
  uri: Uri,
  deployedArgument: unknown,
): Promise<void> {
  const deployed = readDeployed(deployedArgument) ?? (await pickDeployed(session, uri));
  if (deployed !== undefined) await showChangePlan(session, panels, { uri: uri.toString(), deployed });
}

/**
 * Asks the server for the steps of a change, and opens their page or shows the problem. `edit` is the text edit that
 * has just made the change, if any. The page then offers to undo it.
 */
export async function showChangePlan(
  session: ServerConnection,
  panels: ChangePanels,
  params: RolloutParams,
  edit?: AppliedEdit,
): Promise<void> {
  const requestParams: RolloutParams = { ...params, offersUndo: edit !== undefined };
  const answer = await session.requestWithProgress<ChangeAnswer | null>(
    l10n.t('Planning the change'),
    changeRequest,
    requestParams,
  );
  if (answer === null) return;
  if ('problem' in answer) await window.showErrorMessage(answer.problem);
  else await panels.open(answer, edit);
}

async function pickDeployed(session: ServerConnection, uri: Uri): Promise<Deployed | undefined> {
  const { choices } = await session.request<DeployedAnswer>(deployedRequest, { uri: uri.toString() });
  const manualItems = [
    { label: l10n.t('A revision of git…'), source: 'revision' },
    { label: l10n.t('A file…'), description: '~/.tiup/storage/cluster/clusters/…/meta.yaml', source: 'file' },
    {
      label: l10n.t('A folder with saved pd-ctl output…'),
      description: 'store.json, config.json',
      source: 'dumps',
    },
  ] as const;
  const detectedItems = choices.map(({ label, detail, deployed }) => ({
    label,
    description: detail,
    deployed,
  }));
  const picked = await window.showQuickPick([...detectedItems, ...manualItems], {
    placeHolder: l10n.t('Where is the deployed version?'),
  });
  if (picked === undefined || 'deployed' in picked) return picked?.deployed;
  return readDeployed({ kind: picked.source, at: await askForRevisionOrPath(picked.source, uri) });
}

async function askForRevisionOrPath(kind: Deployed['kind'], uri: Uri): Promise<string | undefined> {
  if (kind === 'revision')
    return (
      await window.showInputBox({
        prompt: l10n.t('The branch, tag or commit that is deployed'),
        placeHolder: 'origin/main',
        validateInput: (typed) =>
          typed.trim() === '' ? l10n.t('Type a branch, a tag or a commit.') : undefined,
      })
    )?.trim();
  const picked = await window.showOpenDialog({
    defaultUri: Uri.joinPath(uri, '..'),
    canSelectFiles: kind === 'file',
    canSelectFolders: kind === 'dumps',
    ...(kind === 'file' ? { filters: { YAML: ['yaml', 'yml'] } } : {}),
  });
  return picked?.[0]?.toString();
}
