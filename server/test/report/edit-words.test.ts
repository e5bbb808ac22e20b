import { strict as assert } from 'node:assert';
import { titleOfEdit, withEditsInWords } from '#server/report/compare/edit-words';

describe('the words of a page', () => {
  for (const [edit, title] of [
    ['set network.region=8 ms', 'Round trip between regions: 8 ms'],
    ['set objectives.survive=zone', 'Must survive the loss of one zone'],
    ['set workload.zone=z1', 'Application in z1'],
    ['set hardware.tikv.cpu=32', 'TiKV with 32 cores'],
    [
      'set hosts."10.0.1.1".disks=[{ size: 2 TB }, { size: 1 TB, iops: 9 }]',
      '10.0.1.1 with 2 TB + 1 TB of disk',
    ],
    ['replace tikv count=6 disk=3TB', 'Replace TiKV: 6 new machines, 3 TB of disk'],
  ] as const)
    it(`name ${edit}`, () => assert.equal(titleOfEdit(edit, 'en'), title));

  for (const [text, wanted] of [
    ['They stay. Use `place pd dc=a,b`.', 'They stay. Use “Place PD in a, b”.'],
    ['It is wrong. Write `orders-lake`.', 'It is wrong. Write `orders-lake`.'],
  ] as const)
    it(`have no edit to type in: ${text}`, () => assert.equal(withEditsInWords(text, 'en'), wanted));
});
