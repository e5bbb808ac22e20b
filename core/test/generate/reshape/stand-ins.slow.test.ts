import { strict as assert } from 'node:assert';
import { render } from '#core/base/messages/message';
import { checkEdits } from '#core/base/text/edit/checked-edits';
import { clusterErrorsAndWarnings } from '#core/check/analyse';
import { change } from '#core/commands/change';
import { editedVersion, withEdits } from '#core/commands/compare/versions';
import { compare } from '#core/index';
import type { Cluster } from '#core/input/cluster/cluster';
import { labelSlipsOf } from '#core/input/cluster/slips/find';
import { standInsOf } from '#core/input/cluster/stand-ins';
import { locationsBySubnet } from '#core/input/cluster/subnets';
import { changedFiles, type InputFile } from '#core/workspace/files';
import { edited, filesOf, opened, threeZones, tryEdits } from './clusters';

const today = filesOf(threeZones);
const unplanned = filesOf({ ...threeZones, plan: undefined });
const advertised = replaced(
  today,
  /- host: (10\.0\.\d\.\d)\n/g,
  '$&    listen_host: $1\n    advertise_addr: "$1:20160"\n',
);
const shared = filesOf({ ...threeZones, isShared: true });

function replaced(files: readonly InputFile[], old: string | RegExp, newText: string): InputFile[] {
  return files.map((file) => ({ ...file, text: file.text.replaceAll(old, newText) }));
}

const textOf = (files: readonly InputFile[]) => files.map(({ text }) => text).join('\n');

function findingsOf(files: readonly InputFile[]) {
  const { cluster, workspace } = opened(files);
  return clusterErrorsAndWarnings(cluster, workspace, undefined);
}

describe('stand-ins', () => {
  for (const [edits, names] of [
    ['add 2 tikv; add tidb', 'tidb-1 tikv-1 tikv-2'],
    ['add 2 tikv; rename new-tikv-1.invalid 10.0.1.9; add 2 tikv', 'tikv-2 tikv-1 tikv-3'],
  ] as const)
    it(`take the first free numbers, and are the host labels: ${edits}`, () => {
      const after = edited(today, ...edits.split(';'));
      assert.deepEqual(
        standInsOf(opened(after).cluster),
        names.split(' ').map((name) => `new-${name}.invalid`),
      );
      assert.match(textOf(after), /- host: (new-tikv-2\.invalid)\n.*\n.*host: \1 }/);
    });

  for (const [what, files] of [
    ['three zones', today],
    ['the same host labels in each zone', replaced(today, /h\d-/g, 'new-tikv-')],
    ['loopback addresses', replaced(today, '10.0.', '127.0.')],
  ] as const)
    it(`add one warning to a cluster with ${what}`, () => {
      const old = findingsOf(files).map(({ code }) => code);
      const codes = findingsOf(edited(files, 'add 3 tikv', 'add tidb')).map(({ code }) => code);
      assert.deepEqual(
        codes.filter((code) => !old.includes(code)),
        ['tiup/stand-in'],
      );
    });

  for (const edit of ['add tikv', 'add tikv zone=z5', 'add pd zone=z9', 'add tikv zone=z3b'])
    it(`are no slip: ${edit}`, () => {
      const alike = replaced(today, /h\d-(\d)/g, 'new-tikv-$1.valid');
      assert.deepEqual(labelSlipsOf(opened(edited(alike, edit)).cluster), []);
    });

  it('are one risk of a change while any remains, but leave its mark in a comparison', () => {
    const rename = (n: number) => `rename new-tidb-${n}.invalid 10.0.${n}.9`;
    const edits = ['add 2 tidb', rename(1), rename(2)];
    const risksOf = (count: number) => {
      const planned = change({ today, wanted: edited(today, ...edits.slice(0, count)) }, { language: 'en' });
      return planned.ok && planned.result.risks.length;
    };
    assert.deepEqual([1, 2, 3].map(risksOf), [1, 1, 0]);
    const compared = compare(today, [], { edits: ['add 2 tidb'] });
    assert.equal(compared.ok && compared.result.options[1]?.change?.outcome.status, 'ok');
  });

  const guessesOf = (cluster: Cluster) =>
    [...locationsBySubnet(cluster)].map(([address, labels]) => `${address} ${labels.get('zone')}`);
  const withoutZ1 = 'add 2 tikv zone=z1; remove machine=10.0.1.1,machine=10.0.1.2';
  for (const [what, files, edits, hasNote] of [
    ['a subnet loses all its stores', unplanned, withoutZ1, true],
    [
      'a subnet of two zones loses one',
      replaced(unplanned, /10\.0\.2\.(\d)\n/g, '10.0.1.2$1\n'),
      withoutZ1,
      false,
    ],
    [
      'the only subnet gets a second zone',
      filesOf({ tikv: [3], levels: ['zone', 'host'] }),
      'add tikv zone=z2',
      false,
    ],
  ] as const)
    it(`keep today’s guesses if ${what}`, () => {
      const start = opened(files);
      const proposal = withEdits(start, edits.split(';'), 'en');
      assert.ok(proposal.ok);
      const version = editedVersion(start, proposal.result, [], 'en');
      assert.ok(version.opened.ok);
      for (const { cluster } of [proposal.result, version.opened.result])
        assert.deepEqual(guessesOf(cluster), guessesOf(start.cluster));
      assert.equal(
        (version.notes ?? []).some((note) => /stores that leave/.test(render(note, 'en'))),
        hasNote,
      );
    });
});

