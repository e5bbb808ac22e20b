import { strict as assert } from 'node:assert';
import { execFileSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

const architecture = readFileSync('ARCHITECTURE.md', 'utf8');
const paths = [...architecture.matchAll(/`(\w+\/[\w/.-]+)`/g)].map((match) => match[1] ?? '');

const pages = [
  'ARCHITECTURE.md',
  'CONTRIBUTING.md',
  'docs/internals/raft.md',
  'docs/internals/survival.md',
  'samples/README.md',
];

describe('the map of the code', () => {
  for (const layer of ['core/src', 'server/src']) {
    it(`names every folder of ${layer}`, () => {
      const folders = readdirSync(layer, { withFileTypes: true }).filter((entry) => entry.isDirectory());
      const missing = folders.map(({ name }) => `${layer}/${name}`).filter((path) => !paths.includes(path));
      assert.deepEqual(missing, []);
    });
  }

  it('names no folder that is not there', () => {
    assert.deepEqual(
      paths.filter((path) => !existsSync(path) && !existsSync(`core/src/${path}`)),
      [],
    );
  });

  it('has at most 23 kB', () => assert.ok(Buffer.byteLength(architecture) <= 23_000));

  it('has a line for each folder of tools', () => {
    const listed = [...readFileSync('tools/README.md', 'utf8').matchAll(/^\| `([\w-]+)`/gm)].map(
      (match) => match[1],
    );
    const folders = readdirSync('tools', { withFileTypes: true }).filter((entry) => entry.isDirectory());
    assert.deepEqual(listed, folders.map(({ name }) => name).sort());
  });

  it('names only types that the core has in its glossary', () => {
    const types = [
      ...readFileSync('docs/internals/glossary.md', 'utf8').matchAll(/^\|.*\| `([A-Z]\w+)` \|$/gm),
    ].map((match) => match[1]);
    const exported = execFileSync(
      'git',
      ['grep', '-hoE', '^export (interface|class|type) \\w+', 'core/src'],
      { encoding: 'utf8' },
    ).split(/\s/);
    assert.ok(types.length >= 20);
    assert.deepEqual(
      types.filter((type = '') => !exported.includes(type)),
      [],
    );
  });

  for (const page of pages) {
    it(`leads from ${page} to what is there`, () => {
      const links = [...readFileSync(page, 'utf8').matchAll(/\]\(([^)#]+)/g)].map((link) => link[1] ?? '');
      const dead = links.filter((link) => !link.startsWith('http') && !existsSync(join(dirname(page), link)));
      assert.deepEqual(dead, []);
    });
  }
});
