/** `npm run test:shell`: printed commands replace a file only with whole output. Stand-ins play kubectl, TiUP and mysql. */

import { strict as assert } from 'node:assert';
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { sampleCommands } from '#core/answers/actions/measuring/sample-commands';
import { checkFunctions, type OutputCheck } from '#core/answers/actions/save-output';
import { locationStep } from '#core/answers/diagnosis/advice/collect';
import { type Language, render } from '#core/base/messages/message';
import { collect } from '#core/commands/collect';

const manifest = readFileSync('samples/kubernetes/tidb-cluster.yaml', 'utf8');
const topology = 'pd_servers: [{ host: 10.0.0.1 }]\ntikv_servers: [{ host: 10.0.0.2 }]\n';
const folder = 'my state';

const header = 'NAME READY STATUS RESTARTS AGE IP NODE NOMINATED NODE READINESS GATES LABELS\n';
const pods = `${header}db-tikv-0 1/1 Running 0 9d 10.0.0.1 n1 <none> <none> app=tikv\n`;
const json = '{\n  "stores": [\n    {\n      "id": 1\n    }\n  ]\n}\n';

/** The body of a stand-in that works. `$TABLE` and `$JSON` are whole replies. */
const works = 'case "$*" in *--show-labels) printf %s "$TABLE";; *) printf %s "$JSON";; esac';
const replies = `whole() { ${works}; }; `;
const failures = {
  fails: 'echo "connection refused" >&2; exit 1',
  'prints all, and fails': `${works}; exit 1`,
  'prints half, and fails': `${replies}whole "$@" | head -c 30; exit 1`,
  'prints nothing': 'true',
  'prints an error': 'echo "Failed to get store: connection refused"',
  'prints the status of a reply': `echo '[500] "no leader"'`,
};
const quietFailures = {
  'prints half': `${replies}whole "$@" | head -c $(($(whole "$@" | wc -c) - 3))`,
  'prints an error below its output': `${works}; echo 'error: unexpected EOF'`,
};

function resultOf(text: string, language: Language = 'en') {
  const answer = collect([{ path: 'a.yaml', text }], { language, folder, clusterVersion: 'v8.5.0' });
  return answer.ok ? answer.result : assert.fail();
}

