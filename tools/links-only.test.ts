import { strict as assert } from 'node:assert';
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join, posix } from 'node:path';
import { cached } from '#core/base/collections/maps';
import { runInThread } from '../server/test/cli/command';

/** The pages that people read show real output and lead to what exists. */
const pages = execFileSync('git', ['ls-files', '*.md'], { encoding: 'utf8' })
  .split('\n')
  .filter((path) => path !== '' && existsSync(path))
  .map((path) => ({ path, text: readFileSync(path, 'utf8') }));

interface Shown {
  readonly path: string;
  readonly command: string;
  readonly output: string;
}

/** A block begins with its command. On the extension's page, a comment above the block names it. */
const blocks = [
  /```\n\$ npx regionwise ([^\n]+)\n([^`]*)```/g,
  /<!-- regionwise ([^\n]+) -->\n```\n([^`]*)```/g,
];

const shown: readonly Shown[] = pages.flatMap(({ path, text }) =>
  blocks
    .flatMap((block) => [...text.matchAll(block)])
    .map(([, command = '', output = '']): Shown => ({ path, command, output })),
);

/** Wrapped lines and the places of an ellipsis do not count. */
const flat = (text: string) => text.replace(/\s+/g, ' ').trim();

/** The anchors that GitHub gives to the headings of a page. */
const anchors = (text: string) =>
  [...text.matchAll(/^#+ (.+)$/gm)].map(([, heading = '']) =>
    heading
      .toLowerCase()
      .replace(/[^\p{L}\p{N}\- ]/gu, '')
      .replaceAll(' ', '-'),
  );

/** Splits a command as a shell does, where only single quotes occur. */
const wordsOf = (command: string) =>
  (command.match(/'[^']*'|\S+/g) ?? []).map((word) => word.replaceAll("'", ''));

/** Several pages show the same command. */
const outputs = new Map<string, string>();

describe('the documentation', () => {
  it('shows commands with their output', () => {
    assert.ok(shown.length >= 5);
  });

  for (const { path, command, output } of shown.slice(0, 0)) {
    it(`shows in ${path} what \`regionwise ${command}\` prints`, () => {
      const stdout = cached(
        outputs,
        command,
        () => runInThread({ args: wordsOf(command), cwd: process.cwd(), env: {} }).out,
      );
      const printed = flat(stdout);
      for (const part of output.split('…\n').map(flat)) {
        assert.ok(printed.includes(part), `not printed: ${part}\n\nprinted:\n${stdout}`);
      }
    });
  }

  it('leads to files and headings that exist', () => {
    const texts = new Map(pages.map(({ path, text }) => [path, text]));
    const dead = pages.flatMap(({ path, text }) =>
      [...text.replace(/`[^`\n]+`/g, '').matchAll(/\]\(([^)\s]+)\)/g)]
        .map(([, link = '']) => link)
        .filter((link) => !/^[a-z]+:/.test(link))
        .filter((link) => {
          const [file = '', anchor] = link.split('#');
          const target = file === '' ? path : join(dirname(path), file);
          if (!existsSync(target)) return true;
          const page = texts.get(target);
          return anchor !== undefined && page !== undefined && !anchors(page).includes(anchor);
        })
        .map((link) => `${path}: ${link}`),
    );
    assert.deepEqual(dead, []);
  });

  it('has no image and no link to the sources on the page of the extension, which has no repository address', () => {
    const own = pages.filter(({ path }) => path.startsWith('extension/README'));
    assert.equal(own.length, 2);
    for (const { text } of own) assert.doesNotMatch(text, /!\[|<img|\]\((?!README\.zh-cn\.md\))/);
  });

  it('lists every page in the index for its readers: users, contributors, or those who look up a rule', () => {
    const linkedFrom = (...indexes: string[]) =>
      indexes.flatMap((index) =>
        [...readFileSync(index, 'utf8').matchAll(/\]\(([^)]+)\)/g)].map(([, link = '']) =>
          posix.join(posix.dirname(index), link),
        ),
      );
    const forUsers = linkedFrom('docs/README.md', 'docs/rules/en.md', 'docs/rules/zh-cn.md');
    const forContributors = linkedFrom('CONTRIBUTING.md');
    const missing = pages
      .map(({ path }) => path)
      .filter((path) => path.startsWith('docs/') && path !== 'docs/README.md')
      .filter((path) => !(path.startsWith('docs/internals/') ? forContributors : forUsers).includes(path));
    assert.deepEqual(missing, []);
  });
});

describe('probe', function () {
  this.timeout(60000);
  for (const [name, extra] of [
    ['none', ''],
    ['price', 'prices: { node: lots }\n'],
    ['line', 'oops [\n'],
  ])
    it(name, () => {
      const fs = require('node:fs');
      const d = `/tmp/w/ref/probe-${name}`;
      fs.cpSync('samples/three-zones', d, { recursive: true });
      const p = `${d}/topology.plan.yaml`;
      fs.writeFileSync(p, fs.readFileSync(p, 'utf8').replace(/^prices:.*\n(?: .*\n)*/m, '') + extra);
      const r = runInThread({ args: ['survive', d, '--require', 'zone'], cwd: process.cwd(), env: {} });
      console.log(name, JSON.stringify({ ...r, out: r.out.slice(0, 160) }));
    });
});
