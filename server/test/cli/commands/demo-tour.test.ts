import { strict as assert } from 'node:assert';
import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { runInProcess } from '../in-process';

describe('the tour of `npm start`', () => {
  const topology = 'samples/one-letter/topology.yaml';
  const { scripts }: { scripts: { start: string } } = JSON.parse(readFileSync('package.json', 'utf8'));
  const start = scripts.start.slice(scripts.start.indexOf(' demo ') + 1);
  let cwd: string;
  /** The output of the tour, once a test has run it. */
  let shown: string | undefined;
  const run = (line: string) => runInProcess({ args: line.split(' '), cwd, env: {} });
  const read = (path: string) => readFileSync(join(cwd, path), 'utf8');

  beforeEach(() => {
    cwd = mkdtempSync(join(tmpdir(), 'regionwise-tour-'));
    for (const sample of ['samples/one-letter', 'samples/six-stores'])
      cpSync(sample, join(cwd, sample), { recursive: true });
  });
  afterEach(() => rmSync(cwd, { recursive: true }));

  it('shows a mistake, the loss of a zone before and after its fix, and the size, and changes no file @all', async () => {
    const { code, out, err } = await run(start);
    shown = out;
    assert.deepEqual({ code, err }, { code: 0, err: '' });
    assert.match(out, /1\. A mistake\n.*config\/unknown-key.*✕ Losing one zone.*\n2\. /s);
    assert.match(
      out,
      /- +replication\.location-label: .*\n +\+ +replication\.location-labels: .*\n✓ Survives/,
    );
    assert.match(
      out,
      /2\. A failure\n.*--fail zone=z1 --regions\n✕ .*lose the majority.*1 of 3, offline.*\n3\. /s,
    );
    assert.match(
      out,
      /4\. The same failure.*✓ The cluster survives the loss of zone z1.*2 of 3, online.*5\. The size\n/s,
    );
    assert.match(
      out,
      /4\. The same failure.*\n {2}Every Region keeps.*\nWhy\n.*\nIf this happens\n.*5\. The size/s,
    );
    assert.match(read('out/report.html'), /The cluster survives the loss of zone z1/);
    assert.equal(read(topology), readFileSync(topology, 'utf8'));
  });

  it('shows the answers of the commands that it names @all', async () => {
    shown ??= (await run(start)).out;
    const steps = shown.split(/^(?:\d\. |Try it ).*\n/m).slice(1, -1);
    assert.equal(steps.length, 5);
    for (const step of steps) {
      const [command = '', ...lines] = step.trimEnd().split('\n');
      const { out } = await run(command.replace('$ npx regionwise ', ''));
      if (command.endsWith('--fix')) assert.match(read(topology), /location-labels:/);
      // The first step ends with the verdict of `survive`.
      else
        for (const part of lines
          .join('\n')
          .replace(/\n✕ .*/s, '')
          .split('\n\n'))
          assert.ok(out.includes(part), `${part}\n${out}`);
    }
  });

  it('says so when no mistake has a safe fix', async () => {
    const { code, out } = await run('demo samples/six-stores --tour');
    assert.equal(code, 0);
    assert.match(out, /^1\. No mistake with a safe fix\n.*\n✕ Losing one machine/);
  });

  it('refuses several clusters', async () => {
    const { code, err } = await run('demo samples --tour');
    assert.equal(code, 2);
    assert.match(err, /--tour shows one cluster/);
  });
});
