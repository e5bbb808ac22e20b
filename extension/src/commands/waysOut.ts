/** The messages with which a command ends that cannot go on. Their buttons lead on. */
import { commands as editorCommands, l10n, type Uri, window, workspace } from 'vscode';
import { commands } from '../../../server/src/protocol/requests';
import { showLogCommand } from '../status';

/** The commands that only the extension has. */
export const importCommand = 'regionwise.importClipboard';
export const sampleCommand = 'regionwise.openSample';
export const whatIfCommand = 'regionwise.openWhatIf';
export const restartCommand = 'regionwise.restartServer';

/** Says what is missing, and offers the ways to a first cluster. */
export function offerFirstCluster(message: string): undefined {
  return offer(window.showInformationMessage, message, [
    { title: l10n.t('New Topology…'), command: commands.newTopology },
    { title: l10n.t('Import from Clipboard'), command: importCommand },
    { title: l10n.t('Open a Sample'), command: sampleCommand },
  ]);
}

/** Says that something went wrong whose cause is in the log. */
export function offerLog(message: string): undefined {
  return offer(window.showErrorMessage, message, [
    { title: l10n.t('Show Log'), command: showLogCommand },
    { title: l10n.t('Restart Language Server'), command: restartCommand },
  ]);
}

/** Says that the editor refused to create or to change a file. */
export function showNotWritten(file: Uri): undefined {
  const name = workspace.asRelativePath(file);
  void window.showErrorMessage(
    l10n.t('{0} could not be written. Check that it and its folder are writable, and try again.', name),
  );
  return undefined;
}

interface Button {
  readonly title: string;
  readonly command: string;
}

/** The command does not wait: nobody may ever close the message. */
function offer(
  show: (message: string, ...buttons: Button[]) => Thenable<Button | undefined>,
  message: string,
  buttons: readonly Button[],
): undefined {
  void show(message, ...buttons).then((button) => button && editorCommands.executeCommand(button.command));
  return undefined;
}
