import { strict as assert } from 'node:assert';
import { readFileSync } from 'node:fs';
import { toEnd } from '#core/base/steps';
import { analyse } from '#core/check/analyse';
import type { InputFile } from '#core/workspace/files';
import { difference } from '#server/lsp/work/change';
import { healthy } from '../topologies';

const sample = (path: string) => readFileSync(`samples/${path}`, 'utf8');

/** What the lens says of a text against its committed version. Dumps lie beside the text, and are not read from git. */
function phrases(committed: string, text: string, dumps: readonly InputFile[] = []): string[] {
  const path = 'topology.yaml';
  const asked = { path, today: { folder: [{ path, text: committed }] }, wanted: [{ path, text }, ...dumps] };
  const steps = difference(analyse([], { language: 'en' }), { ...asked, language: 'en' });
  return toEnd(steps).phrases.map((phrase) => phrase.text);
}

describe('the lens of a change', () => {
  const twice = healthy.replace('10.1.3.12', '10.1.1.11');
  const state = (name: string): InputFile => ({
    path: `state/${name}.json`,
    text: sample(`full-disk/state/${name}.json`),
    state: true,
    companion: true,
  });
  const fullDisk = sample('full-disk/topology.yaml');
  for (const [name, text, dumps] of [
    ['a store twice, with different labels', twice, []],
    ['a store twice, with different directories', twice.replace('10.1.1.11\n', '$&    data_dir: /ssd\n'), []],
    [
      'a PD and a TiDB twice',
      healthy.replace('10.1.2.1\n', '10.1.1.1\n').replace('10.1.2.2\n', '10.1.1.2\n'),
      [],
    ],
    ['dumps', fullDisk, [state('store'), state('config')]],
    [
      'dumps of other stores and settings',
      healthy.replace('10.1.1.11', /tikv_servers:\s+- host: (\S+)/.exec(fullDisk)?.[1] ?? ''),
      [state('store'), state('config')],
    ],
  ] as const) {
    it(`is absent for an unchanged cluster with ${name}`, () => {
      assert.deepEqual(phrases(text, text, dumps), []);
      assert.deepEqual(phrases(text, `# a note\n${text.replaceAll('\n', '\r\n')}`, dumps), []);
    });
  }

  it('appears when the second of two stores gets its own address', () => {
    assert.deepEqual(phrases(twice, healthy), ['adds 1 TiKV in z3', 'removes 1 TiKV in z3']);
  });
});
