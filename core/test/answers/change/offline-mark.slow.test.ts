import { strict as assert } from 'node:assert';
import { absentNodes } from '#core/model/description/absent-nodes';
import { describeCluster } from '#core/model/description/describe';
import { openWorkspace } from '#core/workspace/workspace';
import { size } from '../../lazy-size/command';
import { adding, base, beside, table } from './table';
import { inputFiles, opened, storeDump } from './written';

// TiUP writes `offline: true` at a scale-in, and keeps it after `pd-ctl store cancel-delete`. Source: pingcap/tiup,
// pkg/cluster/operation/scale_in.go.
const host = '10.0.1.2';
const marked = base.replace(`host: ${host}\n`, `host: ${host}\n    offline: true\n`);
const printed = (text: string) => text.replace(/- host: .*\n/g, '$&    arch: amd64\n    os: linux\n');
const meta = (text: string) => `user: tidb\ntidb_version: v8.5.1\ntopology:\n${text.replace(/^/gm, '  ')}`;
const without = (gone: string) => base.replace(new RegExp(`  - host: ${gone}\n    config:\n.*\n`), '');
const moreTidb = (text = base) => adding('tidb_servers', 'host: 10.0.1.9', text);
const flash = (fields: string) =>
  `${base}tiflash_servers: [{ host: 10.0.1.7 }, { host: 10.0.2.7${fields} }]\n`;

/** Returns the files with a dump in which the store has this state. `hidden` leaves the store out. */
function dumped(text: string, state: string) {
  const stores = [1, 2, 3]
    .flatMap((zone) =>
      [1, 2].map((at) => ({
        host: `10.0.${zone}.${at}`,
        labels: { zone: `z${zone}`, host: `z${zone}h${at}` },
      })),
    )
    .flatMap((store) => (store.host !== host ? store : state === 'hidden' ? [] : { ...store, state }));
  return beside({ 'state/store.json': storeDump(stores) }, text);
}

const removal = ['tiup scale-in -N 10.0.1.2', 'tiup prune', 'tikv_servers'];

table('TiUP’s offline mark alone removes no store', [
  [
    'after a cancelled scale-in',
    dumped(printed(marked), 'Up'),
    moreTidb(),
    ['tidb_servers'],
    [...removal, 'risk'],
  ],
  ['in meta.yaml', dumped(meta(marked), 'Up'), moreTidb(), ['tidb_servers'], [...removal, 'risk']],
  ['without a dump', printed(marked), moreTidb(), ['tidb_servers', 'be leaving'], removal],
  ['in the new file', base, moreTidb(marked), ['tidb_servers'], [...removal, 'risk']],
  ['in both files', dumped(marked, 'Up'), moreTidb(marked), ['tidb_servers'], [...removal, 'risk']],
  ['of TiFlash', flash(', offline: true'), flash(''), ['be leaving'], ['tiup']],
]);

const [scaleIn, prune] = ['tiup scale-in -N 10.0.1.2', 'tiup prune'];

table('a store that the new file lacks', [
  ['is scaled in if it is Up', dumped(marked, 'Up'), without(host), [scaleIn, prune]],
  [
    'is awaited if it is Offline',
    dumped(marked, 'Offline'),
    without(host),
    ['is Tombstone', prune],
    [scaleIn],
  ],
  ['is awaited if it is marked', marked, without(host), ['shows Up', prune], [scaleIn]],
  ['is awaited if meta.yaml marks it', meta(marked), without(host), ['shows Up', prune], [scaleIn]],
  ['is pruned if it is Tombstone', dumped(marked, 'Tombstone'), without(host), [prune], [scaleIn]],
  ['is pruned if pd-ctl hides it', dumped(marked, 'hidden'), without(host), [prune], [scaleIn]],
  ['is scaled in if only PD removes it', dumped(printed(base), 'Offline'), without(host), [scaleIn, prune]],
  [
    'may be removed by PD only',
    dumped(base, 'Offline'),
    without(host),
    ['deleted with pd-ctl', prune],
    [scaleIn],
  ],
  ['waits for a marked store', marked, without('10.0.2.2'), ['refused', 'be leaving']],
  ['does not wait for one that is Up', dumped(marked, 'Up'), without('10.0.2.2'), ['scale-in -N 10.0.2.2']],
  [
    'is awaited if it is a marked TiFlash',
    flash(', offline: true'),
    `${base}tiflash_servers: [{ host: 10.0.1.7 }]\n`,
    ['shows Up', prune],
    ['tiup scale-in'],
  ],
]);

describe('the leaving stores before and after a change', () => {
  for (const [name, today, wanted, leaving, assumed] of [
    ['a mark', marked, base, 1, 1],
    ['a mark in meta.yaml', meta(marked), base, 1, 1],
    ['a mark that is false', marked.replace('true', 'false'), base, 0, 0],
    ['a mark in the new file', base, marked, 0, 0],
    [
      'Up in a dump, while copies move',
      dumped(marked, 'Up'),
      adding('tikv_servers', 'host: 10.0.1.9', marked),
      0,
      0,
    ],
    ['Offline in a dump', dumped(marked, 'Offline'), base, 1, 0],
  ] as const)
    it(`${name}: ${leaving}, of which ${assumed} are assumed`, () => {
      const { sides } = opened({ today: inputFiles(today), wanted: inputFiles(wanted) });
      for (const described of [sides.today.described, sides.end()])
        assert.deepEqual(
          [absentNodes(described).leaving.size, described.assumedLeaving.length],
          [leaving, assumed],
        );
    });
});

it('takes the state in the output of display over the mark', () => {
  const nodes = [{ component: 'tikv', address: `${host}:20160`, state: 'Up' }] as const;
  const [cluster] = openWorkspace([...inputFiles(marked), { path: 'display.txt', text: '', nodes }]).clusters;
  assert.ok(cluster);
  assert.equal(absentNodes(describeCluster(cluster)).leaving.size, 0);
});

describe('the answers on a marked store without a workload', () => {
  it('`size` finds no shortage, and names the assumption', () => {
    const sized = size(inputFiles(marked), { language: 'en' });
    assert.ok(sized.ok);
    assert.notEqual(sized.result.outcome.status, 'failed');
    assert.match(JSON.stringify(sized.result.assumptions), /assumed .*leaving/);
  });
});
