import { strict as assert } from 'node:assert';
import { readingFlawsOf } from './reading-flaws';

const screen = (body: string, command = 'size shop') =>
  `$ regionwise ${command}\n✕ Losing one machine can stop the cluster.\n  It runs the only PD.\n\n${body}\n`;
const kindsOf = (text: string) => readingFlawsOf(text).map(({ kind }) => kind);
const long = 'The disks are too full for PD to rebuild the replicas of a lost store on the other stores of';

describe('the flaws in reading a first screen', () => {
  for (const [kind, flawed, sound] of [
    [
      'a topic that stands twice',
      'Also\n  ▲ Losing one machine can stop the cluster.',
      'Also\n  ▲ Losing one zone can stop the cluster.',
    ],
    [
      'a topic that stands twice',
      'Why\n  Today, losing one machine can stop the whole cluster.',
      'To do\n  Add 2 PD, because losing one machine can stop the cluster.',
    ],
    [
      'a sentence that breaks off',
      'To do\n  1  Each is enough \n  2  Wait.',
      'To do\n  1  Run it:\n     tiup list',
    ],
    ['a sentence that breaks off', 'To do\n  That is enough until.', 'To do\n  That is enough until May.'],
    ['a sentence that breaks off', `Why\n  ${long}`, `Why\n  ${long}\n    its zone.`],
    ['a sentence that breaks off', 'Why\n  每种都足够', 'Why\n  每种都足够。'],
    ['a term that users do not know', 'Why\n  A Region has 3 copies.', 'Why\n  PD copies 3 TB.'],
    ['a term that users do not know', 'Why\n  Set it in the plan.', 'Why\n  Set it in the plan file.'],
    ['a term that users do not know', 'Why\n  The dump is old.', 'Why\n  Run `pd-ctl dump`.'],
    ['a term that users do not know', 'To do\n  Add 3 TiKV now: limited by CPU.', 'To do\n  Add 3 TiKV now.'],
  ] as const)
    it(`include ${kind}: ${JSON.stringify(flawed)}, but not ${JSON.stringify(sound)}`, () =>
      assert.deepEqual([kindsOf(screen(flawed)), kindsOf(screen(sound))], [[kind], []]));

  for (const [name, text] of [
    ['a table', screen('  Role  Have\n  TiKV     3')],
    ['a table below a statement', screen('Why\n  These are the parts:\n    Part  Size\n    Data  2 TB')],
    ['--all', screen('Why\n  Each is enough', 'size shop --all')],
    ['the script of a change', screen('Risks\n  Each is enough', 'change old new')],
  ] as const)
    it(`are not looked for in ${name}`, () => assert.deepEqual(kindsOf(text), []));
});
