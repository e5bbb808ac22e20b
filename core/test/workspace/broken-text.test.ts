import { strict as assert } from 'node:assert';
import { render } from '#core/base/messages/message';
import type { Result } from '#core/base/result';
import { change } from '#core/commands/change';
import { simulate } from '#core/commands/simulate';
import { size } from '#core/commands/size';
import { survive } from '#core/commands/survive';
import type { InputFile } from '#core/workspace/files';
import { exampleTopology } from '../examples/topology';

const options = { language: 'en' } as const;
const today = [{ path: 'old.yaml', text: exampleTopology() }];

const commands: Record<string, (files: InputFile[]) => Result<{ readonly warnings?: readonly string[] }>> = {
  size: (files) => size(files, options),
  survive: (files) => survive(files, options),
  simulate: (files) => simulate(files, { ...options, fail: 'zone=z1', seed: 1 }),
  change: (wanted) => change({ today, wanted }, options),
};

const unclosed = (line: number) => new RegExp(`^a\\.yaml.* line ${line}\\b.*This bracket is never closed`);

describe('a file whose text is broken', () => {
  const rows = [
    ['a topology', exampleTopology().replace('- host: 10.0.3.1', '- { host: 10.0.3.1'), unclosed(4)],
    ['a topology that ends early', 'pd_servers: [{ host: 10.0.1.1 }\n', unclosed(1)],
    [
      'a manifest',
      'apiVersion: pingcap.com/v1alpha1\nkind: TidbCluster\nspec: { version: v8.5.0\n',
      unclosed(3),
    ],
    ['no known format', 'servers: [a, b\n', unclosed(1)],
    ['nothing', '', /^a\.yaml is empty/],
    ['only comments', '# To do\n---\n\n', /^a\.yaml has only comments/],
  ] as const;
  for (const [name, text, expected] of rows)
    for (const [command, ask] of Object.entries(commands))
      it(`${command} names the fault of ${name}`, () => {
        const answer = ask([{ path: 'a.yaml', text }]);
        assert.match(
          answer.ok ? (answer.result.warnings?.[0] ?? '') : render(answer.problem, 'en'),
          expected,
        );
      });
});
