import { strict as assert } from 'node:assert';
import { render } from '#core/base/messages/message';
import { toEnd } from '#core/base/steps';
import { withEdits } from '#core/commands/compare/versions';
import { answeringForm, type FormRequest } from '#core/commands/what-if/answer-form';
import { WhatIf } from '#core/commands/what-if/what-if';
import { caveatsOf } from '#core/generate/reshape/caveats';
import { describedIn, edited, filesOf, opened, threeZones } from '../reshape/clusters';

// The file has fra1 in 10.0.1, fra2 in 10.0.2 and ams1 in 10.0.3, which is not the order of the alphabet.
const sites = ['fra1', 'fra2', 'ams1'];
const files = filesOf(threeZones).map(({ path, text }) => ({
  path,
  text: text.replace(/\bz(\d)/g, (_, zone) => sites[zone - 1] ?? ''),
}));
const { workspace, cluster } = opened(files);
const trial = new WhatIf(workspace, cluster, { language: 'en', today: '2026-01-01' });
const six = sites.flatMap((_, index) => [`10.0.${index + 1}.5`, `10.0.${index + 1}.6`]);

const ask = (edit: string, request: Partial<FormRequest>) =>
  toEnd(answeringForm(trial, { edits: [edit] }, { kind: 'addresses', subject: '', ...request }));

/** Pastes lines into the first field. */
function paste(edit: string, lines: readonly string[]) {
  const answer = ask(edit, {});
  const field = ('form' in answer && answer.form.fields[0]?.id) || '';
  return ask(edit, { pasted: { field, text: lines.join('\n') } });
}

function valuesOf(edit: string, lines: readonly string[]) {
  const answer = paste(edit, lines);
  return 'filled' in answer ? answer.filled : assert.fail('The list was refused.');
}

describe('addresses pasted into Apply', () => {
  for (const edit of ['add 6 tikv', 'replace tikv'])
    it(`put six stores into their sites after ${edit}`, () => {
      const answer = ask(edit, { submit: 'apply', values: valuesOf(edit, six) });
      assert.ok('edits' in answer);
      const { nodes } = describedIn(edited(files, ...answer.edits));
      assert.deepEqual(
        six.map((address) => nodes.find(({ machineName }) => machineName === address)?.domains.get('zone')),
        ['fra1', 'fra1', 'fra2', 'fra2', 'ams1', 'ams1'],
      );
    });

  it('are questioned in another order, until each is confirmed', () => {
    const values = valuesOf('replace tikv', six.toReversed());
    const doubted = (confirmed: Record<string, string>) => {
      const answer = ask('replace tikv', { submit: 'apply', values, confirmed });
      return 'problem' in answer ? answer.doubts?.map(({ field }) => values[field]) : 'written';
    };
    assert.deepEqual(doubted({}), ['10.0.3.6', '10.0.3.5', '10.0.1.6', '10.0.1.5']);
    assert.notEqual(doubted({ ...values, 'new-tikv-1.invalid': '10.0.3.7' }), 'written');
    assert.equal(doubted(values), 'written');
  });

  for (const [lines, words] of [
    [[...six, '10.0.3.7'], /more addresses \(7\) .* \(6\)/],
    [['10.9.0.1 fra1', '10.9.0.2 ams1'], /puts 10.9.0.2 in ams1, but it would go to TiKV · fra1/],
    [six.slice(1), /pasted: 5 of 6/],
  ] as const)
    it(`get the answer ${words}`, () => {
      const answer = paste('replace tikv', lines);
      assert.match(
        render('note' in answer ? answer.note : 'problem' in answer ? answer.problem : '', 'en'),
        words,
      );
    });
});

describe('the caveats of new machines', () => {
  const to = (address: string, role = 'tikv') => `rename new-${role}-1.invalid ${address}`;
  const flat = files.map(({ path, text }) => ({
    path,
    text: text.replace(/10\.0\.(\d)\.(\d)\b/g, '10.0.0.$1$2'),
  }));
  // biome-ignore format: a table
  for (const [today, edits, caveat] of [
    [files, `add tikv ams1; ${to('10.0.1.9')}`, /^10.0.1.9 goes to ams1, but the stores of its subnet are in fra1/],
    [files, `add tidb ams1; ${to('10.0.1.9', 'tidb')}`, /^10.0.1.9 goes to ams1/],
    [files, `replace tikv; ${to('10.0.3.9')}`, /^10.0.3.9 goes to fra1.* in ams1/],
    [files, `add tikv ams1; ${to('10.0.3.9')}; rename ams1 ams2`, /^$/],
    [files, `add tikv ams1; ${to('10.0.7.9')}`, /^$/],
    [flat, `add tikv ams1; ${to('10.0.0.9')}`, /^$/],
    // A zone whose stores are replaced is no new zone.
    [edited(files, 'move machine=10.0.3.101 zone=fra1'), 'replace tikv', /^$/],
  ] as const)
    it(`match ${caveat} after ${edits}`, () => {
      const after = withEdits(opened(today), edits.split('; '), 'en');
      assert.ok(after.ok);
      assert.match(caveatsOf(after.result).map((one) => render(one, 'en')).join(' '), caveat);
    });
});
