import { createRequire } from 'node:module';
import { join } from 'node:path';
import { tr } from '#core/base';
import type { CliCommand } from '../command';

/** `regionwise lsp --stdio` starts the language server, which is a separate bundle. */
export const lsp: CliCommand = {
  name: 'lsp',
  operands: '--stdio',
  about: tr('start the language server (for editors)'),
  examples: [
    {
      line: 'regionwise lsp --stdio',
      about: tr('speak the Language Server Protocol over standard input and output'),
    },
  ],
  flags: [
    {
      name: 'stdio',
      type: 'switch',
      about: tr('over standard input and output'),
    },
    { name: 'clientProcessId', type: 'text', hidden: true, about: tr('the editor') },
  ],
  exits: {
    clean: tr('the editor shut it down'),
    findings: tr('the connection was lost'),
  },
  run: async () => {
    // Loading the bundle starts the server, which runs until the editor stops it. The server takes its transport from
    // the command line arguments, so they must include `--stdio`.
    if (!process.argv.includes('--stdio')) process.argv.push('--stdio');
    createRequire(__filename)(join(__dirname, '../server/bin/server.cjs'));
    return {};
  },
};
