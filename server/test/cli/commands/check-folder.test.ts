import { strict as assert } from 'node:assert';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { exampleTopology } from '../../../../core/test/examples/topology';
import { runInProcess } from '../in-process';

describe('check on a folder, without --all', () => {
  const rows = [
    ['checks', 'tiflash-wn.toml', 'x =\n', /tiflash-wn\.toml:1:/],
    ['names', 'tiflash-learner.toml', 'x = 1\n', /tiflash-learner\.toml was not understood/],
    ['skips', 'tidb-lightning.toml', 'x =\n', /^No findings in 1 file\n$/],
    ['skips', 'update.toml', 'x =\n', /^No findings in 1 file\n$/],
    // By default TiKV may take 75 % of the memory, and TiDB 80 %.
    ['prints the note on memory for', 'topology.yaml', exampleTopology(), /155 %(?!.*--all)/s],
  ] as const;
  for (const [does, name, text, expected] of rows)
    it(`${does} ${name}`, async () => {
      const cwd = mkdtempSync(join(tmpdir(), 'regionwise-folder-'));
      writeFileSync(join(cwd, 'topology.yaml'), exampleTopology({ tidb: ['10.0.1.2', '10.0.2.2'] }));
      writeFileSync(join(cwd, name), text);
      const { out } = await runInProcess({ args: ['check', '.'], cwd, env: {} });
      rmSync(cwd, { recursive: true });
      assert.match(out, expected);
    });
});
