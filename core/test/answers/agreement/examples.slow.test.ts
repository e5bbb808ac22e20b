import { strict as assert } from 'node:assert';
import fc from 'fast-check';
import { sum } from '#core/base/collections/sum';
import { simulate, survive } from '#core/index';
import { failureWords } from '#core/simulator';
import { costlyRuns } from '../../../../tools/mocha/runs';
import { zoned } from '../../cluster-of';
import { assertLaws, shareOf } from './examples';
import { filesOf, realistic, usual } from './realistic';

const roomy = { ...usual, fill: 0.3 };

describe('example Regions of drawn failures', () => {
  it('agree with survive, start where the rules allow, and change no other figure', () => {
    const how = fc.constantFrom(...failureWords.slice(0, 4));
    const healsMs = fc.constantFrom(undefined, undefined, 5000, 600_000, 2_400_000);
    const property = fc.property(realistic, how, healsMs, (drawn, how, healsMs) => {
      // `survive` also counts a Region as degraded if PD could never place all its replicas.
      fc.pre(drawn.replicas <= (drawn.isolation ? drawn.zones.length : sum(drawn.zones)));
      const files = filesOf({ ...drawn, placement: undefined, dump: undefined });
      const judged = survive(files, { top: 3 });
      assert.ok(judged.ok);
      const failures = judged.result.levels.flatMap((level) => level.failures);
      const failure = failures[drawn.pick % failures.length];
      assert.ok(failure);
      const options = { fail: failure.domains.join(), how, healsMs };
      const [plain, told] = [simulate(files, options), simulate(files, { ...options, regions: true })];
      assert.ok(plain.ok && told.ok);
      const { examples = [], crowdedExample: _, ...rest } = told.result;
      assert.deepEqual(rest, plain.result);
      assertLaws(told.result);
      const margin = 1e-6 + (failure.spread ?? 0);
      for (const [name, share, wanted, by] of [
        ['lost', shareOf(told.result, 'lost-all'), failure.lost, margin],
        ['offline', shareOf(told.result, 'lost-all', 'lost-majority'), failure.unavailable, margin],
        // Two standard errors of a sample of 500 Regions are at most 0.045.
        ['degraded', shareOf(told.result, 'lost-leader', 'lost-follower'), failure.degraded, 0.045],
      ] as const)
        assert.ok(Math.abs(share - wanted) <= by, `${name}: ${share} instead of ${wanted}`);
      for (const { before } of examples) {
        const zones: Set<unknown> = new Set(
          rest.stores.flatMap(({ address, location }) => (before.stores.includes(address) ? location : [])),
        );
        const allZones: Set<string> = new Set(rest.stores.flatMap(({ location }) => location ?? []));
        assert.equal(
          zones.size,
          Math.max(1, Math.min(before.stores.length, allZones.size)),
          'a zone is left out',
        );
      }
    });
    fc.assert(property, { ...costlyRuns(30, 2), examples: [[roomy, 'crash', 600_000]] });
  });

  it('keep their laws with saved state, rules and every kind of failure', () => {
    const property = fc.property(realistic, fc.constantFrom(...failureWords), (drawn, how) => {
      const healsMs = [undefined, 3_600_000][drawn.pick % 2];
      const told = simulate(filesOf(drawn), { fail: 'zone=z1', how, healsMs, regions: true });
      assert.ok(told.ok);
      assertLaws(told.result);
    });
    fc.assert(property, { ...costlyRuns(30, 2), examples: [[{ ...roomy, placement: 'leader' }, 'power']] });
  });

  it('keep their laws in drawn scenarios', () => {
    const event = fc.record({
      afterSeconds: fc.constantFrom(1, 8, 60, 1900, 20_000),
      host: fc.constantFrom('z1h1', 'z1h2', 'z2h1', 'z3h1'),
      how: fc.constantFrom('crash', 'power', 'pause', 'hang'),
    });
    const property = fc.property(fc.array(event, { minLength: 2, maxLength: 8 }), (events) => {
      const down = new Set<string>();
      let seconds = 0;
      const lines = events.map(({ afterSeconds, host, how }) => {
        seconds += afterSeconds;
        if (down.delete(host)) return `  - { at: ${seconds} s, heal: host=${host} }`;
        down.add(host);
        return `  - { at: ${seconds} s, fail: host=${host}, how: ${how} }`;
      });
      const scenario = {
        path: 'a.scenario.yaml',
        text: ['topology: topology.yaml', 'events:', ...lines].join('\n'),
      };
      const told = simulate([{ path: 'topology.yaml', text: zoned(3, 3) }, scenario], {
        scenario: scenario.path,
        regions: true,
      });
      assert.ok(told.ok, told.ok ? '' : told.problem);
      assertLaws(told.result);
    });
    // Two zones lose a host each, and the first host returns.
    fc.assert(property, {
      ...costlyRuns(40, 2),
      examples: [
        [
          [
            { afterSeconds: 1, host: 'z1h1', how: 'crash' },
            { afterSeconds: 60, host: 'z2h1', how: 'power' },
            { afterSeconds: 60, host: 'z1h1', how: 'crash' },
          ],
        ],
      ],
    });
  });
});
