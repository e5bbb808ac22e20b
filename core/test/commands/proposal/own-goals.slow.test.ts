/** `compare` tells of an edit that probably does what nobody wants: it creates a site, or it only makes something worse. */

import { strict as assert } from 'node:assert';
import { readFileSync } from 'node:fs';
import { compare } from '#core/index';
import { stated } from '../../stated';

const filesOf = (name: string) =>
  ['topology.yaml', 'topology.plan.yaml'].map((path) => ({
    path,
    text: readFileSync(`samples/${name}/${path}`, 'utf8'),
  }));

const sample = filesOf('three-zones');

const named = sample.map(({ path, text }) => ({
  path,
  text: text.replaceAll('z1', 'east').replaceAll('z2', 'north').replaceAll('z3', 'west'),
}));

function compared(files: typeof sample, edit: string) {
  const answer = compare(files, [], { edits: [edit] });
  assert.ok(answer.ok, answer.ok ? '' : JSON.stringify(answer));
  return answer.result;
}

describe('an edit that creates a site', () => {
  // biome-ignore format: a table
  for (const [files, edit, expected, tag = ''] of [
    [named, 'add 1 tikv zone=wset', /zone wset\b.* west\?/],
    [named, 'move zone=north zone=wset', /zone wset\b.* west\?/, ' @all'],
    [named, 'add 1 tikv zone=south', /zone south\b[^?]*$/, ' @all'],
    [sample, 'add 1 tikv zone=z4', /zone z4\b[^?]*$/, ' @all'],
    [named, 'rename west south', undefined],
    [named, 'racks 2', undefined, ' @all'],
    [named, 'place machine=10.1.1.2 zone=aest', /zone aest\b.* east\?/],
  ] as const)
    it(`is ${expected ? '' : 'not '}reported for “${edit}”${tag}`, () => {
      const caveats = stated(compared(files, edit), 'caveat').split('\n');
      assert.match(caveats.filter((text) => text.includes('new site')).join(), expected ?? /^$/);
    });
});

describe('the mark of a proposal that keeps the cluster sound', () => {
  // biome-ignore format: a table
  for (const [files, edit, status, because, tag = ''] of [
    [sample, 'leaders zone=z1', 'warning', 'a third of the servers does all the work'],
    [filesOf('three-cities'), 'set workload.replicaRead=follower', 'warning', 'a follower must ask its far leader', ' @all'],
    [sample, 'replace tidb cpu=15', 'ok', 'it saves cores'],
    [sample, 'set workload.growth=40%', 'ok', 'it only asks about more data', ' @all'],
  ] as const)
    it(`is ${status} for “${edit}”, because ${because}${tag}`, () => {
      assert.equal(compared(files, edit).outcome.status, status);
    });
});
