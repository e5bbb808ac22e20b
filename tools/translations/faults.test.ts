import { strict as assert } from 'node:assert';
import { catalogueText, type Entry, entriesOf, faultsOf } from './faults';

const rows: readonly [name: string, keys: string[], entries: Entry[], faults: string[]][] = [
  ['accepts a whole catalogue', ['Add {count} PD'], [['Add {count} PD', '增加 {count} 个 PD']], []],
  ['accepts a text without words that is left out', ['{a} = {b}'], [], []],
  ['finds punctuation that is not translated', ['{a}: {b}'], [], ['missing: {a}: {b}']],
  ['finds a missing translation', ['Add PD'], [], ['missing: Add PD']],
  ['finds an entry that is not filled in', ['Add PD'], [['Add PD', null]], ['missing: Add PD']],
  ['finds an unused translation', [], [['Add PD', '增加 PD']], ['unused: Add PD']],
  [
    'finds two translations of one text',
    ['Disk'],
    [
      ['Disk', '磁盘'],
      ['Disk', '磁盘容量'],
    ],
    ['ambiguous: Disk'],
  ],
  ['finds a lost hole', ['Add {count} PD'], [['Add {count} PD', '增加 PD']], ['other holes: Add {count} PD']],
  ['finds an added hole', ['Add "PD"'], [['Add "PD"', '增加 {count} 个 PD']], ['other holes: Add "PD"']],
];

describe('the check of a catalogue', () => {
  for (const [name, keys, entries, faults] of rows)
    it(name, () => assert.deepEqual(faultsOf(new Set(keys), entriesOf(catalogueText(entries))), faults));
});