describe('renaming', () => {
  for (const [what, files, edit, name] of [
    ['a store', today, 'add 3 tikv', 'new-tikv-2.invalid'],
    ['advertised addresses', advertised, 'add tikv', 'new-tikv-1.invalid'],
    ['a shared machine', shared, 'move zone=z3 zone=z4', 'new-tikv-1.invalid'],
    ['the first TiDB of a new plan', unplanned, 'add 3 tidb', 'new-tidb-1.invalid'],
    ['the last TiDB', today, 'add 3 tidb', 'new-tidb-3.invalid'],
  ] as const)
    it(`changes every use of a stand-in, by the edit or by the fix after typing: ${what}`, () => {
      const added = edited(files, edit);
      const expected = textOf(replaced(added, name, '10.9.9.9'));
      assert.equal(textOf(edited(files, edit, `rename ${name} 10.9.9.9`)), expected);
      const typed = replaced(
        added,
        new RegExp(`- host: ${name}(?![^]*- host: ${name})`, 'g'),
        '- host: 10.9.9.9',
      );
      const [finding, ...others] = findingsOf(typed).filter(({ code }) => code === 'tiup/stand-in-left');
      assert.deepEqual(
        [finding?.at.block.text.slice(finding.at.from, finding.at.to), others],
        ['10.9.9.9', []],
      );
      const changes = checkEdits(
        finding?.fixes[0]?.edits ?? [],
        opened(typed).workspace.files.map(({ parsed }) => parsed),
      );
      assert.equal(changes.ok && textOf(changedFiles(typed, changes.result)), expected);
    });

  const policies = {
    path: 'policies.sql',
    text: 'CREATE PLACEMENT POLICY p LEADER_CONSTRAINTS="[+zone=z1]" FOLLOWERS=2;\n',
  };
  const drSettings = '$&    replication-mode.dr-auto-sync: { label-key: zone, primary: z1, dr: z3 }\n';
  for (const [what, make] of [
    ['policies', () => [...today, policies]],
    ['the rules for leaders', () => edited(today, 'leaders zone=z1')],
    ['the sites of DR auto-sync', () => replaced(today, '  pd:\n', drSettings)],
  ] as const)
    it(`changes a label’s value in ${what} too`, () =>
      assert.equal(textOf(edited(make(), 'rename z1 fra')), textOf(replaced(make(), 'z1', 'fra'))));

  for (const [edit, expected] of [
    ['rename zone=z1 zone=no', /zone: "no"/],
    ['rename z1 007', /zone: "007"/],
    ['rename new-tikv-1.invalid fd00::7', /"\[fd00::7\]:20160"\n.*\n.*host: fd00--7 /],
  ] as const)
    it(`keeps the name valid text: ${edit}`, () =>
      assert.match(textOf(edited(advertised, 'add tikv', edit)), expected));

  for (const [edit, expected] of [
    ['rename z1', /rename OLD NEW/],
    ['rename z1 Z2', /already/],
    ['rename z9 z8', /Use one of: new-tikv-1/],
    ['rename z1 a;b', /cannot be a name/],
    ['rename h1-1 z3| rename z3 z4', /rename zone=z3 z4/],
    ['rename 10.0.1.1 10.0.1.9', /replace machine=10.0.1.1/],
    ['rename new-tikv-1.invalid 10.0.1.101', /already/],
    ['remove machine=10.0.1.1| rename new-tikv-1.invalid 10.0.1.1', /already/],
    ['rename new-tikv-1.invalid 10.0.1.9:20160', /neither a whole IP address/],
    ['rename new-tikv-1.invalid 10.0.1.999', /neither a whole IP address/],
  ] as const)
    it(`refuses ${edit}`, () => {
      const after = tryEdits(today, ['add tikv', ...edit.split('|')]);
      assert.match(after.ok ? '' : render(after.problem, 'en'), expected);
    });
});
