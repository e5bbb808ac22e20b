import { strict as assert } from 'node:assert';
import fc from 'fast-check';
import { render } from '#core/base/messages/message';
import { analyse } from '#core/check/analyse';
import { survive } from '#core/commands/survive';
import type { StarterAnswers } from '#core/generate/new/answers';
import { type Beginning, beginCluster } from '#core/generate/new/begin';
import type { Question } from '#core/generate/new/question';
import { costlyRuns, someOf } from '../../../../tools/mocha/runs';
import { size } from '../../lazy-size/command';

const begin = (answers: StarterAnswers, more = {}): Beginning =>
  beginCluster(answers, { language: 'en', ...more });

function questionOf(beginning: Beginning): Question {
  assert.ok('question' in beginning, 'a question is expected');
  return beginning.question;
}

/** Why the files of a cluster are not what was asked for; nothing where all is well. */
function fault(answers: StarterAnswers): string | undefined {
  const made = begin(answers);
  if ('question' in made) return made.question.problem ?? `asks for ${made.question.id}`;
  const files = made.files.map(({ name, text }) => ({ path: name, text }));
  const findings = [...analyse(files, { language: 'en' }).byFile.values()].flat();
  if (findings.length > 0)
    return findings.map(({ code, message }) => `${code}: ${render(message, 'en')}`).join();
  const answer = survive(files, { language: 'en' });
  if (!answer.ok) return render(answer.problem, 'en');
  const singles = answer.result.levels.flatMap(({ level, failures }) =>
    failures.filter(({ domains }) => domains.length === 1).map((failure) => ({ level, ...failure })),
  );
  if (answers.survive === 'nothing') return undefined;
  if (!singles.some(({ level }) => /host|machine/.test(level))) return 'no machine is judged';
  if (answers.survive === 'zone' && !singles.some(({ level }) => /zone/.test(level)))
    return 'no zone is judged';
  const bad = singles.filter(({ service, unavailable }) => !service.ok || unavailable > 0);
  return bad.length === 0 ? undefined : `stops with ${bad.map(({ domains }) => domains.join()).join(' or ')}`;
}

const amounts = ['100 GB', '500 GB', '2 TB'];

