/**
 * Makes the commands of a step work without the steps before it. A list of steps defines each shell variable and
 * function only once, in the `setup` of the first step that needs it, but a screen may leave that step out.
 */

import { callsFunction, variablesIn } from '../answers/actions/setup';
import type { NextStep } from '../model/results/next-step';

type Script = Pick<NextStep, 'commands' | 'setup'>;

const nameOf = (definition: string) => /^(?:export )?(\w+)/.exec(definition)?.[1] ?? '';
/** Returns what the guard of an unknown variable tells the user to put into it. */
const hintOf = (definition: string) => /^export \w+="\$\{\w+:\?(.+)\}"$/.exec(definition)?.[1];
const isFunction = (definition: string) => /^\w+\(\)/.test(definition);

function uses(texts: readonly string[], definition: string): boolean {
  const name = nameOf(definition);
  return isFunction(definition) ? callsFunction(texts, name) : variablesIn(texts).includes(name);
}

/** Returns those of the definitions that the commands use, also through a function. */
function usedBy(commands: readonly string[], definitions: readonly string[]): string[] {
  const used = new Set<string>();
  for (let count = -1; count < used.size; ) {
    count = used.size;
    for (const definition of definitions) if (uses([...commands, ...used], definition)) used.add(definition);
  }
  return definitions.filter((definition) => used.has(definition));
}

/**
 * Maps each of the `shown` steps to a copy whose `setup` has what no shown step before it defines. With `each`, every
 * step gets all that it needs.
 */
export function withOwnSetup<Step extends Script>(
  steps: readonly Step[],
  shown: readonly Step[] | 'each',
): Map<Step, Step> {
  const known = new Map<string, string>();
  const printed = new Map<string, string>();
  const copies = new Map<Step, Step>();
  for (const step of steps) {
    for (const definition of step.setup ?? []) known.set(nameOf(definition), definition);
    if (shown !== 'each' && !shown.includes(step)) continue;
    // A step may define what only later steps use, so that all definitions stand in one block.
    const used = usedBy(step.commands, [...known.values()]);
    const setup = [...known.values()].filter(
      (one) =>
        (used.includes(one) || (shown !== 'each' && step.setup?.includes(one))) &&
        printed.get(nameOf(one)) !== one,
    );
    if (shown !== 'each') for (const definition of setup) printed.set(nameOf(definition), definition);
    copies.set(step, { ...step, setup });
  }
  return copies;
}

/** Returns true for a line of `standaloneCommands` that only says what to put into a variable. */
export function isHint(line: string): boolean {
  return /^# [A-Z][A-Z\d_]*: .*$/.test(line);
}

/**
 * Returns commands that need no shell function, with the known values in place of their variables. It is undefined if
 * the step needs a function, except for plain calls of `pd`. `setup` must have all that the commands use.
 */
export function standaloneCommands({ commands, setup = [] }: Script): string[] | undefined {
  const functions = setup.filter(isFunction);
  const pdCtl = /^pd\(\).*\n +(.*) "\$@"/.exec(functions.find((one) => nameOf(one) === 'pd') ?? '')?.[1];
  // A call whose result decides what runs next needs the function, because pd-ctl itself never fails.
  const plain = commands.map((command) =>
    pdCtl === undefined ? command : command.replace(/^pd (?!.*(?:&&|\|))/gm, () => `${pdCtl} `),
  );
  if (functions.some((one) => uses(plain, one))) return undefined;
  const values = new Map(
    setup.flatMap((one) => (/^\w+=[\w.:/-]+$/.test(one) ? [[nameOf(one), one.replace(/^\w+=/, '')]] : [])),
  );
  const filled = plain.map((command) =>
    command.includes("<<'EOF'")
      ? command
      : command.replace(/(?<!\\)\$\{(\w+)(?::\?)?\}/g, (whole, name: string) => values.get(name) ?? whole),
  );
  const needed = setup.filter((one) => uses(filled, one));
  const hints = new Map(needed.flatMap((one) => (hintOf(one) ? [[nameOf(one), hintOf(one)]] : [])));
  if (filled.some((command) => command.includes('<<'))) return [...needed, ...filled];
  // The shell refuses a command while its `${NAME:?}` is unset, so a comment can take the place of the guard.
  return [
    ...needed.map((one) => (hints.has(nameOf(one)) ? `# ${nameOf(one)}: ${hints.get(nameOf(one))}` : one)),
    ...filled.map((command) =>
      command.replace(/(?<!\\)\$\{(\w+)\}/g, (whole, name: string) =>
        hints.has(name) ? `\${${name}:?}` : whole,
      ),
    ),
  ];
}
