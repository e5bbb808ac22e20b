import {
  CodeLens,
  Disposable,
  EventEmitter,
  commands as editorCommands,
  languages,
  Range,
  Uri,
  workspace,
} from 'vscode';
import { commands, settingsSection } from '../../server/src/protocol/requests';
import type { Outcomes } from './outcomes';

const clearCommand = 'regionwise.clearSimulation';

/** The context key that is set during a simulation. Only then does the palette offer to clear it. */
const simulatingContextKey = 'regionwise.simulating';

/** Registers two lenses on the first line of a topology whose simulation is displayed: its verdict, and *Clear*. */
export function registerOutcomeLens(outcomes: Outcomes, clear: (uri: Uri) => void): Disposable {
  const changes = new EventEmitter<void>();
  return Disposable.from(
    changes,
    outcomes.onDidChange(() => {
      changes.fire();
      void editorCommands.executeCommand(
        'setContext',
        simulatingContextKey,
        outcomes.topologies().length > 0,
      );
    }),
    // From the command palette there is no argument, and all simulations are cleared.
    editorCommands.registerCommand(clearCommand, (uri: unknown) => {
      for (const topology of uri instanceof Uri ? [uri] : outcomes.topologies()) clear(topology);
    }),
    languages.registerCodeLensProvider('yaml', {
      onDidChangeCodeLenses: changes.event,
      provideCodeLenses: ({ uri }) => {
        const isEnabled = workspace.getConfiguration(settingsSection, uri).get('codeLens.enabled', true);
        // The caption has the titles of the two lenses.
        const caption = isEnabled ? outcomes.captionOf(uri) : undefined;
        const lens = (title: string, command: string, ...extraArgs: string[]) =>
          new CodeLens(new Range(0, 0, 0, 0), { title, command, arguments: [uri, ...extraArgs] });
        return (
          caption && [lens(caption.lens, commands.showReport, 'failures'), lens(caption.clear, clearCommand)]
        );
      },
    }),
  );
}

/**
 * Returns the server's lenses. While a simulation's lenses occupy the first line, the server's lenses on that line are
 * dropped.
 */
export function lensesBesideOutcome(outcomes: Outcomes, uri: Uri, lenses: CodeLens[]): CodeLens[] {
  return outcomes.captionOf(uri) === undefined ? lenses : lenses.filter(({ range }) => range.start.line > 0);
}
