import { strict as assert } from 'node:assert';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { toEnd } from '#core/base';
import { analyse } from '#core/check';
import { check, type InputFile, overview, survive } from '#core/index';
import { chosenRemedy, formatOutcome } from '#core/model';
import { size } from '../../../../core/test/lazy-size/library';
import { someOf } from '../../../../tools/mocha/runs';
import { verdict } from '../../../src/lsp/work/verdict';

const today = '2027-01-04';
const samples = someOf(
  readdirSync('samples').filter((name) => existsSync(`samples/${name}/topology.yaml`)),
  6,
);

/** Returns the topology, the plan file and the saved state of a sample, on machines that no other sample has. */
function filesOf(sample: string): InputFile[] {
  const folder = `samples/${sample}`;
  const dumps = existsSync(`${folder}/state`)
    ? readdirSync(`${folder}/state`).map((name) => `state/${name}`)
    : [];
  return [...readdirSync(folder).filter((name) => /^topology(\.plan)?\.yaml$/.test(name)), ...dumps].map(
    (name) => ({
      path: `${folder}/${name}`,
      text: readFileSync(`${folder}/${name}`, 'utf8').replace(
        /\b10(?=(\.\d+){3})/g,
        `${11 + samples.indexOf(sample)}`,
      ),
      inFolder: true,
      inSubfolder: true,
      ...(dumps.includes(name) && { state: true }),
    }),
  );
}

function resultOf<T>(answer: { ok: true; result: T } | { ok: false; problem: string }): T {
  assert.ok(answer.ok, answer.ok ? '' : answer.problem);
  return answer.result;
}

describe('the overview of the samples @all', () => {
  let all: Extract<ReturnType<typeof overview>, { ok: true }>['result'];
  before(() => {
    all = resultOf(overview(samples.flatMap(filesOf), { today }));
  });

  it('is plain JSON, with the worst mark first and the earliest order first', () => {
    assert.deepEqual(JSON.parse(JSON.stringify(all)), all);
    const ranks = all.clusters.map(({ outcome }) =>
      ['failed', 'warning', 'unknown', 'ok'].indexOf(outcome.status),
    );
    assert.deepEqual(ranks, ranks.toSorted());
    const days = all.orders.map(({ orderBy }) => orderBy);
    assert.deepEqual(days, days.toSorted());
    assert.equal(all.clusters.length, samples.length);
  });

  for (const sample of samples)
    it(`has the figures of the commands and the first lens for ${sample}`, () => {
      const [files, path] = [filesOf(sample), `samples/${sample}/topology.yaml`];
      const row = all.clusters.find((one) => one.path === path);
      assert.ok(row);
      const sized = resultOf(size(files, { today }));
      const { levels, asOf: day = null } = resultOf(survive(files, { today }));
      const purchases = chosenRemedy(sized)?.purchases ?? [];
      const findings = resultOf(check(files, { today })).files.flatMap((file) => file.findings);
      const analysis = analyse(files, { language: 'en', today, keepsFigures: false });
      const lens = toEnd(verdict(analysis, { path, language: 'en', cluster: 0 }, 'simulation'));
      const { errors, warnings, enoughUntil, costPerMonth, asOf } = row;
      assert.deepEqual(
        { headline: formatOutcome(row.outcome), errors, warnings, enoughUntil, costPerMonth, asOf },
        {
          headline: lens?.headline,
          errors: findings.filter(({ severity }) => severity === 'error').length,
          warnings: findings.filter(({ severity }) => severity === 'warning').length,
          enoughUntil: purchases.map(({ neededBy }) => neededBy).sort()[0] ?? null,
          costPerMonth: sized.billToday?.total ?? null,
          asOf: day,
        },
      );
      assert.deepEqual(
        all.orders
          .flatMap(({ cluster, what, orderBy }) => (cluster === row.name ? `${orderBy} ${what}` : []))
          .sort(),
        purchases.map(({ what, orderBy }) => `${orderBy} ${what}`).sort(),
      );
      const disks = sized.uses.find(
        ({ component, resource }) => component === 'tikv' && resource === 'disk-space',
      );
      assert.equal(row.diskUse?.toFixed(2), disks?.use.toFixed(2));
      const losses = levels.find(({ level }) => level === row.survives)?.failures ?? [];
      assert.ok(losses.every(({ domains, unavailable }) => domains.length > 1 || unavailable === 0));
    });
});
