import { strict as assert } from 'node:assert';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { CheckResult } from '#core/model/results/check-result';
import type { SurviveResult } from '#core/model/results/results';
import { commands } from '#server/cli/commands';
import { Desk, topologyText } from './command';

/** A colour, a title, an erased screen, NUL, marks of direction, a line end, a blank without width, an unseen letter. */
const hidden = '\u001b[35m\u001b]0;t\u0007\u009b2J\u202e\u2066\u200f\u061c\u2028\u200b\ufeff\u{e0041}\u007f';
const name = `EVIL${hidden}\n::error::x`;

/** As YAML and JSON write it. */
const quoted = JSON.stringify(`${name}\0`).replace(/[\u007f-\u{10ffff}]/gu, (found) =>
  found
    .split('')
    .map((unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`)
    .join(''),
);

/** What nobody sees and everybody should, whatever the answer is. */
const unseen = /(?![\n\t])[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/u;
// biome-ignore lint/suspicious/noControlCharactersInRegex: our own colours are what is looked for
const colours = /\u001b\[(?:1|2|22|31|32|33|36|39)m/g;

const topology = topologyText(3, 2)
  .replaceAll('zone: "z3"', `zone: ${quoted}`)
  .replace('    config:\n', `    config:\n      ${quoted}: ${quoted}\n`)
  .replace('pd_servers:\n  - host: 10.0.1.1\n', `pd_servers:\n  - host: 10.0.1.1\n    name: ${quoted}\n`);
const manifest = `apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata: { name: ${quoted}, namespace: ${quoted} }
spec: { version: ${quoted}, pd: { replicas: 1 }, tikv: { replicas: 3, ${quoted}: 1 }, tidb: { replicas: 2 } }
`;

/** What a command needs besides files. One that is not listed here is tried all the same. */
const further: Readonly<Record<string, readonly string[]>> = {
  simulate: ['--until', '1min', '--fail', 'machine=10.0.1.1'],
  explain: ['--'],
  change: ['before'],
  compare: ['--all', '--edit', 'add tidb'],
};

describe('hidden characters in the names of a file', () => {
  const desk = new Desk().write({
    [`one/${name}.yaml`]: topology,
    'schema.sql': `CREATE TABLE \`${name}\` (id bigint AUTO_INCREMENT PRIMARY KEY);\n`,
    'before/topology.yaml': topologyText(3, 1),
    'many/topology.yaml': topology,
    'many/manifest.yaml': manifest,
    'many/policy.sql': `CREATE PLACEMENT POLICY \`${name}\` PRIMARY_REGION="${name}" REGIONS="${name}";\n`,
    'state/store.json': `{"count": 1, "stores": [{"store": {"id": 1, "address": ${quoted}}, "${'x'}": ${quoted}}]}`,
  });
  after(() => desk.clear());

  const costly = ['overview', 'size', 'simulate', 'maintenance', 'alerts', 'compare', 'change', 'demo'];
  const printing = commands.filter((command) => command.name !== 'lsp');
  for (const command of printing) {
    const formats = command.flags.find((flag) => flag.name === 'format')?.values ?? [undefined];
    const rows = formats.flatMap((format) => {
      const flags = format === undefined ? [] : ['--format', format];
      return [
        ['one', ...flags],
        ['many', ...flags],
        [`one/${name}`, ...flags],
      ];
    });
    rows.push(['one', '--color', 'always'], ['one', `--${name}`], ['one', '--lang', 'zh-cn']);
    if (command.name === 'simulate') rows.push(['one', '--all'], ['one', '--all', '--lang', 'zh-cn']);
    if (command.name === 'import') rows.push(['schema.sql', '--all'], ['schema.sql', '--format', 'json']);
    if (command.flags.some((flag) => flag.name === 'html')) rows.push(['one', '--html', 'written']);
    if (command.flags.some((flag) => flag.name === 'output'))
      // Only `check` reads a format in the value. The other commands take it as a path.
      for (const format of command.name === 'check' ? formats : formats.slice(0, 1))
        rows.push(['one', '--output', `${format}=written`]);
    if (command.flags.some((flag) => flag.name === 'state')) rows.push(['one', '--state', 'state']);
    it(`is only shown by ${command.name}, in every format${costly.includes(command.name) ? ' @all' : ''}`, () => {
      for (const row of rows) {
        const said = `${command.name} ${JSON.stringify(row)}`;
        const [path = '', ...flags] = row;
        desk.write({ written: '' });
        const { code, out, err } = desk.run([command.name, ...flags, ...(further[command.name] ?? []), path]);
        assert.notEqual(code, null, said);
        assert.match(out + err, /EVIL|one|many|10\.0\.1\.1/, `${said}: ${out}${err}`);
        const all = [out, err, readFileSync(join(desk.folder, 'written'), 'utf8')].join('\n');
        const shown = row.includes('always') ? all.replace(colours, '') : all;
        const at = shown.search(unseen);
        assert.equal(at, -1, `${said}: ${JSON.stringify(shown.slice(Math.max(0, at - 60), at + 20))}`);
        // In a log of GitHub, a line like this would be a command.
        if (!row.includes('--html')) assert.doesNotMatch(all, /^::error::x/m, said);
      }
    });
  }

  it('is passed unchanged to a program that reads JSON', () => {
    const checked = JSON.parse(desk.run(['check', 'one', '--format', 'json']).out) as CheckResult;
    assert.deepEqual(
      checked.files.map(({ path }) => path),
      [`one/${name}.yaml`],
    );
    const survived = JSON.parse(
      desk.run(['survive', 'one', '--all', '--format', 'json']).out,
    ) as SurviveResult;
    const domains = survived.levels.flatMap(({ failures }) => failures.flatMap((failure) => failure.domains));
    assert.ok(domains.includes(`zone=${name}\0`), domains.join());
  });
});
