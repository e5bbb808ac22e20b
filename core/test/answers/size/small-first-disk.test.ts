import { strict as assert } from 'node:assert';
import { exampleTopology, serverAt } from '../../examples/topology';
import { size } from '../../lazy-size/library';
import { sizeScreen, textOf } from '../../present/summaries/size-screen';

describe('size with a small first disk of TiFlash', () => {
  const text = exampleTopology({ tiflash: [serverAt('10.0.7.1', 'data_dir: /fast/a,/big/a')] });
  const disks = (first: string) =>
    `{ disks: [{ path: /fast, size: ${first} }, { path: /big, size: 3.9 TB }] }`;
  for (const [plan, isNamed] of [
    [`hosts: { 10.0.7.1: ${disks('100 GB')} }`, true],
    [`hardware: { tiflash: ${disks('100 GB')} }`, true],
    [`hardware: { default: ${disks('100 GB')} }`, true],
    [`hardware: { tiflash: ${disks('500 GB')} }`, false],
  ] as const)
    it(`${isNamed ? 'names' : 'names no'} disk for ${plan}`, () => {
      const answer = size([
        { path: 'a.yaml', text },
        { path: 'a.plan.yaml', text: plan },
      ]);
      assert.ok(answer.ok);
      const notes = textOf(sizeScreen(answer.result));
      assert.equal(/only 1 TB of its 4 TB: its first disk, \/fast, has 100 GB/.test(notes), isNamed);
    });
});
