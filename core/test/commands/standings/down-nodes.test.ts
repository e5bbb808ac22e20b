import { strict as assert } from 'node:assert';
import { type InputFile, simulate, survive, why } from '#core/index';
import { size } from '../../lazy-size/library';
import {
  codesIn,
  descriptionOf,
  display,
  edited,
  file,
  resultOf,
  stores,
  topology,
  written,
} from './imports';

describe('a node that a file shows as down', () => {
  const up = stores([{}, {}, {}], 'up.json');
  const silent = stores([{}, {}, { state: 'Disconnected' }]);
  const pods = file(
    'pods.txt',
    [
      'NAME            READY   STATUS             RESTARTS   AGE',
      ...['pd-0', 'tidb-0', 'tikv-0', 'tikv-1'].map(
        (pod) => `${`shop-${pod}`.padEnd(16)}1/1     Running            0          9d`,
      ),
      'shop-tikv-2     0/1     CrashLoopBackOff   7          9d',
      '',
    ].join('\n'),
  );
  const rows: [string, InputFile[], string[]][] = [
    ['none', [display(), up], []],
    ['a store that PD does not know', [display({ tikv: 'N/A' })], []],
    ['a store that leaves', [display({ tikv: 'Pending Offline' })], []],
    [
      'a machine',
      [display({ pd: 'Down', tidb: 'Down', tikv: 'Disconnected' })],
      ['10.1.0.3:2379', '10.1.0.3:4000', '10.1.0.3:20160'],
    ],
    ['a store that PD’s dump has as up', [display({ tikv: 'Down' }), up], ['10.1.0.3:20160']],
    ['a store that only the dump has as down', [display({ tikv: 'N/A' }), silent], ['10.1.0.3:20160']],
    ['a store in one of two dumps', [up, silent], ['10.1.0.3:20160']],
    ['a Pod', [pods], ['shop-tikv-2']],
  ];
  for (const [what, files, wanted] of rows) {
    it(`${what}, whichever file comes first`, () => {
      for (const ordered of [files, files.toReversed()]) {
        const imported = written(...ordered);
        assert.deepEqual(
          descriptionOf(imported).nodes.flatMap(({ id, isDown }) => (isDown ? id : [])),
          wanted,
        );
        const found = codesIn(imported).filter((code) => /^state\/(?:node-down|store-not-up)/.test(code));
        if (wanted.length > 0) assert.equal(found.length, wanted.length);
      }
    });
  }

  it('makes the loss of another machine unsafe, with or without a topology', () => {
    const answer = (...files: InputFile[]) => resultOf(survive(files, { require: 'machine' })).safety?.answer;
    assert.equal(answer(topology, display()), 'safe');
    for (const role of ['pd', 'tikv']) {
      assert.equal(answer(display({ [role]: 'Down' })), 'unsafe');
      assert.equal(answer(topology, display({ [role]: 'Down' })), 'unsafe');
    }
    assert.equal(answer(topology, silent), 'unsafe');
  });

  it('is down in a simulation, and is named by size', () => {
    const files = [display({ tikv: 'Down' })];
    assert.equal(resultOf(simulate(files, { fail: 'store=10.1.0.1:20160' })).verdict.ok, false);
    assert.match(resultOf(size(files)).assumptions.join('\n'), /down: 10\.1\.0\.3:20160/);
  });

  it('stops PD’s scheduling if most PD members are down', () => {
    const files = edited([topology], (text) =>
      text.replace(/(10\.1\.0\.[12])\n/g, '$1 # regionwise: state=Down\n'),
    );
    assert.match(resultOf(why(files)).outcome.headline, /PD has no majority/);
    const { sentence = '' } = resultOf(survive(files, { require: 'machine' })).safety ?? {};
    assert.match(sentence, /Already down: pd-.*:4000.*:20160/);
  });

  it('is up again once its comment is deleted', () => {
    const files = edited(written(display({ tikv: 'Down' })), (text) =>
      text.replace('# regionwise: state=Down', ''),
    );
    assert.ok(descriptionOf(files).nodes.every(({ isDown }) => !isDown));
  });

  it('a store that cannot leave has a next step', () => {
    for (const options of [{}, { store: '10.1.0.3:20160' }]) {
      const { next } = resultOf(why([display({ tikv: 'Pending Offline' })], options));
      assert.match(next.map(({ title }) => title).join(' '), /Add a store.*cancel the removal/);
    }
  });
});
