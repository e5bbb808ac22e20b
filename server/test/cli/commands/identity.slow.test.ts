import { strict as assert } from 'node:assert';
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync, realpathSync, symlinkSync } from 'node:fs';
import { join, relative } from 'node:path';
import fc from 'fast-check';
import { runs } from '../../../../tools/mocha/runs';
import { Desk, topologyText } from '../command';
import { runInProcess } from '../in-process';

/** `--fix` renames the misspelt section. */
const faulty = topologyText(3, 1).replace('tikv_servers', 'tikv_server');

/** Returns the text of each regular file below a folder, without following links. */
function contentsOf(folder: string): [string, string][] {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry): [string, string][] => {
    const path = join(folder, entry.name);
    if (entry.isDirectory()) return contentsOf(path);
    return entry.isFile() ? [[path, readFileSync(path, 'utf8')]] : [];
  });
}

/** Runs a command in `home`, and returns the files that it has changed or created. */
async function changedBy(desk: Desk, ...args: string[]) {
  const root = realpathSync(desk.folder);
  const before = new Map(contentsOf(root));
  const outcome = await runInProcess({ args, cwd: join(root, 'home'), env: {} });
  const changed = contentsOf(root).filter(([path, text]) => before.get(path) !== text);
  return { ...outcome, changed: changed.map(([path]) => relative(root, path)) };
}

describe('the file that a path leads to', () => {
  let desk: Desk;
  const link = (path: string, target: string) => symlinkSync(target, join(desk.folder, path));
  afterEach(() => desk.clear());

  /** `home/prod` is the folder `repo/prod`, whose topology is the one in `repo/shared`. `home/shared` is another cluster. */
  function linkedFolders(more: Record<string, string> = {}): void {
    desk = new Desk().write({
      'home/shared/topology.yaml': faulty,
      'repo/shared/topology.yaml': faulty,
      'repo/prod/README': '',
      ...more,
    });
    link('home/prod', '../repo/prod');
    link('repo/prod/topology.yaml', '../shared/topology.yaml');
  }

  for (const operands of [
    'prod/topology.yaml',
    'prod',
    'prod/../shared/topology.yaml',
    'prod/../shared/*.yaml',
    'prod/topology.yaml ../repo/prod ../repo/shared',
  ])
    it(`is fixed once, and no other: ${operands}`, async () => {
      linkedFolders();
      const { code, changed } = await changedBy(desk, 'check', '--fix', ...operands.split(' '));
      assert.deepEqual([code, changed], [0, ['repo/shared/topology.yaml']]);
    });

  it('is the one that a comment names from behind a linked folder', async () => {
    linkedFolders({
      'repo/prod/more.yaml': '# regionwise: base=../shared/a.yaml\ntikv_servers:\n  - host: 10.0.1.1\n',
      'repo/shared/a.yaml': topologyText(3, 1),
      'home/shared/a.yaml': topologyText(3, 1).replaceAll('10.0.', '10.9.'),
    });
    // Only the real base has a TiKV at this address already.
    const { out } = await changedBy(desk, 'check', 'prod/more.yaml', 'shared/a.yaml');
    assert.match(out, /^\.\.\/repo\/prod\/more\.yaml:3:\d+ +error/m);
  });

  it('is the only one that changes, in drawn folders with links and equal names', async () => {
    const folders = ['home', 'home/tidb', 'home/tidb/生产 库', 'repo', 'repo/tidb', 'repo/tidb/生产 库'];
    const folder = fc.constantFrom(...folders);
    const step = fc.constantFrom('..', 'link', 'link', 'tidb', '生产 库');
    desk = new Desk();
    await fc.assert(
      fc.asyncProperty(
        fc.tuple(...folders.map(() => fc.tuple(folder, folder))),
        fc.array(step, { maxLength: 4 }),
        fc.constantFrom('fix', 'fix link', 'output', 'output link', 'baseline', 'new'),
        async (targets, steps, kind) => {
          desk.clear();
          desk = new Desk().write(Object.fromEntries(folders.map((one) => [`${one}/t.yaml`, faulty])));
          for (const [index, from] of folders.entries()) {
            const [folderTarget = '', fileTarget = ''] = targets[index] ?? [];
            link(`${from}/link`, relative(from, folderTarget) || '.');
            link(`${from}/l.yaml`, relative(from, `${fileTarget}/t.yaml`));
            link(`${from}/l.json`, relative(from, `${fileTarget}/out.json`));
          }
          const root = realpathSync(desk.folder);
          // The operating system is the judge of where a path leads.
          const real = (path: string) =>
            relative(root, String(execFileSync('realpath', ['-m', path], { cwd: `${root}/home` })).trim());
          const walked = steps.reduce(
            (path, name) => (folders.includes(real(`${path}/${name}`)) ? `${path}/${name}` : path),
            '.',
          );
          const [name, args] = {
            fix: ['t.yaml', ['check', '--fix', 'PATH']],
            'fix link': ['l.yaml', ['check', '--fix', 'PATH']],
            output: ['out.json', ['check', 't.yaml', '--output', 'json=PATH']],
            'output link': ['l.json', ['check', 't.yaml', '--output', 'json=PATH']],
            baseline: ['l.json', ['check', 't.yaml', '--write-baseline', '--baseline', 'PATH']],
            new: ['made.yaml', ['new', '--output', 'PATH']],
          }[kind] as [string, string[]];
          const path = `${walked}/${name}`;
          const { changed, err } = await changedBy(desk, ...args.map((arg) => arg.replace('PATH', path)));
          assert.ok(changed.length > 0, err);
          for (const file of changed) assert.equal(file.replace('.plan', ''), real(path));
        },
      ),
      runs(300, 4),
    );
  });
});
