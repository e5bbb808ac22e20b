import { strict as assert } from 'node:assert';
import type { ReportActionAnswer } from '../../../server/src/protocol/report-action';
import type { Rollout } from '../../../server/src/protocol/what-if';
import { type ActionHost, Actions } from '../../webview/acts/actions';
import { askEach } from '../../webview/acts/questions';

type Outcome = Awaited<ReturnType<ActionHost['apply']>>;

const words = { done: '', refused: 'refused', undo: '', open: '', notUndone: '' };
const question = { id: 'a', title: 'A?', choices: [], suggested: '', step: 1, steps: 1 };
const click = { type: 'act', action: { kind: 'ask' } } as const;

/** A host whose server asks one question, and whose edits end as `outcomes` say. */
function hosted(outcomes: readonly Outcome[], typed: string | undefined, rollout?: Rollout) {
  const log: string[] = [];
  const left = [...outcomes];
  const actions = new Actions({
    request: async ({ answers }): Promise<ReportActionAnswer> =>
      answers?.a === undefined
        ? { question }
        : { edit: { documentChanges: [] }, words, ...(rollout && { rollout }) },
    askAll: (next) =>
      askEach(next, async ({ title }) => {
        log.push(title);
        return typed;
      }),
    apply: async () => {
      log.push('apply');
      return left.shift() ?? 'refused';
    },
    show: (message) => log.push(message),
    showChangePlan: async () => void log.push('change plan'),
  });
  return { actions, log };
}

describe('the host of a report’s buttons', () => {
  const rows: [what: string, outcomes: Outcome[], typed: string | undefined, log: string][] = [
    ['asks and applies', ['done'], '1', 'A? apply'],
    ['writes nothing after Escape', [], undefined, 'A?'],
    ['works an outdated edit out again, without asking again', ['outdated', 'done'], '1', 'A? apply apply'],
    [
      'gives up while the text keeps changing',
      ['outdated', 'outdated', 'outdated'],
      '1',
      'A? apply apply apply refused',
    ],
    ['says that a file cannot be written', ['refused'], '1', 'A? apply refused'],
  ];
  for (const [what, outcomes, typed, expected] of rows)
    it(`${what}, once for two clicks`, async () => {
      const { actions, log } = hosted(outcomes, typed);
      const done = await Promise.all([actions.run('a', click), actions.run('a', click)]);
      assert.deepEqual([log.join(' '), done], [expected, [outcomes.includes('done'), false]]);
    });

  for (const [outcome, expected] of [
    ['done', 'A? apply change plan'],
    ['refused', 'A? apply refused'],
  ] as const)
    it(`opens a change plan only for an edit that is made: ${outcome}`, async () => {
      const { actions, log } = hosted([outcome], '1', { cluster: 'a', edited: [] });
      await actions.run('a', click);
      assert.equal(log.join(' '), expected);
    });
});
