/**
 * The flags of Node for the commands and servers that tests start. They live for seconds and have no idle core, so V8's
 * optimizer and its collector would cost more than they save. Benchmarks and installed packages run without flags, as
 * users do.
 */
export const nodeFlags: readonly string[] =
  process.env.TESTS_FOLDER && !process.env.REGIONWISE_SERVER && !process.env.REGIONWISE_BIN
    ? [
        '--no-turbo-inlining',
        '--interrupt-budget=2000000',
        '--min-semi-space-size=16',
        '--initial-old-space-size=256',
        '--single-threaded-gc',
      ]
    : [];
