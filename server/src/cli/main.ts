/** This is the entry point of the command line. It connects the commands to the real process, and reports crashes. */

import { isMainThread } from 'node:worker_threads';
import { type Message, message, render } from '#core/base';
import { errorCodeOrMessage } from '../files/read-text';
import { exitCode } from './exit';
import { languageOf } from './language';
import { cliMessages } from './messages';
import { workAsThread } from './overview/threads';
import { run } from './run';
import { processTerminal } from './terminal';

const argv = process.argv.slice(2);

// Only `overview` has workers. Its name is tested first, so that no other command loads Node's module for threads.
if (argv[0] === 'overview' && !isMainThread) void workAsThread();
else runAsProcess();

/**
 * Records an exit code, keeping the highest. `process.exit` is avoided because it drops output still buffered for a
 * pipe.
 */
function raiseExitCode(code: number): void {
  process.exitCode = Math.max(Number(process.exitCode ?? exitCode.clean), code);
}

function runAsProcess(): void {
  /** The terminal of this process. It calls the given function if it cannot write to standard output. */
  const terminal = processTerminal((error) =>
    reportFailure(message(cliMessages.outputBroken, { reason: errorCodeOrMessage(error) })),
  );

  function reportFailure(message: Message): void {
    terminal.err(`regionwise: ${render(message, languageOf(argv, process.env))}\n`);
    raiseExitCode(exitCode.unusable);
  }

  /** Reports an unexpected error with exit code 2. Prints the stack trace only if `REGIONWISE_DEBUG` is set. */
  function reportCrash(error: unknown): void {
    const reason = error instanceof Error ? error.message : String(error);
    reportFailure(message(cliMessages.crashed, { reason }));
    if (process.env.REGIONWISE_DEBUG && error instanceof Error) terminal.err(`${error.stack}\n`);
  }

  process.on('uncaughtException', reportCrash);
  process.on('unhandledRejection', reportCrash);

  run(argv, terminal)
    .finally(() => terminal.ticker?.setPaused(true))
    .then(raiseExitCode, reportCrash);
}
