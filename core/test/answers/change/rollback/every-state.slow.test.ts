import { strict as assert } from 'node:assert';
import * as fc from 'fast-check';
import { parseAllDocuments } from 'yaml';
import type { Action, ClusterState } from '#core/answers/actions/action';
import type { Runbook } from '#core/answers/change/runbook';
import { once } from '#core/base/collections/remembered';
import { render } from '#core/base/messages/message';
import { check, survive } from '#core/index';
import { costlyRuns } from '../../../../../tools/mocha/runs';
import { inputFiles, runbookOf } from '../written';
import {
  type DrawnChange,
  kubernetesChanges,
  kubernetesExample,
  type Texts,
  tiupChanges,
  tiupExample,
} from './drawn-changes';
import { filesOfState } from './state-files';

/** What the whole of `check` and of `survive` hold against some files: a sentence by the rule's code, or by the level. */
function troublesOf(texts: Texts): Map<string, string> {
  const files = inputFiles(texts);
  const checked = check(files);
  assert.ok(checked.ok);
  const troubles = new Map(
    checked.result.files
      .flatMap(({ findings }) => findings)
      .filter(
        ({ severity, code }) =>
          severity === 'error' || (severity === 'warning' && code.startsWith('resources/')),
      )
      .map(({ code, message }) => [code, message]),
  );
  for (const level of ['zone', 'host']) {
    const answer = survive(files, { require: level });
    const safety = answer.ok ? answer.result.safety : undefined;
    if (safety?.answer !== 'safe')
      troubles.set(`survive ${level}`, safety?.sentence ?? 'There is no answer.');
  }
  return troubles;
}

function applied(state: ClusterState, action: Action): ClusterState {
  const result = action.apply(state);
  return 'state' in result
    ? result.state
    : assert.fail(`A printed rollback fails: ${render(result.refusal, 'en')}`);
}

/** The contents of the files, without the order of keys and without empty maps. */
function contentOf(state: ClusterState): unknown {
  const values = Object.values(filesOfState(state)).flatMap((text) =>
    parseAllDocuments(text).map((one) => one.toJS()),
  );
  return JSON.parse(JSON.stringify(values), (_, value) =>
    JSON.stringify(value) === '{}' ? undefined : value,
  );
}

/** The states of the rollback after `count` steps. It must end at the old cluster, unless the plan says otherwise. */
function rollbackAfter({ start, states, steps, rollback }: Runbook, count: number): ClusterState[] {
  const reached: ClusterState[] = [];
  let state = states[count - 1] ?? start;
  for (const [at, { actions, noWayBackReasons: ends }] of [...rollback.entries()].slice(0, count).reverse()) {
    if (ends.length > 0 && at < count - 1) return reached;
    state = actions.reduce(applied, state);
    reached.push(state);
    if (ends.length > 0) return reached;
  }
  const keepsSome = steps
    .slice(0, count)
    .some(({ destroys }, at) => destroys.length > 0 || rollback[at]?.unrestored.length);
  if (!keepsSome) assert.deepEqual(contentOf(state), contentOf(start));
  return reached;
}

/** A risk on a lost failure also stands for the errors of `check` that say the same. */
function names(risk: string, trouble: string): boolean {
  return (
    `${risk} `.startsWith(`${trouble} `) ||
    (risk.startsWith('survive') && /^(?:pd|labels|replicas)\//.test(trouble))
  );
}

/** Whether the change has a plan. */
function judge({ today, wanted }: DrawnChange): boolean {
  const book = runbookOf(today, wanted);
  if (book.refusals.length > 0) return false;
  assert.equal(book.rollback.length, book.steps.length);
  const states = [...book.states, ...book.steps.flatMap((_, at) => rollbackAfter(book, at + 1))];
  const textOf = (state: ClusterState) => JSON.stringify(filesOfState(state));
  const [ends, planned] = [[book.start, book.state].map(textOf), book.states.map(textOf)];
  const atEnds = once(() => ends.flatMap((text) => [...troublesOf(JSON.parse(text)).keys()]));
  for (const text of new Set(states.map(textOf))) {
    const n = planned.indexOf(text) + 1;
    const risks = book.temporaryFlaws.filter(({ from, to }) => from <= n && n < to);
    for (const [key, sentence] of ends.includes(text) ? [] : troublesOf(JSON.parse(text)))
      assert.ok(
        risks.some((risk) => names(risk.key, key)) || atEnds().includes(key),
        `${key} after step ${n}: ${sentence}\n${text}`,
      );
  }
  return true;
}

describe('every state of a plan and of its rollback', () => {
  for (const [name, changes, example] of [
    ['TiUP', tiupChanges, tiupExample],
    ['Kubernetes', kubernetesChanges, kubernetesExample],
  ] as const)
    it(`${name}: has no error and loses no failure that both ends survive, or a risk names it`, function () {
      this.timeout(0);
      const planned: boolean[] = [];
      fc.assert(
        fc.property(changes(), (drawn) => {
          const hasPlan = judge(drawn);
          planned.push(hasPlan);
          fc.pre(hasPlan);
        }),
        { ...costlyRuns(15), examples: [[example]] },
      );
      assert.ok(
        planned.length < 20 || planned.filter(Boolean).length > planned.length / 4,
        'Too few have a plan.',
      );
    });
});
