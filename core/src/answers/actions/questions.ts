/**
 * Decides which printed commands ask a question, and what the user answers. A shell without bracketed paste, such as
 * dash, would give such a command the next pasted line as its answer. So the command ends its block, and what the user
 * must know stands above it. Source: the calls of `tui.Prompt…` in pingcap/tiup, `pkg/cluster/manager`.
 */

import {
  type Language,
  localized,
  type Message,
  message,
  render,
  type Template,
  tr,
  type Wording,
} from '../../base/messages/message';

const answers = {
  editor: tr(
    'edit-config opens an editor. Remove the lines with - and add those with +. Each > is one level of nesting.',
  ),
  saved: tr('Make sure that no key appears twice. Save, close the editor, and answer y.'),
  forced: tr('TiUP warns first. Type “{sentence}” with its full stop, and then answer y.'),
  pruned: tr('TiUP lists the nodes that it will wipe. If they are the right ones, answer y.'),
  confirmed: tr('TiUP asks for confirmation. Answer y to each question.'),
  ssh: tr('TiUP asks for the SSH password. Type it.'),
  login: tr('ssh may ask whether to trust the machine, and for a password.'),
  sql: tr('mysql asks for the password of TiDB’s root. Type it.'),
};

/** The program's own prompt says as much. */
const obviousAnswers = [answers.confirmed, answers.ssh, answers.login, answers.sql];

/** TiUP accepts only this sentence for `scale-in --force`. */
const forcedSentence = 'Yes, I know my data might be lost.';

/** The commands that ask, with their answers in the order of the questions. */
const questions: readonly (readonly [command: RegExp, ...answers: Template[]])[] = [
  [/^tiup cluster edit-config /, answers.editor, answers.saved],
  [/^tiup cluster (?:check|deploy|scale-out) .* --password\b/, answers.ssh],
  [/^tiup cluster scale-in .* --force\b/, answers.forced],
  [/^tiup cluster scale-in (?!.* --force\b)/, answers.confirmed],
  [/^tiup cluster prune /, answers.pruned],
  [/^tiup cluster (?:deploy|scale-out|reload|restart|stop|upgrade|tls) /, answers.confirmed],
  [/^ssh /, answers.login],
  [/^mysql .* -u root -p(?:\s|$)/, answers.sql],
];

/** Splits a command into the comment lines above it and the rest. */
function partsOf(text: string): { readonly comments: string; readonly command: string } {
  const [comments = ''] = /^(?:#.*\n)*/.exec(text) ?? [];
  return { comments, command: text.slice(comments.length) };
}

function answersTo(text: string): Template[] {
  const { command } = partsOf(text);
  return questions.flatMap(([pattern, ...templates]) => (pattern.test(command) ? templates : []));
}

/**
 * Returns the commands with one more entry before each that asks: a shell comment that says what to answer. The
 * command's own comments join that entry.
 */
export function withAnswers(commands: readonly Wording[]): Wording[] {
  return commands.flatMap((text) => {
    const templates = typeof text === 'string' ? answersTo(text) : [];
    if (typeof text !== 'string' || templates.length === 0) return [text];
    const { comments, command } = partsOf(text);
    const answerLines = (language: Language) =>
      templates.map((template) => `# ${render(message(template, { sentence: forcedSentence }), language)}\n`);
    return [localized((language) => (answerLines(language).join('') + comments).trimEnd()), command];
  });
}

/**
 * Takes the comments of `withAnswers` out again, for a first screen. Only the answers that a DBA could get wrong are
 * returned, as sentences.
 */
export function withoutAnswers(commands: readonly string[]): { commands: string[]; sentences: Message[] } {
  const bare = commands.flatMap((text, index) => {
    const isComment = text.split('\n').every((line) => line.startsWith('#'));
    const count = isComment ? answersTo(commands[index + 1] ?? '').length : 0;
    return text.split('\n').slice(count).join('\n') || [];
  });
  const needed = [...new Set(bare.flatMap(answersTo))].filter((one) => !obviousAnswers.includes(one));
  return { commands: bare, sentences: needed.map((one) => message(one, { sentence: forcedSentence })) };
}

/** Splits commands into the blocks that can each be pasted at once. A command that asks is the last of its block. */
export function pasteBlocks(commands: readonly string[]): string[][] {
  const blocks: string[][] = [[]];
  for (const command of commands) {
    blocks.at(-1)?.push(command);
    if (answersTo(command).length > 0) blocks.push([]);
  }
  return blocks.filter(({ length }) => length > 0);
}

/** The words between two blocks. */
export const nextBlock = tr('When that has ended:');