describe('a new cluster', () => {
  for (const platform of ['tiup', 'kubernetes']) {
    for (const zones of [1, 2, 3, 4, 5]) {
      it(`has no finding and survives what was asked for, on ${platform} in ${zones} zones${zones !== 1 && zones !== 3 ? ' @all' : ''}`, () => {
        const counts = Array.from({ length: 11 - zones }, (_, at) => zones + at);
        for (const machines of someOf(counts, 3)) {
          const possible = machines < 3 ? ['nothing'] : zones < 3 ? ['machine'] : ['machine', 'zone'];
          for (const survival of possible) {
            const data = machines < 3 ? '100 GB' : amounts[machines % amounts.length];
            const answers = { platform, machines: `${machines}`, zones: `${zones}`, survive: survival, data };
            assert.equal(fault(answers as StarterAnswers), undefined, JSON.stringify(answers));
          }
        }
      });
    }
  }

  it('is also valid with 11 to 60 machines', () => {
    const drawn = fc.record({
      platform: fc.constantFrom('tiup', 'kubernetes'),
      machines: fc.integer({ min: 11, max: 60 }).map(String),
      zones: fc.integer({ min: 1, max: 5 }).map(String),
      survive: fc.constant('machine'),
      data: fc.constantFrom(...amounts),
    });
    fc.assert(
      fc.property(drawn, (answers) => assert.equal(fault(answers), undefined)),
      // These are the fewest machines in the most zones, and they do not divide evenly.
      {
        ...costlyRuns(10),
        examples: [[{ platform: 'tiup', machines: '11', zones: '5', survive: 'machine', data: '2 TB' }]],
      },
    );
  });

  it('needs no more nodes, also with the number of machines that it asks for', () => {
    const drawn = fc.record({
      platform: fc.constantFrom('tiup', 'kubernetes'),
      machines: fc.integer({ min: 3, max: 40 }).map(String),
      zones: fc.constant('3'),
      survive: fc.constantFrom('zone', 'machine'),
      data: fc.integer({ min: 1, max: 50 }).map((count) => `${count} TB`),
    });
    fc.assert(
      fc.property(drawn, (given) => {
        const answers = { ...given, 'data-kind': 'raw' };
        const first = begin(answers);
        const machines =
          'question' in first
            ? /(\d+) machines are enough/.exec(first.question.problem ?? '')?.[1]
            : undefined;
        const enough = { ...answers, machines: machines ?? answers.machines };
        assert.equal(fault(enough), undefined);
        const made = begin(enough);
        assert.ok('files' in made);
        const sized = size(
          made.files.map(({ name, text }) => ({ path: name, text })),
          { language: 'en' },
        );
        assert.ok(sized.ok);
        assert.deepEqual(
          sized.result.needs.flatMap(({ add }) => add),
          [],
        );
      }),
      // The fewest machines that hold this data have no room for a repair.
      {
        ...costlyRuns(20),
        examples: [[{ platform: 'tiup', machines: '3', zones: '3', survive: 'machine', data: '22 TB' }]],
      },
    );
  });

  it('can be created from the suggested answers alone', () => {
    const answers: Record<string, string> = {};
    const asked: string[] = [];
    for (;;) {
      const next = begin(answers);
      if (!('question' in next)) break;
      const { id, suggested, choices, step, steps, problem } = next.question;
      assert.equal(problem, undefined);
      assert.ok(choices.some(({ value }) => value === suggested));
      asked.push(id);
      assert.deepEqual([step, steps], [asked.length, 5]);
      answers[id] = suggested;
    }
    assert.deepEqual(asked, ['platform', 'machines', 'zones', 'survive', 'data']);
  });

  const three = { platform: 'tiup', machines: '3', zones: '3', survive: 'zone', data: '100 GB' };
  const refused: readonly (readonly [StarterAnswers, keyof StarterAnswers, RegExp])[] = [
    [{ ...three, platform: 'docker' }, 'platform', /tiup or kubernetes/],
    [{ ...three, machines: '0' }, 'machines', /not a number from 1/],
    [{ ...three, machines: '2.5' }, 'machines', /./],
    [{ ...three, machines: '10.0.0.1, 10.0.0.2, 10.0.0.1' }, 'machines', /10\.0\.0\.1 occurs twice/],
    [{ ...three, machines: 'a b c!' }, 'machines', /“c!” is not an address/],
    [{ ...three, platform: 'kubernetes', machines: 'a b c' }, 'machines', /not a number/],
    [{ ...three, zones: '4' }, 'zones', /3 machines cannot be in 4 zones/],
    [{ ...three, zones: 'a b {c}' }, 'zones', /“\{c\}” is not a name/],
    [{ ...three, zones: '2' }, 'survive', /three zones.*can survive the loss of a machine/],
    [{ ...three, machines: '2', zones: '1', survive: 'machine' }, 'survive', /three machines/],
    [{ ...three, data: '500' }, 'data', /no unit; did you mean “500 GB”/],
    [{ ...three, data: '0 GB' }, 'data', /like 500 GB/],
    [{ ...three, data: '10 TB' }, 'data', /\d+ machines are enough/],
  ];
  for (const [answers, id, problem] of refused) {
    it(`is not created from ${JSON.stringify(answers)}`, () => {
      const question = questionOf(begin(answers));
      assert.equal(question.id, id);
      assert.match(question.problem ?? '', problem);
    });
  }

  it('can be created with the number of machines that it calls enough @all', () => {
    for (const [platform, zones] of [
      ['tiup', '3'],
      ['kubernetes', '1'],
    ] as const) {
      const answers = { ...three, platform, zones, survive: 'machine', data: '20 TB' };
      const { problem } = questionOf(begin(answers));
      const [, machines = ''] = /(\d+) machines/.exec(problem ?? '') ?? [];
      assert.ok('files' in begin({ ...answers, machines }), `${machines} machines`);
    }
  });

  it('uses the given machines and zones', () => {
    const machines = 'db1.example.com, db2.example.com, db3.example.com';
    const made = begin({ ...three, machines, zones: 'a b c' });
    const text = 'files' in made ? made.files[0].text : '';
    for (const host of machines.split(', '))
      assert.equal(text.split(`- host: ${host}\n`).length, host.startsWith('db3') ? 7 : 4);
    assert.match(text, /zone: b, host: h2/);
    assert.doesNotMatch(text, /examples/);
  });

  const names: readonly (readonly [readonly string[], string])[] = [
    [[], 'topology.yaml'],
    [['Topology.yaml'], 'topology-2.yaml'],
    [['topology.plan.yaml', 'topology-2.yaml'], 'topology-3.yaml'],
  ];
  for (const [taken, name] of names) {
    it(`is called ${name} beside ${taken.join(' and ') || 'nothing'}`, () => {
      const made = begin(three, { taken });
      assert.deepEqual('files' in made && made.files.map((file) => file.name), [
        name,
        name.replace('.yaml', '.plan.yaml'),
      ]);
    });
  }

  it('is written in Chinese for a Chinese reader, with the same settings', () => {
    const settings = (language: string) => {
      const made = begin(three, { language });
      return 'files' in made ? made.files.map(({ text }) => text.replace(/^ *#.*\n/gm, '')) : [];
    };
    assert.deepEqual(settings('zh-cn'), settings('en'));
  });
});
