import { tr } from '#core/base';
import type { CliCommand, CommandGroup } from './command';
import { alerts } from './commands/alerts';
import { change } from './commands/change';
import { check } from './commands/check';
import { collect } from './commands/collect';
import { compare } from './commands/compare';
import { demo } from './commands/demo';
import { design } from './commands/design';
import { explain } from './commands/explain';
import { importCluster } from './commands/import';
import { lsp } from './commands/lsp';
import { maintenance } from './commands/maintenance';
import { network } from './commands/network';
import { newCluster } from './commands/new';
import { overview } from './commands/overview';
import { simulate } from './commands/simulate';
import { size } from './commands/size';
import { survive } from './commands/survive';
import { why } from './commands/why';
import { failOnMarkFlag } from './gate';

const groups: readonly CommandGroup[] = [
  {
    title: tr('See how a cluster stands'),
    questions: [
      [overview, tr('How are my clusters, and what needs attention first?')],
      [check, tr('What is wrong in these files?')],
      [survive, tr('Which failures does the cluster survive?')],
      [size, tr('Are the nodes enough, and what do I order by when?')],
      [network, tr('What do requests wait for between sites?')],
    ],
  },
  {
    title: tr('Run it'),
    questions: [
      [simulate, tr('What happens when this zone, machine or link fails?')],
      [maintenance, tr('May I stop these machines, and in which waves?')],
      [why, tr('Why is this store odd, or this Region stuck?')],
      [alerts, tr('Which limits should Prometheus watch?')],
    ],
  },
  {
    title: tr('Change it'),
    questions: [
      [compare, tr('Would another layout or other hardware be better?')],
      [change, tr('How do I apply this edit safely?')],
    ],
  },
  {
    title: tr('Get the files of a cluster'),
    questions: [
      [importCluster, tr('How do I start from a running cluster or a MySQL?')],
      [collect, tr('How do I save the state of a running cluster?')],
      [design, tr('What do I buy for a new cluster?')],
      [newCluster, tr('How do I write a topology for the machines that I have?')],
    ],
  },
  {
    title: tr('Look things up, and connect an editor'),
    questions: [
      [explain, tr('What does this finding, key or setting mean?')],
      [lsp, tr('How does my editor start the language server?')],
    ],
  },
];

/** The commands by what people want to do, each with the question that it answers. */
export const commandGroups: readonly CommandGroup[] = groups.map(({ title, questions }) => ({
  title,
  questions: questions.map(([command, question]) => [withGate(command), question]),
}));

function withGate(command: CliCommand): CliCommand {
  if (command.failsOn === undefined) return command;
  const exits = { findings: tr('the answer has the mark of --fail-on, or a worse one'), ...command.exits };
  return { ...command, flags: [...command.flags, failOnMarkFlag], exits };
}

/** The commands that the help lists, in its order. */
export const listedCommands = commandGroups.flatMap(({ questions }) => questions.map(([command]) => command));

/** Every command. */
export const commands: readonly CliCommand[] = [...listedCommands, demo];
