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
  for (const [files, edit, expected] of [
    [named, 'add 1 tikv zone=wset', /creates zone wset.* Did you mean west\?/],
    [named, 'add 1 tidb zone=nort', /creates zone nort.* Did you mean north\?/],
    [named, 'add 2 pd zone=eastt', /creates zone eastt.* Did you mean east\?/],
    [named, 'move zone=north zone=wset', /creates zone wset.* Did you mean west\?/],
    [named, 'add 1 tikv zone=south', /uses zone south\..* a new site/],
    [named, 'layout two-cities', /new site/],
    [sample, 'add 1 tikv zone=z4', /uses zone z4\..* a new site/],
    [named, 'add 1 tikv zone=west', undefined],
    [named, 'add 3 tikv', undefined],
    [named, 'rename west south', undefined],
    [named, 'racks 2', undefined],
    [named, 'place machine=10.1.1.2 zone=aest', /creates zone aest.* Did you mean east\?/],
  ] as const)
    it(`is ${expected ? '' : 'not '}reported for “${edit}”`, () => {
      const caveats = stated(compared(files, edit), 'caveat').split('\n');
      assert.match(caveats.filter((text) => text.includes('new site')).join(), expected ?? /^$/);
    });
});

describe('the mark of a proposal that keeps the cluster sound', () => {
  // biome-ignore format: a table
  for (const [files, edit, status, because] of [
    [sample, 'leaders zone=z1', 'warning', 'a third of the servers does all the work'],
    [filesOf('three-cities'), 'set workload.replicaRead=follower', 'warning', 'a follower must ask its far leader'],
    [sample, 'replace tidb cpu=15', 'ok', 'it saves cores'],
    [sample, 'add 3 tikv', 'ok', 'it has more room'],
    [sample, 'remove 1 tidb', 'ok', 'it saves a machine'],
    [sample, 'set workload.growth=40%', 'ok', 'it only asks about more data'],
  ] as const)
    it(`is ${status} for “${edit}”, because ${because}`, () => {
      assert.equal(compared(files, edit).outcome.status, status);
    });
});
