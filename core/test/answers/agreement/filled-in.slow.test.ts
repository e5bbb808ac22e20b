import { strict as assert } from 'node:assert';
import fc from 'fast-check';
import { change, check, type InputFile, type Outcome, simulate, survive } from '#core/index';
import { costlyRuns } from '../../../../tools/mocha/runs';
import { size } from '../../lazy-size/library';
import { type Bare, bare, bareFailureOf, bareFilesOf, usualBare } from './bare';
import { defaultKinds, filledIn } from './filled-in';

function resultOf<Result>(answer: Outcome<Result>): Result {
  assert.ok(answer.ok, answer.ok ? '' : answer.problem);
  return answer.result;
}

/** Returns the answers without what may differ: the place and wording of a finding, and the source of a figure. */
function answersOf(drawn: Bare, files: readonly InputFile[]): unknown {
  const flags = drawn.pick % 2 === 0 ? {} : { data: '2 TB', qps: '20k' };
  const answers = {
    check: resultOf(check(files))
      .files.flatMap(({ findings }) => findings.map(({ code, severity }) => `${severity} ${code}`))
      .sort(),
    survive: resultOf(survive(files)),
    size: resultOf(size(files, { flags })),
    simulate: resultOf(simulate(files, { fail: bareFailureOf(drawn) })),
  };
  return JSON.parse(
    JSON.stringify(answers, (key, value) => (['source', 'edits', 'line'].includes(key) ? undefined : value)),
  );
}

function assertSameAnswers(drawn: Bare, kinds: Parameters<typeof filledIn>[1]): void {
  const [short, long] = [bareFilesOf(drawn), bareFilesOf(drawn, filledIn(drawn, kinds))];
  assert.deepEqual(answersOf(drawn, long), answersOf(drawn, short));
  for (const { refused, steps, risks } of [change(short, long), change(long, short)].map(resultOf)) {
    assert.deepEqual([refused, steps, risks.filter((risk) => !risk.includes('webhook'))], [[], [], []]);
  }
}

describe('writing out what the deployer fills in', () => {
  it('changes no answer for a bare cluster, with any part of the defaults', () => {
    const kinds = fc.subarray([...defaultKinds], { minLength: 1 });
    const counts = { ...usualBare.counts, tiflash: 2 };
    fc.assert(fc.property(bare, kinds, assertSameAnswers), {
      ...costlyRuns(40, 2),
      endOnFailure: true,
      examples: [
        [{ ...usualBare, platform: 'tiup', counts }, [...defaultKinds]],
        [{ ...usualBare, platform: 'kubernetes', counts }, [...defaultKinds]],
      ],
    });
  }).timeout(0);

  for (const [written, other] of [
    ['max-backups: 3', 'max-backups: 0'],
    ['separateSlowLog: true', 'separateSlowLog: false'],
    ['separateRaftLog: false', 'separateRaftLog: true'],
  ] as const)
    it(`does not hide a change to ${other}`, () => {
      const drawn: Bare = { ...usualBare, platform: 'kubernetes' };
      const wanted = bareFilesOf(drawn, filledIn(drawn, defaultKinds)).map((file) => ({
        ...file,
        text: file.text.replace(written, other),
      }));
      assert.notDeepEqual(resultOf(change(bareFilesOf(drawn), wanted)).steps, []);
    });
});
