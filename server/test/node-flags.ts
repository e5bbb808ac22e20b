import { v8Flags } from '../../tools/v8-flags.cjs';

/**
 * The flags of Node for the commands and servers that tests start. Benchmarks and installed packages run without flags,
 * as users do.
 */
export const nodeFlags: readonly string[] =
  process.env.TESTS_FOLDER && !process.env.REGIONWISE_SERVER && !process.env.REGIONWISE_BIN
    ? v8Flags.startedByTest
    : [];
