import { strict as assert } from 'node:assert';
import fc from 'fast-check';
import { render } from '#core/base/messages/message';
import type { Result } from '#core/base/result';
import { simulate } from '#core/commands/simulate';
import { survive } from '#core/commands/survive';
import type { SimulateResult } from '#core/model/results/results';
import type { InputFile } from '#core/workspace/files';
import { costlyRuns } from '../../../../../tools/mocha/runs';
import { linked, linkedFiles, linkedFilesOf, threeSites } from './linked';

const options = { language: 'en' } as const;
const tolerance = 1e-6;
const ranks = ['ok', 'unknown', 'failed'];

function resultOf<T>(answer: Result<T>): T {
  assert.ok(answer.ok, answer.ok ? '' : render(answer.problem, 'en'));
  return answer.result;
}

const survived = (files: readonly InputFile[], more = {}) =>
  resultOf(survive(files, { ...options, shown: 'summary', ...more }));

const simulated = (files: readonly InputFile[], fail: string, more = {}) =>
  resultOf(simulate(files, { ...options, fail, seed: 1, ...more }));

/** Returns the worst mark of the conditions that say whether the service returns. */
function serviceStatus({ outcome }: SimulateResult): string {
  const service = ['quorums', 'pd', 'tidb', 'tiproxy', 'requests'];
  const marks = outcome.conditions.flatMap(({ what, status }) => (service.includes(what) ? status : []));
  return ranks.findLast((rank) => marks.some((mark) => mark === rank)) ?? 'ok';
}

const clusters = { drawn: linked, example: threeSites };
const clusterFiles = { drawn: linkedFiles, example: linkedFilesOf(threeSites) };

/** Checks a law on random values. Shrinking a cluster takes long, and the drawn values say enough. */
function law<Drawn>(
  title: string,
  count: number,
  { drawn, example }: { readonly drawn: fc.Arbitrary<Drawn>; readonly example: Drawn },
  holds: (one: Drawn, pick: number) => void,
) {
  it(title, () => {
    fc.assert(fc.property(drawn, fc.nat(), holds), {
      ...costlyRuns(count * 10, 2),
      endOnFailure: true,
      examples: [[example, 0]],
    });
  }).timeout(0);
}

describe('the laws of a cut link', () => {
  law(
    'survive and the end of simulate agree on every link, and no cut loses data',
    18,
    clusterFiles,
    (files) => {
      for (const { between, status, failing } of survived(files).links) {
        const run = simulated(files, `link=${between}`);
        assert.equal(status, serviceStatus(run), between);
        for (const end of ['low', 'high'] as const)
          assert.ok(
            Math.abs(failing[end] - (run.cut?.failing[end] ?? Number.NaN)) < tolerance,
            `${between}: ${JSON.stringify([failing, run.cut?.failing])}`,
          );
        assert.equal(run.lost, 0, between);
      }
    },
  );

  law(
    'with a known leader of PD, the range of simulate lies within that of survive',
    10,
    clusters,
    (drawn, pick) => {
      const files = linkedFilesOf(drawn);
      const { links } = survived(files);
      const { between, status, failing } = links[pick % links.length] ?? assert.fail('no link');
      const run = simulated(files, `link=${between}`, {
        pdLeader: `10.0.${drawn.zones === 'unknown' ? 99 : 1}.10:2379`,
      });
      const { low, high } = run.cut?.failing ?? assert.fail('no cut');
      assert.ok(
        low >= failing.low - tolerance && high <= failing.high + tolerance,
        JSON.stringify([between, low, high, failing]),
      );
      assert.ok(ranks.indexOf(serviceStatus(run)) <= ranks.indexOf(status), between);
    },
  );

  law('nodes that are down count alike in survive and simulate', 10, clusters, (drawn, pick) => {
    const files = linkedFilesOf(drawn);
    const down = pick % 2 === 0 ? 'store=10.0.1.30:20160' : `zone=z${drawn.sites}`;
    const { links } = survived(files, { down: [down] });
    const { between, status } = links[pick % links.length] ?? assert.fail('no link');
    // `--down` means that no replica has been rebuilt yet.
    assert.equal(
      status,
      serviceStatus(simulated(files, `${down},link=${between}`, { untilMs: 600_000 })),
      between,
    );
  });

  law('link=A:B equals link=B:A', 6, clusterFiles, (files, pick) => {
    const { links } = survived(files);
    const [one, other] = links[pick % links.length]?.between.split(':') ?? [];
    if (one !== undefined)
      assert.deepEqual(simulated(files, `link=${other}:${one}`), simulated(files, `link=${one}:${other}`));
  });

  law('cutting all links of a site equals its partition', 10, clusters, (drawn, pick) => {
    const files = linkedFilesOf(drawn);
    const site = `z${(pick % drawn.sites) + 1}`;
    const links = survived(files).links.filter(({ between }) => between.split(':').includes(site));
    const endOf = (run: SimulateResult) => ({
      status: run.outcome.status,
      service: serviceStatus(run),
      sites: run.client.sites,
      failing: run.cut?.failing,
      cutOff: run.cut?.cutOff.toSorted(),
    });
    assert.deepEqual(
      endOf(simulated(files, links.map(({ between }) => `link=${between}`).join(','))),
      endOf(simulated(files, `zone=${site}`, { how: 'partition' })),
    );
  });

  law('forwarding makes nothing worse, and cures what survive says it cures', 25, clusters, (drawn) => {
    const without = survived(linkedFilesOf({ ...drawn, forwards: false }), { require: 'link' });
    const { links } = survived(linkedFilesOf({ ...drawn, forwards: true }));
    for (const before of without.links) {
      const after = links.find(({ between }) => between === before.between) ?? assert.fail(before.between);
      assert.ok(ranks.indexOf(after.status) <= ranks.indexOf(before.status), before.between);
      for (const end of ['low', 'mid', 'high'] as const)
        assert.ok(after.failing[end] <= before.failing[end] + tolerance, before.between);
      if (without.worstLink?.between === before.between && without.worstLink.isCuredByForwarding)
        assert.equal(after.failing.high, 0, before.between);
    }
  });

  law('without --require link, the links change no mark', 10, clusters, (drawn) => {
    const marks = (forwards: boolean, plan: object) => {
      const { outcome, safety } = survived(linkedFilesOf({ ...drawn, forwards, plan }), { require: 'host' });
      return [outcome, safety, survived(linkedFilesOf({ ...drawn, forwards, plan })).outcome];
    };
    assert.deepEqual(marks(false, { network: { links: [{ between: ['z1', 'z2'] }] } }), marks(true, {}));
  });

  law(
    '--require link passes only if every link is ok, and never on guessed places',
    25,
    clusters,
    (drawn) => {
      const { links, safety, outcome } = survived(linkedFilesOf(drawn), { require: 'link' });
      const isSafe = safety?.answer === 'safe';
      assert.equal(
        isSafe,
        links.every(({ status }) => status === 'ok'),
      );
      assert.ok(!isSafe || drawn.zones === 'stated');
      assert.ok(isSafe || outcome.status !== 'ok');
    },
  );
});
