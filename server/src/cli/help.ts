import { type Language, tr, translate } from '#core/base';
import { padEnd, width, wrapped } from '#core/model';
import type { CliCommand, CommandGroup, Flag } from './command';
import { commonFlags, versionFlag } from './flags';
import type { Style } from './style';

const helpMessages = {
  purpose: tr('Regionwise checks, sizes and designs TiDB clusters.'),
  start: tr('Start with `regionwise overview` in a folder with TiUP topologies or Kubernetes manifests.'),
  usage: tr('Usage'),
  commands: tr('Commands'),
  flags: tr('Flags'),
  examples: tr('Examples'),
  codes: tr('Exit codes'),
  clean: tr('the command gave its answer, which may still be ▲ or ✕'),
  findings: tr('a check failed; the help of each command says whether and when it exits with 1'),
  unusable: tr('arguments or input that cannot be used'),
  more: tr('`regionwise help COMMAND` describes one command.'),
  plan: tr('`regionwise help plan` lists the keys of a plan file.'),
} as const;

/** The maximum width of a help line in columns, unless a single word is longer. */
export const maxLineWidth = 110;

/** Returns the text of `regionwise --help`. */
export function programHelp(groups: readonly CommandGroup[], style: Style, language: Language): string {
  const usageOf = ({ name, operands }: CliCommand) => `${name} ${operands}`;
  const leftWidth = Math.max(
    ...groups.flatMap(({ questions }) => questions.map(([one]) => width(usageOf(one)))),
  );
  const lines = [
    translate(helpMessages.purpose, language),
    translate(helpMessages.start, language),
    '',
    `${style.strong(translate(helpMessages.usage, language))}  regionwise COMMAND [FLAGS] [PATH…]`,
    '',
    style.strong(translate(helpMessages.commands, language)),
    ...groups.flatMap(({ title, questions }) => [
      `  ${style.strong(translate(title, language))}`,
      ...twoColumnLines(
        questions.map(([command, question]) => [
          padEnd(usageOf(command), leftWidth),
          translate(question, language),
        ]),
      ),
      '',
    ]),
    style.strong(translate(helpMessages.flags, language)),
    ...twoColumnLines(
      [...commonFlags, versionFlag].map((flag) => [flagSyntax(flag), translate(flag.about, language)]),
    ),
    '',
    ...exitCodeLines(helpMessages, style, language),
    '',
    translate(helpMessages.more, language),
    translate(helpMessages.plan, language),
  ];
  return `${lines.join('\n')}\n`;
}

/** Returns the text of `regionwise help COMMAND`. */
export function commandHelp(command: CliCommand, style: Style, language: Language): string {
  const flags = [...command.flags, ...commonFlags].filter(({ hidden }) => hidden !== true);
  const lines = [
    translate(command.about, language),
    '',
    `${style.strong(translate(helpMessages.usage, language))}  regionwise ${command.name} [FLAGS] ${command.operands}`.trimEnd(),
    '',
    style.strong(translate(helpMessages.flags, language)),
    ...twoColumnLines(flags.map((flag) => [flagSyntax(flag), translate(flag.about, language)])),
    ...(command.examples.length === 0 ? [] : ['', style.strong(translate(helpMessages.examples, language))]),
    ...command.examples.flatMap(({ line, about }) => [`  ${line}`, `      ${translate(about, language)}`]),
    '',
    ...exitCodeLines(command.exits, style, language),
  ];
  return `${lines.join('\n')}\n`;
}

function exitCodeLines({ clean, findings }: CliCommand['exits'], style: Style, language: Language): string[] {
  const rows = [
    ['0', translate(clean, language)],
    ...(findings === undefined ? [] : [['1', translate(findings, language)] as const]),
    ['2', translate(helpMessages.unusable, language)],
  ] as const;
  return [style.strong(translate(helpMessages.codes, language)), ...twoColumnLines(rows)];
}

/** Returns a flag as the help shows it, such as `-o, --output DIR`. */
export function flagSyntax({ name, short, placeholder }: Flag): string {
  const long = `--${name}${placeholder === undefined ? '' : ` ${placeholder}`}`;
  return short === undefined ? long : `-${short}, ${long}`;
}

/** Lays out pairs as two indented columns, and wraps the right one. The indent and the gap take 4 characters. */
export function twoColumnLines(rows: readonly (readonly [string, string])[]): string[] {
  const leftWidth = Math.max(0, ...rows.map(([left]) => width(left)));
  return rows.flatMap(([left, right]) =>
    wrapped(right, maxLineWidth - leftWidth - 4).map(
      (line, index) => `  ${padEnd(index === 0 ? left : '', leftWidth)}  ${line}`,
    ),
  );
}
