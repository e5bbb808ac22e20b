import type { CancellationToken } from 'vscode-languageserver';
import { tr, translate } from '#core/base';
import { readDeployed } from '../../protocol/read-deployed';
import type { Deployed } from '../../protocol/requests';
import { deployedChoices } from '../documents/deployed';
import { answerChange } from '../requests/change-plan';
import { languageOf, type Session } from '../session';
import { chooseItem } from './choose';
import { showMessage, showNoResult } from './show-message';
import { fileStem, showPage } from './show-page';
import { topologyForCommand } from './topology';

const messages = {
  which: tr('Where is the deployed version?'),
  none: tr(
    'No deployed version was found. Commit it to git, or put TiUP’s meta.yaml or a folder `state` with pd-ctl output beside this file.',
  ),
};

/**
 * Runs `regionwise.compareDeployed [uri, deployed]`. It opens, as Markdown, the steps that lead from the deployed
 * version of a cluster to the text in the editor.
 */
export async function compareDeployed(
  session: Session,
  [uriArgument, deployedArgument]: readonly unknown[],
  token: CancellationToken,
): Promise<void> {
  const document = await topologyForCommand(session, uriArgument);
  if (document === undefined) return;
  const { uri, path } = document;
  const deployed = readDeployed(deployedArgument) ?? (await chooseDeployed(session, uri));
  if (deployed === undefined) return;
  const answer = await answerChange(session, { uri, deployed }, token);
  if (answer === null) return showNoResult(session, token);
  if ('problem' in answer) return showMessage(session, 'error', answer.problem);
  // Use a unique name, because the user may have ticked off steps in an earlier file.
  const name = `${fileStem(path)}-change-${crypto.randomUUID().slice(0, 8)}.md`;
  await showPage(session, { name, text: answer.markdown, external: false });
}

async function chooseDeployed(session: Session, uri: string): Promise<Deployed | undefined> {
  const language = languageOf(session, uri);
  const { choices } = await deployedChoices(session, { uri });
  if (choices.length === 0) showMessage(session, 'warning', translate(messages.none, language));
  return (await chooseItem(session, translate(messages.which, language), choices))?.deployed;
}
