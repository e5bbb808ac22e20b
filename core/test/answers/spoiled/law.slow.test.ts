/** The law: if a value is spoiled, each answer stays the same, is refused with that value, or names it. */
import { strict as assert } from 'node:assert';
import { stringify } from 'yaml';
import { once } from '#core/base/collections/remembered';
import { someOf } from '../../../../tools/mocha/runs';
import { plan, scenario } from './files';
import { type Question, questions, type Seen, scenarioScreen } from './screens';
import { type Spoiled, spoiledCopies } from './spoil';

const allQuestions = Object.keys(questions) as Question[];

/** A user may give a table or a site any name. Far from every other name, it is no slip, and it is used. */
const isNewName = ({ kind, path }: Spoiled) =>
  kind === 'nothing' && /(?:tables\.\d+\.name|labels\.region)$/.test(path);

/** The machines all have the same keys, so the first stands for the others. So does the last end of a link. */
const isRepeated = ({ path }: Spoiled) => /^hosts\.(?!10\.7\.1\.1)|\.between\.0$/.test(path);

/** These keys take only a word from a list. */
const wordKeys = /(?:version|costPerQuery|replicaRead|primary|rebuild)$/;

/** The reader refuses each of these in the same way, and one function names it in all answers. */
const isUnreadable = ({ kind, path }: Spoiled) =>
  kind === 'unit' || (kind === 'key' && !path.startsWith('hosts.')) || wordKeys.test(path);

/** `ignored.slow.test.ts` asks every question about these. */
const testedElsewhere = [
  'workload.zone: slip',
  'workload.tables.1.name: slip',
  'objectives.survive: slip',
  'network.links.1: repeat',
  'network.links.1.between.1: slip',
  'hardware.tikv.disks.1.path: slip',
];

/** A landing tries each kind of mistake, and each check that compares a value with the others. */
const examples = [
  'workload.data: unit',
  'workload.qps: key',
  'workload.costPerQuery: slip',
  'workload.tables.0: repeat',
  'workload.events.0: repeat',
  'objectives.rebuild: slip',
  'hardware.tikv.disks.1: repeat',
  'hosts.10.7.1.1: key',
  'hosts.10.7.1.1.labels.region: slip',
  'state.fill: unit',
  'events.0.fail: slip',
  'events.0.how: slip',
  'events.1: repeat',
  'events.3.how.slowDisk.factor: key',
  'events.4.store: slip',
  'events.5.topology: nothing',
  'expect.1.store: slip',
];

const isExample = ({ path, kind }: Spoiled) => examples.includes(`${path}: ${kind}`);

const titleOf = (spoiled: Spoiled) =>
  `is named or changes nothing: ${spoiled.title}${isExample(spoiled) ? '' : ' @all'}`;

/** Returns the examples, and some of the other mistakes. */
const sampleOf = (mistakes: readonly Spoiled[]) => [
  ...mistakes.filter(isExample),
  ...someOf(
    mistakes.filter((spoiled) => !isExample(spoiled)),
    16,
  ),
];

function assertLaw(usual: Seen, seen: Seen, names: readonly string[], question: string): void {
  const isNamed = names.some((name) => seen.text.includes(name));
  assert.ok(seen.text === usual.text || isNamed, `${question} changes in silence:\n${seen.text}`);
}

describe('a spoiled value of a plan file', () => {
  const usual = new Map(allQuestions.map((name) => [name, once(() => questions[name](stringify(plan)))]));

  it('starts from a file without a fault', () => {
    for (const [question, answer] of usual) {
      assert.equal(answer().files, undefined, question);
      assert.doesNotMatch(answer().text, /ignored|mistake/, question);
      assert.doesNotMatch(answer().status, /refused|failed/, question);
    }
  });

  const mistakes = spoiledCopies(plan).filter((spoiled) => !isNewName(spoiled) && !isRepeated(spoiled));
  for (const spoiled of sampleOf(
    mistakes.filter(({ path, kind }) => !testedElsewhere.includes(`${path}: ${kind}`)),
  ))
    it(titleOf(spoiled), () => {
      const turn = mistakes.indexOf(spoiled);
      // The mistakes take the questions in turn. In a deep run, the two wrong names of a value meet all questions.
      const stride = isUnreadable(spoiled) ? usual.size : 2;
      [...usual].forEach(([question, answer], index) => {
        if ((index + turn) % stride > 0) return;
        // Without any path that holds the data, it is open which one is wrong.
        const names = [...spoiled.names, ...(spoiled.path.endsWith('.path') ? ['`path`'] : [])];
        assertLaw(answer(), questions[question](spoiled.text), names, question);
      });
    });
});

describe('a spoiled value of a scenario', () => {
  const usual = once(() => scenarioScreen(stringify(scenario)));

  it('starts from a file without a fault', () => assert.equal(usual().status, 'ok'));

  for (const spoiled of sampleOf(spoiledCopies(scenario)))
    it(titleOf(spoiled), () => {
      const names = spoiled.kind === 'repeat' ? ['at this time'] : spoiled.names;
      assertLaw(usual(), scenarioScreen(spoiled.text), names, 'simulate');
    });
});
