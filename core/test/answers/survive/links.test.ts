import { strict as assert } from 'node:assert';
import { render } from '#core/base/messages/message';
import type { Result } from '#core/base/result';
import { simulate } from '#core/commands/simulate';
import { survive } from '#core/commands/survive';
import { why } from '#core/commands/why';
import { composeScreen, surviveSummary } from '#core/present';
import { kubernetesFiles } from '../agreement/layouts';
import { type Linked, linkedFilesOf, threeSites } from '../agreement/links/linked';

const options = { language: 'en' } as const;
const filesWith = (changes: Partial<Linked>) => linkedFilesOf({ ...threeSites, ...changes });

function answer(changes: Partial<Linked>, more = {}) {
  const answered = survive(filesWith(changes), { ...options, shown: 'summary', ...more });
  assert.ok(answered.ok);
  return answered.result;
}

const problemOf = (answered: Result<unknown>) => (answered.ok ? '' : render(answered.problem, 'en'));

describe('survive on cut links', () => {
  const marks: readonly [string, Partial<Linked>, string[], string[], string][] = [
    ['each TiDB misses a leader', {}, [], ['failed', 'failed', 'failed'], 'unsafe'],
    ['TiDB forwards', { forwards: true }, [], ['ok', 'ok', 'ok'], 'safe'],
    ['the application is in z1', { application: 0 }, [], ['failed', 'failed', 'ok'], 'unsafe'],
    [
      'the zones are guessed',
      { forwards: true, zones: 'guessed' },
      [],
      ['unknown', 'unknown', 'unknown'],
      'unknown',
    ],
    ['z3 is down, so nobody can forward', { forwards: true }, ['zone=z3'], ['failed', 'ok', 'ok'], 'unsafe'],
    // Half of the Regions have lost their replica in z1. Their other four are two in z2 and two in z3.
    [
      'a store of the leaders is down',
      { forwards: true, replicas: 5, placement: 'kept', application: 0 },
      ['store=10.0.1.30:20160'],
      ['ok', 'ok', 'failed'],
      'unsafe',
    ],
    ['the DR site is cut off', { sites: 2, placement: 'dr-auto-sync' }, [], ['ok'], 'safe'],
    [
      'the application is at the DR site',
      { sites: 2, placement: 'dr-auto-sync', application: 1 },
      [],
      ['failed'],
      'unsafe',
    ],
  ];
  for (const [name, changes, down, statuses, safety] of marks)
    it(`is ${safety} if ${name}`, () => {
      const result = answer(changes, { require: 'link', down });
      assert.deepEqual([result.links.map(({ status }) => status), result.safety?.answer], [statuses, safety]);
    });

  const screens: readonly [string, Partial<Linked>, object, boolean][] = [
    ['an ordinary cluster', {}, {}, false],
    ['--require zone', {}, { require: 'zone' }, false],
    ['network.links', { plan: { network: { links: [{ between: ['z1', 'z2'] }] } } }, {}, true],
    ['several regions', { hasRegions: true }, {}, true],
    ['--all', {}, { all: true }, true],
    ['--require link', {}, { require: 'link' }, true],
  ];
  for (const [name, changes, more, isShown] of screens)
    it(`${isShown ? 'names' : 'does not name'} the worst link and its cure for ${name}`, () => {
      const { table, also, todo } = composeScreen(
        surviveSummary(answer(changes, more), options),
        'en',
        'first',
      );
      assert.equal(
        table?.rows.some(([first]) => first === 'one link'),
        isShown,
      );
      assert.equal(JSON.stringify([also, todo]).includes('enable-forwarding'), isShown);
    });

  const steps = [
    ['stated', /--fail link=z\d:z\d/],
    ['guessed', /Add the zone of/],
  ] as const;
  for (const [zones, step] of steps)
    it(`leads from --require link to ${step} if the zones are ${zones}`, () => {
      const forwards = zones === 'guessed';
      const summary = surviveSummary(answer({ zones, forwards }, { require: 'link' }), options);
      const next = composeScreen(summary, 'en', 'first').todo;
      assert.match(JSON.stringify(next), step);
      assert.equal(JSON.stringify(next).includes('--fail link='), !forwards);
    });

  it('does not judge the links for the screen of an ordinary cluster', () => {
    const result = answer({});
    assert.ok(Object.getOwnPropertyDescriptor(result, 'links')?.get);
    Object.defineProperty(result, 'links', { get: () => assert.fail('the links were read') });
    surviveSummary(result, options);
  });

  it('does not pass if no file names the zones of the Pods', () => {
    const answers = [1, 2].map((count) => {
      const files = kubernetesFiles({ zones: [1, 1, 1] })
        .slice(0, count)
        .map(({ path, text }) => ({
          path,
          text: text.replace(/(pingcap\/tidb\n.*?config: )\{\}/s, '$1"enable-forwarding = true"'),
        }));
      const answered = survive(files, { ...options, require: 'link' });
      return answered.ok && answered.result.safety?.answer;
    });
    assert.deepEqual(answers, ['unknown', 'safe']);
  });

  it('has no links at one site', () => {
    assert.deepEqual(answer({ sites: 1 }).links, []);
    assert.match(problemOf(survive(filesWith({ sites: 1 }), { ...options, require: 'link' })), /no links/);
  });

  it('lets --require link mean a label of that name', () => {
    const files = filesWith({}).map(({ path, text }) => ({ path, text: text.replaceAll('zone', 'link') }));
    const answered = survive(files, { ...options, require: 'link' });
    assert.ok(answered.ok);
    assert.equal(answered.result.outcome.headline, 'Survives the loss of any one link');
  });

  it('points to simulate if --down or why names a link', () => {
    const [files, link] = [filesWith({}), 'link=z1:z2'];
    for (const answered of [
      survive(files, { ...options, down: [link] }),
      why(files, { ...options, fail: link }),
    ])
      assert.match(problemOf(answered), /regionwise simulate --fail link=z1:z2/);
  });

  it('lists link among the kinds that simulate takes, if there are several sites', () => {
    const listsLink = (sites: number) =>
      problemOf(simulate(filesWith({ sites }), { ...options, fail: 'cable=a', seed: 1 })).endsWith('link.');
    assert.deepEqual([1, 3].map(listsLink), [false, true]);
  });
});
