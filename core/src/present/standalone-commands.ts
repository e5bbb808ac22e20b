/**
 * Makes the commands of a step work without the steps before it. A list of steps defines each shell variable and
 * function only once, in the `setup` of the first step that needs it, but a screen may leave that step out.
 */

import { withoutAnswers } from '../answers/actions/questions';
import { callsFunction, variablesIn } from '../answers/actions/setup';
import { type Message, message, tr } from '../base/messages/message';
import type { NextStep } from '../model/results/next-step';

type Script = Pick<NextStep, 'commands' | 'setup'>;

const nameOf = (definition: string) => /^(?:export )?(\w+)/.exec(definition)?.[1] ?? '';
/** A guard stops a script while a variable has no value. */
const isGuard = (definition: string) => /^export (\w+)="\$\{\1:\?.*\}"$/.test(definition);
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

/** Matches a comment, a condition or a loop. */
const scriptSyntax = /(?:^|\s)#\s|^ *(?:if|for|while|until) /m;

/** The placeholders that need a sentence. Any other is named after its variable, such as `<your-table>`. */
const placeholders = [
  {
    variable: /(?<=tiup.*)\$\{CLUSTER(?::\?)?\}/gi,
    placeholder: '<cluster-name>',
    about: tr('Replace {placeholder} with the name that `tiup cluster list` shows.'),
  },
  {
    variable: /(?<=:\/\/)\$\{PD(?::\?)?\}/g,
    placeholder: '<pd-address>',
    about: tr('Replace {placeholder} with the HOST:PORT of a PD member.'),
  },
];

/**
 * Puts a placeholder in the place of each `${NAME}`. A shell reads it as the input from a file that does not exist, and
 * runs nothing. Within quotes, it is no valid SQL, name or size. A `${NAME:?}` may be a secret, for which any text is valid,
 * so it stays.
 */
function withPlaceholders(command: string): string {
  return placeholders
    .reduce((text, { variable, placeholder }) => text.replace(variable, placeholder), command)
    .replace(
      /(?<!\\)\$\{([A-Z][A-Z\d_]*)\}/g,
      (_, name: string) => `<your-${name.toLowerCase().replaceAll('_', '-')}>`,
    );
}

/** Returns the sentences on those placeholders of `commands` that the `earlier` commands do not have. */
export function placeholderSentences(commands: readonly string[], earlier: readonly string[]): Message[] {
  return placeholders.flatMap(({ placeholder, about }) => {
    const hasIt = (command: string) => command.includes(placeholder);
    return commands.some(hasIt) && !earlier.some(hasIt) ? message(about, { placeholder }) : [];
  });
}

/**
 * Returns commands that a DBA would type, with values or placeholders in place of their variables, and the sentences that
 * replace their comments. It is undefined if the step is a script, or needs a function other than plain calls of `pd`.
 * `setup` must have all that the commands use.
 */
export function standaloneCommands(script: Script): { commands: string[]; sentences: Message[] } | undefined {
  const { setup = [] } = script;
  const { commands, sentences } = withoutAnswers(script.commands);
  if (commands.some((command) => scriptSyntax.test(command))) return undefined;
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
  const keepsVariables = !needed.every(isGuard) || filled.some((command) => command.includes('<<'));
  return { commands: keepsVariables ? [...needed, ...filled] : filled.map(withPlaceholders), sentences };
}