describe('printed commands that save files', function () {
  this.timeout(0);
  let root = '';
  beforeEach(() => {
    root = mkdtempSync(join(tmpdir(), 'regionwise-saved-'));
    for (const name of ['bin', folder]) mkdirSync(join(root, name));
  });
  afterEach(() => rmSync(root, { recursive: true }));

  /** Installs the stand-ins, and returns the options for a shell that finds them. They read all input, as pd-ctl does. */
  function withPrograms(body: string, cwd = root) {
    for (const name of ['kubectl', 'tiup', 'mysql', 'mysqldump', 'regionwise'])
      writeFileSync(join(root, 'bin', name), `#!/bin/sh\ncat >/dev/null\n${body}\n`, { mode: 0o755 });
    return {
      cwd,
      env: { PATH: `${join(root, 'bin')}:${process.env.PATH}`, TABLE: pods, JSON: json, DATABASE: 'db' },
    };
  }
  const piped = (shell: string, script: string, body: string) =>
    spawnSync(shell, [], { ...withPrograms(body), input: script, encoding: 'utf8' });
  const alone = (shell: string, command: string, body: string, cwd = root) =>
    spawnSync(shell, ['-c', command], {
      ...withPrograms(body, cwd),
      stdio: ['ignore', 'pipe', 'pipe'],
      encoding: 'utf8',
    });
  const saved = () =>
    Object.fromEntries(
      readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' })
        .filter((name) => statSync(join(root, folder, name)).isFile())
        .map((name) => [name, readFileSync(join(root, folder, name), 'utf8')]),
    );
  function writeOld(files: readonly string[]) {
    for (const file of files) writeFileSync(join(root, folder, file), `the old ${file}`);
    return saved();
  }

  for (const shell of ['bash', 'dash']) {
    for (const [platform, text] of Object.entries({ TiUP: topology, Kubernetes: manifest }))
      describe(`the script of collect for ${platform}, in ${shell}`, () => {
        const { script, dumps } = resultOf(text);
        const files = dumps.map(({ file }) => file);
        const fresh = Object.fromEntries(files.map((file) => [file, file === 'pods.txt' ? pods : json]));

        it('replaces every file, and keeps the old list of stores', () => {
          writeOld(files);
          const { status, stderr } = piped(shell, script, works);
          const kept = { 'history/store-undated.json': 'the old store.json' };
          assert.deepEqual([status, stderr, saved()], [0, '', { ...fresh, ...kept }]);
        });

        for (const [name, body] of Object.entries({ ...failures, ...quietFailures }))
          it(`keeps and names every file if each command ${name}`, () => {
            const before = writeOld(files);
            const { status, stderr } = piped(shell, script, body);
            assert.deepEqual([status, saved()], [1, before]);
            assert.deepEqual(stderr.match(/(?<=^my state\/).*(?= is old$)/gm), files);
          });
      });

    describe(`collect in ${shell}`, () => {
      const { script, dumps } = resultOf(manifest);
      const forbidden = 'echo "Error from server (Forbidden)" >&2; exit 1';
      // One command, what it does, its file, the script's exit code, and whether the file is replaced.
      for (const [words, body, file, code, isReplaced] of [
        ['get nodes', forbidden, 'nodes.json', 0, false],
        ['pods -o', forbidden, 'pods.txt', 1, false],
        ['store --state', 'echo "[404] 404 page not found"', 'store.json', 1, false],
        ['evict-leader', 'echo "[404] scheduler not found"', 'evict-leader.json', 0, true],
        ['--status paused', 'echo null', 'paused-schedulers.json', 0, true],
        ['rule-bundle', `echo '[412] "placement rules feature is disabled"'`, 'rules.json', 0, true],
        [
          'describe balance-leader',
          `echo '[500] "[PD:diagnostic:ErrDiagnosticDisabled]"'`,
          'describe-balance-leader.json',
          0,
          true,
        ],
        [
          'describe balance-leader',
          'echo "Usage: pd-ctl scheduler"',
          'describe-balance-leader.json',
          0,
          false,
        ],
      ] as const)
        it(`${isReplaced ? 'replaces' : 'keeps'} ${file} after ${body}, and saves the others`, () => {
          const before = writeOld(dumps.map((dump) => dump.file));
          const { status } = piped(
            shell,
            script,
            `case "$*" in *'${words}'*) ${body}; exit;; esac; ${works}`,
          );
          const kept = Object.entries(saved()).flatMap(([name, text]) => (text === before[name] ? name : []));
          assert.deepEqual([status, kept], [code, isReplaced ? [] : [file]]);
        });

      it('names each kept list after its last heartbeat, and replaces none', () => {
        const list = (id: number, indent: number) =>
          JSON.stringify(
            ['2027-01-05', '2026-12-30'].map((day) => ({ id, last_heartbeat_ts: `${day}T09:30:00+08:00` })),
            null,
            indent,
          );
        const lists = [list(1, 2), list(2, 0)];
        for (const text of lists) {
          writeFileSync(join(root, folder, 'store.json'), text);
          piped(shell, dumps.find(({ file }) => file === 'store.json')?.command ?? '', works);
        }
        assert.deepEqual(saved(), {
          'store.json': json,
          'history/store-2027-01-05.json': lists[0],
          'history/store-2027-01-05-2.json': lists[1],
        });
      });

      it('does not replace a list of stores that it cannot keep', () => {
        const before = writeOld(['store.json', 'history']);
        const { status, stderr } = piped(shell, script, works);
        assert.deepEqual(
          [status, saved()['store.json'], saved().history],
          [1, before['store.json'], before.history],
        );
        assert.match(stderr, /store\.json is old/);
      });

      it('leaves an empty folder empty, and calls no missing file old', () => {
        const { status, stderr } = piped(shell, script, failures.fails);
        assert.deepEqual([status, saved(), / is old/.test(stderr)], [1, {}, false]);
        assert.match(stderr, /store\.json was not saved/);
      });

      it('names a kept file in Chinese', () => {
        writeOld(['store.json']);
        assert.match(
          piped(shell, resultOf(topology, 'zh-cn').script, failures.fails).stderr,
          /^my state\/store\.json /m,
        );
      });

      for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'])
        it(`stops at ${signal}, and leaves no temporary file`, async () => {
          const before = writeOld(['pods.txt', 'nodes.json']);
          const child = spawn(shell, [], {
            ...withPrograms('echo NAME; echo started >&2; exec sleep 60'),
            detached: true,
          });
          child.stdin.end(script);
          await once(child.stderr, 'data');
          child.stdout.resume();
          process.kill(-(child.pid ?? assert.fail()), signal);
          await once(child, 'close');
          assert.deepEqual(saved(), before);
        });

      it('gives commands and checks in the JSON that each run alone', () => {
        for (const { file, command, check } of dumps) {
          const code = /^(?:nodes|pdb|describe)/.test(file) ? 0 : 1;
          const statuses = (body: string) =>
            [command, check].map((one) => Number(alone(shell, one, body).status !== 0));
          assert.deepEqual(statuses(failures['prints an error']), [code, code], file);
          assert.deepEqual(statuses(works), [0, 0], file);
          const before = saved();
          assert.deepEqual([statuses(failures['prints an error']), saved()], [[code, 0], before], file);
        }
      });
    });

    const target = {
      platform: 'kubernetes',
      cluster: 'db',
      namespace: 'db',
      version: '',
      pdFailed: [],
    } as const;
    const mysql = `printf 'TABLE_NAME\\n-- Dump completed\\n'`;
    for (const [name, commands, files, body] of [
      ['the step that locates Pods', locationStep(target).commands, ['pods.txt', 'nodes.txt'], works],
      ['the sample of rows', sampleCommands(undefined).slice(0, -1), ['sample.tsv', 'sample.sql'], mysql],
    ] as const)
      describe(`${name}, in ${shell}`, () => {
        const script = commands.map((command) => render(command, 'en')).join('\n');

        it('replaces its files', () => {
          writeOld(files);
          assert.equal(alone(shell, script, body, join(root, folder)).status, 0);
          assert.deepEqual(
            Object.values(saved()).map((text) => /NAME/.test(text)),
            [true, true],
          );
        });

        for (const [failure, failing] of Object.entries(failures))
          it(`keeps them if each command ${failure}`, () => {
            const before = writeOld(files);
            const { status } = alone(shell, script, failing, join(root, folder));
            const kept = Object.entries(saved()).filter(([file]) => !file.endsWith('.tmp'));
            assert.deepEqual([status, Object.fromEntries(kept)], [1, before]);
          });
      });
  }

  /** Returns the texts that pass a check. */
  function accepted(check: OutputCheck, texts: readonly string[]): string[] {
    for (const [index, text] of texts.entries()) writeFileSync(join(root, folder, String(index)), text);
    const script = [
      ...checkFunctions([check]).flat(),
      `for file in *; do ${check} "$file" && echo "$file"; done`,
    ];
    const passed = alone('dash', script.join('\n'), '', join(root, folder)).stdout.split('\n');
    return texts.filter((_, index) => passed.includes(String(index)));
  }

  it('accepts JSON with any strings, and no part of it', () => {
    const text = fc.string({ unit: fc.constantFrom(...'{}[]"\\a\n密'), maxLength: 5 });
    const value = fc.array(fc.record({ a: text, b: fc.array(text, { maxLength: 2 }) }), { maxLength: 2 });
    const wholes = fc
      .sample(value, { numRuns: 8, seed: 1 })
      .flatMap((list) => [JSON.stringify({ list }), JSON.stringify(list, null, 1)]);
    const parts = wholes.flatMap((whole) => Array.from(whole, (_, length) => whole.slice(0, length)));
    const good = [
      ...wholes,
      `${json}\n`,
      json.replaceAll('\n', '\r\n'),
      `Starting component \`ctl\`: ctl pd\n${json}`,
    ];
    const errors = [
      '[500] ',
      '[PD:apiutil:ErrRedirect]redirect failed',
      '"no leader"',
      `Error\n${json}`,
      `${json}"no leader"`,
    ];
    assert.deepEqual(accepted('is_json', [...good, ...new Set(parts), ...errors]), good);
  });

  it('accepts a table of Pods, and no part of its last row', () => {
    const good = [
      pods,
      `NAMESPACE ${header}db db-pd-0 0/1 Error 3 (2h ago) 9d <none> <none> <none> <none> a=b\n`,
    ];
    const parts = Array.from(pods, (_, length) => pods.slice(0, length));
    const errors = [`${pods}db-tikv-1 1/1 Running\n`, `${pods}Error from server: ${'word '.repeat(12)}\n`];
    assert.deepEqual(accepted('is_table', [...good, ...parts, ...errors]), good);
  });
});
