import { strict as assert } from 'node:assert';
import { check } from '#core/index';
import { adding, base, beside, cluster } from '../answers/change/table';
import { type Files, healthDump, inputFiles } from '../answers/change/written';

const members = ['10.0.1.1', '10.0.2.1', '10.0.3.1'];
const health = (hosts: readonly string[], dead: string) =>
  beside({ 'state/health.json': healthDump(hosts, dead) });
const flash = (text: string) => adding('tiflash_servers', 'host: 10.0.5.1', text);
const strict = cluster({ 'replication.strictly-match-label': 'true' });
const labelled = (version: string, config = '') =>
  adding(
    'tiflash_servers',
    `{ host: 10.0.5.1, config: { ${config} }, learner_config: { server.labels: { zone: z1, host: f1 } } }`,
    strict.replace('v8.5.1', version),
  );
const withoutTidb = flash(base).replace(/tidb_servers:\n(?: {2}- .*\n)+/, '');

const rows: readonly (readonly [name: string, files: Files, code: string, count: number])[] = [
  ['a dead member', health(members, '10.0.2.1'), 'state/member-down', 1],
  ['a dead member that the file lacks', health([...members, '10.0.4.1'], '10.0.4.1'), 'state/member-down', 1],
  ['healthy members', health(members, ''), 'state/member-down', 0],
  ['TiFlash without labels, matched strictly', flash(strict), 'labels/strict-match', 1],
  [
    'TiKV with a further label, matched strictly',
    strict.replace('{ zone:', '{ disk: ssd, zone:'),
    'labels/strict-match',
    1,
  ],
  ['TiFlash’s own label on v8.1.1', labelled('v8.1.1'), 'labels/strict-match', 1],
  ['TiFlash’s own label on v8.1.2', labelled('v8.1.2'), 'labels/strict-match', 0],
  ['TiFlash’s own label on v8.2.0', labelled('v8.2.0'), 'labels/strict-match', 1],
  [
    'the role of a Write Node',
    labelled('v8.5.7', 'flash.disaggregated_mode: tiflash_write'),
    'labels/strict-match',
    1,
  ],
  ['TiFlash without labels', flash(base), 'labels/strict-match', 0],
  ['TiFlash without TiDB', withoutTidb, 'tiup/no-tidb', 1],
  ['TiFlash in an import that saw no TiDB', `# regionwise: unknown=tidb\n${withoutTidb}`, 'tiup/no-tidb', 0],
];

describe('check on what PD shows and accepts', () => {
  for (const [name, files, code, count] of rows)
    it(`${name}: ${count} of ${code}`, () =>
      assert.equal(JSON.stringify(check(inputFiles(files))).split(`"code":"${code}"`).length - 1, count));
});
