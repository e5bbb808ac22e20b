import { strict as assert } from 'node:assert';
import { ruleFlawsOf } from './rule-flaws';

const [failed, reason, todo] = ['✕ The disks are full.', '  They are 95 % full.', '\nTo do\n  Add 3 TiKV.'];
const table = '\n  Wave  Machines    Takes\n  1     a, b and c  5 min';
const [script, wrap] = ['a script instead of a command', 'a cell that wraps'];

describe('the rules for every first screen', () => {
  const rows: readonly (readonly [command: string, lines: readonly string[], flaws: readonly string[]])[] = [
    ['size', [failed, reason, todo], []],
    ['size', ['✓ The nodes are enough.'], []],
    ['size', [failed, todo], ['a mark without a reason']],
    ['size', ['? The load is unknown.', reason], ['a mark without something to do']],
    ['simulate', ['▲ Queries fail.', reason, '\nIf this happens\n  Wait.'], []],
    ['why', [failed, reason, todo, '  kubectl get pods > a.tmp && mv a.tmp a'], []],
    ['why', [failed, reason, todo, '  # Type the password.'], [script]],
    ['why', [failed, reason, todo, '  tiup list # all of them'], [script]],
    ['why', [failed, reason, todo, '  if tiup list; then echo; fi'], [script]],
    ['why', [failed, reason, todo, '  pd() { tiup ctl "$@"; }'], [script]],
    ['maintenance', [failed, reason, table, '  2     d           5 min', todo], []],
    ['maintenance', [failed, reason, table, '          and d', todo], [wrap]],
    ['change', [failed, reason, '\n1. Restart TiKV\n  # This takes long.'], []],
    ['change', [failed, reason], ['a mark without something to do']],
    ['change', [failed, '  old → new', todo], ['a mark without a reason']],
    ['size --all', [failed], []],
  ];
  for (const [command, lines, flaws] of rows)
    it(`find ${flaws.join() || 'nothing'} in ${command}: ${JSON.stringify(lines.join('\n'))}`, () =>
      assert.deepEqual(
        ruleFlawsOf(`$ regionwise ${command} shop\n${lines.join('\n')}\n`).map(({ kind }) => kind),
        flaws,
      ));
});
