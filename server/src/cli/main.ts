import { type Message, message, render } from '#core/base';
import { reasonOf } from '../files/read-text';
import { exitCode } from './exit';
import { languageOf } from './language';
import { words } from './messages';
import { run } from './run';
import { processTerminal } from './terminal';

const argv = process.argv.slice(2);

const terminal = processTerminal((error) => fail(message(words.outputBroken, { reason: reasonOf(error) })));

/** The worst code counts. Not `process.exit`: it would cut off what a pipe has not taken yet. */
function end(code: number): void {
  process.exitCode = Math.max(Number(process.exitCode ?? exitCode.clean), code);
}

function fail(message: Message): void {
  terminal.err(`regionwise: ${render(message, languageOf(argv, process.env))}\n`);
  end(exitCode.unusable);
}

/** Whatever slips through: said in a sentence, never as a stack trace, and never as a finding's exit code. */
function crashed(error: unknown): void {
  const reason = error instanceof Error ? error.message : String(error);
  fail(message(words.crashed, { reason }));
  if (process.env.REGIONWISE_DEBUG && error instanceof Error) terminal.err(`${error.stack}\n`);
}

process.on('uncaughtException', crashed);
process.on('unhandledRejection', crashed);

run(argv, terminal).then(end, crashed);
