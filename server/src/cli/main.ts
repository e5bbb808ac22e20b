import { type Message, message, render } from '#core/base';
import { reasonOf } from '../files/read-text';
import { exitCode } from './exit';
import { languageOf } from './language';
import { words } from './messages';
import { run } from './run';
import { processTerminal } from './terminal';

const argv = process.argv.slice(2);

const terminal = processTerminal((error) => fail(message(words.outputBroken, { reason: reasonOf(error) })));

/**
 * Records an exit code, keeping the highest. `process.exit` is avoided because it drops output still buffered for a
 * pipe.
 */
function end(code: number): void {
  process.exitCode = Math.max(Number(process.exitCode ?? exitCode.clean), code);
}

function fail(message: Message): void {
  terminal.err(`regionwise: ${render(message, languageOf(argv, process.env))}\n`);
  end(exitCode.unusable);
}

/** Reports an unexpected error with exit code 2. Prints the stack trace only if `REGIONWISE_DEBUG` is set. */
function crashed(error: unknown): void {
  const reason = error instanceof Error ? error.message : String(error);
  fail(message(words.crashed, { reason }));
  if (process.env.REGIONWISE_DEBUG && error instanceof Error) terminal.err(`${error.stack}\n`);
}

process.on('uncaughtException', crashed);
process.on('unhandledRejection', crashed);

run(argv, terminal).then(end, crashed);
