import {
  CodeLens,
  type Command,
  Disposable,
  EventEmitter,
  commands as editorCommands,
  languages,
  Range,
  type TextDocument,
  Uri,
  workspace,
} from 'vscode';
import { commands, settingsSection } from '../../server/src/protocol/requests';
import type { ReportPanel } from '../webview/panel';
import { escapeIcons } from './commands/pick';
import { LensCommands } from './lens-commands';
import type { Outcomes } from './outcomes';

const clearCommand = 'regionwise.clearSimulation';

/** Moves a simulation by some steps. It takes no index, so that a second click on a lens that is still drawn counts too. */
const stepCommand = '_regionwise.stepSimulation';

/** The context key that is set during a simulation. Only then does the palette offer to clear it. */
const simulatingContextKey = 'regionwise.simulating';

/** Registers the lenses of a displayed simulation: its verdict, its steps, *Clear*, and the state of each section. */
export function registerOutcomeLens(outcomes: Outcomes, reports: ReportPanel): Disposable {
  const changes = new EventEmitter<void>();
  const lensCommands = new LensCommands('outcome');
  return Disposable.from(
    changes,
    lensCommands,
    outcomes.onDidChangeStep(() => changes.fire()),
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
      for (const topology of uri instanceof Uri ? [uri] : outcomes.topologies()) void reports.clear(topology);
    }),
    editorCommands.registerCommand(stepCommand, (uri: Uri, by: number) => {
      const { story, step = 0 } = outcomes.storyAbout(uri) ?? {};
      // The steps go round, so that the end leads back to the start.
      if (story?.steps.length) reports.showStep(uri, (step + by + story.steps.length) % story.steps.length);
    }),
    languages.registerCodeLensProvider('yaml', {
      onDidChangeCodeLenses: changes.event,
      provideCodeLenses: (document) =>
        workspace.getConfiguration(settingsSection, document.uri).get('codeLens.enabled', true)
          ? outcomeLenses(outcomes, document).map((lens) => lensCommands.bindArguments(lens))
          : [],
    }),
  );
}

function outcomeLenses(outcomes: Outcomes, document: TextDocument): CodeLens[] {
  const told = outcomes.storyAbout(document.uri);
  if (told === undefined) return [];
  const { topology, story, step } = told;
  const lens = (line: number, title: string, command: Omit<Command, 'title'>) =>
    new CodeLens(new Range(line, 0, line, 0), { ...command, title: escapeIcons(title) });
  const toFailures = { command: commands.showReport, arguments: [topology, 'failures'] };
  const caption = outcomes.captionOf(document.uri);
  const stepLens = (title: string, by: number) =>
    lens(0, title, {
      command: stepCommand,
      arguments: [topology, by],
      tooltip: story.steps.at((step + by) % story.steps.length)?.tooltip ?? '',
    });
  const now = story.steps[step];
  const firstRow = caption && [
    lens(0, story.lens, { ...toFailures, tooltip: story.statusLine }),
    ...(now ? [stepLens('◀', -1), stepLens(`${now.title} ▶`, 1)] : []),
    lens(0, caption.clear, { command: clearCommand, arguments: [topology] }),
  ];
  return [
    ...(firstRow ?? []),
    ...outcomes
      .sectionsIn(document)
      // A section that begins on the first line leaves that row to the verdict.
      .flatMap(({ line, titles }) =>
        titles.map((title) => lens(Math.max(line, firstRow ? 1 : 0), title, toFailures)),
      ),
  ];
}

/** Returns the server's lenses, without those of the first line and of the sections that a simulation has taken. */
export function lensesBesideOutcome(
  outcomes: Outcomes,
  document: TextDocument,
  lenses: CodeLens[],
): CodeLens[] {
  const taken = [
    ...(outcomes.captionOf(document.uri) ? [{ line: 0, lastLine: 0 }] : []),
    ...outcomes.sectionsIn(document),
  ];
  return lenses.filter(({ range: { start } }) =>
    taken.every(({ line, lastLine }) => start.line < line || start.line > lastLine),
  );
}
