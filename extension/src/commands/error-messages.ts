/**
 * Shows the messages of a command that cannot continue, with buttons for what to do next. The functions return
 * undefined, so that a command can show a message and return no result in one statement.
 */
import { commands as editorCommands, l10n, type Uri, window, workspace } from 'vscode';
import { commands } from '../../../server/src/protocol/requests';
import { showLogCommand } from '../status';

/** The ids of four commands that only the extension implements. The language server does not know them. */
export const importCommand = 'regionwise.importClipboard';
export const sampleCommand = 'regionwise.openSample';
export const whatIfCommand = 'regionwise.openWhatIf';
export const restartCommand = 'regionwise.restartServer';

/** Shows a message with buttons for the ways to create a first cluster. */
export function offerFirstCluster(message: string): undefined {
  return offer(window.showInformationMessage, message, [
    { title: l10n.t('New Topology…'), command: commands.newTopology },
    { title: l10n.t('Import from Clipboard'), command: importCommand },
    { title: l10n.t('Open a Sample'), command: sampleCommand },
  ]);
}

/** Shows an error with buttons that open the log and restart the server. */
export function showErrorWithLogButton(message: string): undefined {
  return offer(window.showErrorMessage, message, [
    { title: l10n.t('Show Log'), command: showLogCommand },
    { title: l10n.t('Restart Language Server'), command: restartCommand },
  ]);
}

/** Shows an error message for a file that VS Code refused to create or change. */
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

/** Shows a message with command buttons. It does not wait for the answer, because the user may never close the message. */
function offer(
  show: (message: string, ...buttons: Button[]) => Thenable<Button | undefined>,
  message: string,
  buttons: readonly Button[],
): undefined {
  void show(message, ...buttons).then((button) => button && editorCommands.executeCommand(button.command));
  return undefined;
}
