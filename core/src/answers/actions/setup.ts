/**
 * Builds the setup lines that are printed above a block of shell commands. They define the variables and shell
 * functions that the commands use.
 */

import { once, remembered } from '../../base/collections/remembered';
import {
  localized,
  type Message,
  message,
  render,
  type Template,
  tr,
  translate,
  verbatim,
  type Wording,
} from '../../base/messages/message';
import { sanitizeLine } from '../../base/messages/sanitize';
import type { ClusterAccess } from './action';
import { generalFunctions } from './functions/general';
import type { ShellFunctions } from './functions/shell-function';
import { checkFunctions } from './planned-stop/check-functions';
import { downWord } from './planned-stop/names';
import { rowFunctions } from './planned-stop/row-functions';
import { waitFunctions } from './planned-stop/wait-functions';
import { pdPodName } from './pods';
import { hostPort, shellWord } from './shell';

const messages = {
  context: tr('set it to the context that has this object, as in kubectl config get-contexts'),
  clusterName: tr('set it as in tiup cluster list, or give regionwise --cluster-name'),
  pdAddress: tr('set it to the HOST:PORT of a PD member'),
  pdPod: tr('set it to the name of a PD Pod'),
};

/** Shell commands that reach the cluster by the same names and addresses. */
export interface CommandBlock {
  readonly commands: readonly Wording[];
  readonly access: ClusterAccess;
}

const shellFunctions: ShellFunctions = {
  ...waitFunctions,
  ...checkFunctions,
  ...rowFunctions,
  ...generalFunctions,
};

/** Removes a `<<'EOF'` here-document from a command, because the shell expands nothing inside it. */
function withoutQuotedHeredoc(command: string): string {
  return command.replace(/<<'EOF'.*?(?:\nEOF\n|$)/gs, '');
}

/** Matches a word at the start of a command. `within MINUTES` runs the rest of its line as a command. */
const commandWord =
  /\b[a-z_]+(?= |$)(?<=(?:^ *|\$\(|[|;&{] |\b(?:if|until|while|do|then|within \d+) )[a-z_]+)/gm;

function wordsCalledBy(command: string): string[] {
  return withoutQuotedHeredoc(command).match(commandWord) ?? [];
}

/** Returns true if one of the commands calls the shell function `name`. */
export function callsFunction(commands: readonly string[], name: string): boolean {
  return commands.some((command) => command.includes(name) && wordsCalledBy(command).includes(name));
}

/** Returns the name of each `${NAME}` and `${NAME:?}` that the shell expands in the commands. */
export function variablesIn(commands: readonly string[]): string[] {
  return commands.flatMap((text) =>
    [...withoutQuotedHeredoc(text).matchAll(/(?<!\\)\$\{([A-Z][A-Z0-9_]*)(?::\?)?\}/g)].map(
      ([, name = '']) => name,
    ),
  );
}

/** Returns the definition of each function, with what it uses. They are written on demand, and once for each access. */
const functionsFor = remembered((access: ClusterAccess) =>
  Object.entries(shellFunctions).map(([name, { about, body }]) => ({
    name,
    written: once(() => {
      const text = localized((language) => {
        const lines = body(access, language).map((line) => `  ${sanitizeLine(line)}`);
        // An interactive zsh would run a comment as a command, so the description is an argument of `:`.
        return [`${name}() { : ${shellWord(translate(about, language))}`, ...lines, '}'].join('\n');
      });
      const english = render(text, 'en');
      return {
        text,
        calls: new Set(wordsCalledBy(english.replace(/.*\n/, ''))),
        variables: variablesIn([english]),
      };
    }),
  })),
);

/** Returns the definitions that a block needs, by name: variables first, then functions. */
function definitionsOf({ commands, access }: CommandBlock): Map<string, Wording> {
  const functions: [name: string, text: Wording][] = [];
  const texts = commands.map((command) => (typeof command === 'string' ? command : render(command, 'en')));
  const called = new Set(texts.flatMap(wordsCalledBy));
  const used = new Set(variablesIn(texts));
  for (const { name, written } of functionsFor(access)) {
    if (!called.has(name)) continue;
    const { text, calls, variables } = written();
    functions.unshift([name, text]);
    for (const callee of calls) called.add(callee);
    for (const variable of variables) used.add(variable);
  }
  return new Map([...[...used].map((name) => [name, variableLine(name, access)] as const), ...functions]);
}

/** Returns the line that sets a variable. If the files give no value, the line stops the script until the user sets it. */
function variableLine(name: string, access: ClusterAccess): Wording {
  const { pdAddress = '', version, platform } = access;
  if (name === 'DOWN') return sanitizeLine(`DOWN=${downWord(access)}`);
  if (name === 'EVICTED') return `EVICTED=${shellWord(access.evictedStores?.join(',') ?? '')}`;
  const pdVariable = access.operator === 'v2' ? access.podVariables?.get(pdAddress) : undefined;
  if (name === 'PD' && pdVariable !== undefined) return `PD="\${${pdVariable}:?}"`;
  const pdMember = platform === 'kubernetes' ? pdPodName(access) : hostPort(pdAddress);
  const value = name === 'PD' ? pdMember : name === 'VERSION' ? version : '';
  if (value !== '') return sanitizeLine(`${name}=${shellWord(value)}`);
  const isContext = [...(access.contexts?.values() ?? [])].includes(name);
  const hints: Readonly<Record<string, Template | undefined>> = {
    CLUSTER: platform === 'tiup' ? messages.clusterName : undefined,
    PD: platform === 'kubernetes' ? messages.pdPod : messages.pdAddress,
  };
  const template = isContext ? messages.context : hints[name];
  const hint = template ? message(template) : '';
  return message(verbatim(`export ${name}="\${${name}:?{hint}}"`), { hint });
}

/** Returns the lines to run before the commands of `block`. */
export function setupLines(block: CommandBlock): Wording[] {
  return [...definitionsOf(block).values()];
}

/**
 * Returns the setup lines that all blocks share, and the commands of each block. A definition may differ between
 * blocks: for example, `${PD}` changes when that PD member is replaced. Such a definition is not shared, but put at the
 * top of each block that uses it. Thus no block depends on which block ran before it.
 */
export function sharedSetup(blocks: readonly CommandBlock[]): {
  readonly setup: Wording[];
  readonly commands: Wording[][];
} {
  const divided = dividedDefinitions(blocks);
  const shared = new Map(divided.flatMap((block) => block.shared));
  const sharedLines = (areFunctions: boolean) =>
    [...shared].flatMap(([name, line]) => (name in shellFunctions === areFunctions ? line : []));
  return {
    setup: [...sharedLines(false), ...sharedLines(true)],
    commands: divided.map(({ commands }) => commands),
  };
}

/** Returns for each block the definitions on which all blocks agree, and its commands below the other definitions. */
function dividedDefinitions(blocks: readonly CommandBlock[]) {
  const definitionsByBlock = blocks.map((block) => [...definitionsOf(block)]);
  const inEnglish = remembered((line: Message) => render(line, 'en'));
  const texts = new Map<string, string>();
  const differing = new Set<string>();
  for (const [name, line] of definitionsByBlock.flat()) {
    const text = typeof line === 'string' ? line : inEnglish(line);
    if ((texts.get(name) ?? text) !== text) differing.add(name);
    texts.set(name, text);
  }
  return definitionsByBlock.map((definitions, index) => ({
    shared: definitions.filter(([name]) => !differing.has(name)),
    commands: [
      ...definitions.flatMap(([name, line]) => (differing.has(name) ? line : [])),
      ...(blocks[index]?.commands ?? []),
    ],
  }));
}
