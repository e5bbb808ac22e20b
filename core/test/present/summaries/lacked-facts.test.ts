import { strict as assert } from 'node:assert';
import { survive } from '#core/index';
import { warningsBesideRemarks } from '#core/model';
import { composeScreen } from '#core/present/screen';
import { surviveSummary } from '#core/present/summaries/survive';

const rows = [1, 2, 3].flatMap((n) => [`pd\t10.0.0.${n}:2379\t8.5.0`, `tikv\t10.0.0.${n}:20160\t8.5.0`]);
const text = ['TYPE\tINSTANCE\tVERSION', 'tidb\t10.0.0.1:4000\t8.5.0', ...rows, ''].join('\n');

describe('what pasted output lacks for survive', () => {
  for (const [fact, isPrinted] of [
    [/lacks the cores and memory/, false],
    [/lacks PD’s location-labels/, true],
  ] as const)
    it(`${fact.source} is in the JSON, and either a warning or a statement for --all`, () => {
      const answer = survive([{ path: 'nodes.txt', text }]);
      assert.ok(answer.ok);
      const { result } = answer;
      const assumed = (extent: 'first' | 'all') =>
        composeScreen(surviveSummary(result, { language: 'en' }), 'en', extent).assumed.map(
          (one) => one.text,
        );
      assert.deepEqual(
        [result.warnings ?? [], warningsBesideRemarks(result), assumed('first'), assumed('all')].map(
          (texts) => texts.some((one) => fact.test(one)),
        ),
        [true, isPrinted, false, !isPrinted],
      );
    });
});
