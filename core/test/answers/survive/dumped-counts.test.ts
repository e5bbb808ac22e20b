import { strict as assert } from 'node:assert';
import { survive } from '#core/index';
import { filesOf, type Realistic, usual } from '../agreement/realistic';

/** Returns the share of the data that is offline without zone z1, if a dump has these counts of Regions on the stores. */
function offlineWithoutZ1(layout: Partial<Realistic>, counts: readonly number[]): number {
  const left = [...counts];
  const files = filesOf({ ...usual, fill: 0.2, dump: { other: 0.05, last: 'Up' }, ...layout }).map(
    (file) => ({
      ...file,
      text: file.text.replace(/(?<="region_count":)\d+/g, () => String(left.shift())),
    }),
  );
  const answer = survive(files, { all: true });
  assert.ok(answer.ok);
  const failures = answer.result.levels.flatMap((level) => level.failures);
  return failures.find(({ domains }) => domains.join() === 'zone=z1')?.unavailable ?? Number.NaN;
}

describe('the counts of a dump outrank the best placement', () => {
  const rows: readonly (readonly [title: string, Partial<Realistic>, counts: number[], offline: number])[] = [
    ['equal zones', {}, [450, 450, 450, 450, 450, 450], 0],
    ['zones that differ by a few moving copies', {}, [460, 455, 450, 445, 440, 450], 0],
    ['unequal stores in equal zones', {}, [800, 100, 450, 450, 300, 600], 0],
    ['a third of the Regions have two replicas in z1', {}, [600, 600, 450, 450, 300, 300], 0.33],
    ['z3 is new and empty', {}, [675, 675, 675, 675, 0, 0], 0.5],
    ['isolation-level leaves replicas out instead', { isolation: true }, [450, 450, 450, 450, 300, 300], 0],
    ['equal stores on 3 + 1 + 1 machines', { zones: [3, 1, 1] }, [540, 540, 540, 540, 540], 0.8],
    ['the same machines, as PD leaves them', { zones: [3, 1, 1] }, [300, 300, 300, 900, 900], 0],
  ];
  for (const [title, layout, counts, offline] of rows)
    it(`${title}: ${offline * 100} % offline without z1`, () => {
      const found = offlineWithoutZ1(layout, counts);
      assert.ok(offline === 0 ? found === 0 : Math.abs(found - offline) < 0.1, `${found}`);
    });
});
