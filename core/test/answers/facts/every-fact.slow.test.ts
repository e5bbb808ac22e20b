import { strict as assert } from 'node:assert';
import { cached } from '#core/base/collections/maps';
import { planKeys } from '#core/input/formats/plan/keys';
import { someOf } from '../../../../tools/mocha/runs';
import { type Facts, type Layout, stepsTo, usualFacts } from './cluster';
import { type Answers, answersFor, type Gauge, read } from './gauges';
import { landingKeys, rows } from './rows';

/** Returns true if `check` says at the line of a key, or of one of its parents, that it changes no answer. */
function isCalledIdle(answers: Answers, path: string): boolean {
  const lines = answers.plan.split('\n');
  return answers.quickFindings().some(({ code, message, range }) => {
    const [key = ''] = message.split(' ');
    return (
      code === 'plan/idle-key' &&
      `${stepsTo(path).join('.')}.`.startsWith(`${key}.`) &&
      lines[range.start.line]?.includes(`${key.split('.').at(-1)}:`)
    );
  });
}

/** The gauges that follow the number of Regions, which a row with one of them must therefore leave to the estimate. */
const ofRegions = /regions\.count|simulate\.(repair|hottest)|hotShare/;

/** A simulation moves each Region, so it takes a fraction of the time with so few. */
const fewRegions: Facts = { 'observed.regions': 120 };

describe('every stated fact counts', () => {
  const known = new Map<string, Answers>();
  const sharedAnswers = (facts: Facts, layout: Layout | undefined) =>
    cached(known, JSON.stringify([facts, layout]), () => answersFor(facts, layout));
  after(() => known.clear());

  it('has a row for each key of the plan', () => {
    const leaves = planKeys.filter(({ type }) => type.kind !== 'map' && type.kind !== 'list');
    assert.deepEqual(Object.keys(rows).sort(), leaves.map(({ path }) => path).sort());
    assert.deepEqual(
      landingKeys.filter((path) => !(path in rows)),
      [],
    );
  });

  const cases = Object.entries(rows).flatMap(([path, some]) =>
    [some].flat().map((row) => ({ path, ...row })),
  );
  // The keys of a machine are generated for each role, for the default and for a host. Those of TiKV always run.
  const repeated = cases.filter(
    ({ path }) => /^(hardware\.(?!tikv\.)|hosts\.\*\.(?!labels))/.test(path) && !landingKeys.includes(path),
  );
  const chosen = [...cases.filter((one) => !repeated.includes(one)), ...someOf(repeated, 20)];
  for (const { path, from, to, beside, along, layout, up = [], down = [], idle = false } of chosen)
    it(`${path}: ${to} ${idle ? 'is reported as idle' : 'moves its answers'}${landingKeys.includes(path) ? '' : ' @all'}`, () => {
      assert.ok(idle || up.length + down.length > 0, 'the row expects nothing');
      const needsEstimate = [...up, ...down].some((gauge) => ofRegions.test(gauge));
      const facts = {
        ...usualFacts,
        ...(!needsEstimate && fewRegions),
        ...beside,
        ...(from !== undefined && { [path]: from }),
      };
      const usual = sharedAnswers(facts, layout);
      const extreme = answersFor({ ...facts, ...along, [path]: to }, layout, usual.plan);
      const unmoved = (gauges: readonly Gauge[], sign: number) =>
        gauges.flatMap((gauge) => {
          const [was, is] = [read(usual, gauge), read(extreme, gauge)];
          return Math.sign(is - was) === sign ? [] : `${gauge} goes from ${was} to ${is}`;
        });
      const faults = [...unmoved(up, 1), ...unmoved(down, -1)];
      if (isCalledIdle(extreme, path) !== idle)
        faults.push(`check ${idle ? 'does not call' : 'calls'} it idle`);
      assert.ok(faults.length === 0, faults.join('; '));
    });
});
