/** A law over small designs: `design --output` writes the recommended one, and `check` finds nothing in its files. */

import { strict as assert } from 'node:assert';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { runInProcess } from '../in-process';

const [tiny, growing] = ['--data 20GB --qps 100', '--data 850GB --qps 1k --growth 50%'];
const requests = [
  [`${growing} --survive zone`, ''],
  [`${tiny} --environment test --survive zone --platform kubernetes`, ''],
  [`${tiny} --survive host --horizon 3m`, ' @all'],
  [`${growing} --environment test`, ' @all'],
  [`${growing} --survive zone --catalogue aws --platform kubernetes`, ' @all'],
  [`${tiny} --survive host --catalogue gcp`, ' @all'],
] as const;

describe('design --output', () => {
  for (const [request, tag] of requests)
    it(`writes the recommended design, without an error or a warning: ${request}${tag}`, async () => {
      const cwd = mkdtempSync(join(tmpdir(), 'regionwise-output-'));
      const output = async (line: string) => {
        const texts: string[] = [];
        const args = `${line} --today 2027-01-05`.split(' ');
        await runInProcess({ args, cwd, env: { LC_ALL: 'C' }, onOut: (text) => texts.push(text) });
        return texts.join('');
      };
      try {
        const screen = await output(`design ${request} --output out`);
        // Any other design is named as "The design “…” is now in the folder".
        assert.match(screen, /files in “out”/);
        const { files } = JSON.parse(await output('check out --format json'));
        const findings: { severity: string }[] = files.flatMap(
          (file: { findings: unknown }) => file.findings,
        );
        assert.deepEqual(
          findings.filter(({ severity }) => severity === 'error' || severity === 'warning'),
          [],
        );
      } finally {
        rmSync(cwd, { recursive: true });
      }
    });
});
