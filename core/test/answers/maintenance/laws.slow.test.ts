import { strict as assert } from 'node:assert';
import fc from 'fast-check';
import { stringify } from 'yaml';
import { judgingTakeDowns } from '#core/answers/maintenance/take-down';
import { toEnd } from '#core/base/steps';
import { type InputFile, type MaintenanceResult, simulate } from '#core/index';
import { describeCluster } from '#core/model/description/describe';
import { open } from '#core/workspace/open';
import { costlyRuns } from '../../../../tools/mocha/runs';
import { questions } from '../agreement/drawn';
import { realistic, filesOf as realisticFiles } from '../agreement/realistic';
import { racked, rackedFiles } from '../one-figure/racked';
import { filesOf, planned } from './clusters';

const minute = 60_000;

const clusters: fc.Arbitrary<readonly InputFile[]> = fc.oneof(
  questions.map(({ files }) => files),
  realistic.map(realisticFiles),
  racked.map(rackedFiles),
);

/** Three zones with two TiKV each, whose load is unknown. */
const small = filesOf({ stores: 2, plan: { observed: { regions: 120 } } });

const together = (files: readonly InputFile[], machines: readonly string[]) =>
  planned(files, { stop: machines.map((name) => `machine=${name}`) });

function descriptionOf(files: readonly InputFile[]) {
  const opened = open(files, {}).proposal;
  assert.ok(opened.ok);
  return describeCluster(opened.result.cluster, opened.result.plan);
}

/** Plays the waves with the given `max-store-down-time`, and returns true if data was offline. */
function takesDataOffline(
  files: readonly InputFile[],
  { waves, forMs, path }: MaintenanceResult,
  downTime: string | undefined,
): boolean {
  let atMs = minute;
  const events = waves.flatMap(({ machines, ms }) => {
    const [from, to] = [atMs, atMs + forMs];
    atMs += ms;
    const parts = machines.map((name) => `machine=${name}`).join();
    return [
      { at: `${from / 1000} s`, fail: parts },
      { at: `${to / 1000} s`, heal: parts },
    ];
  });
  const settings = downTime
    ? [{ at: '0 s', do: 'set', config: { 'schedule.max-store-down-time': downTime } }]
    : [];
  const scenario = {
    path: 'waves.scenario.yaml',
    text: stringify({ topology: path, events: [...settings, ...events] }),
  };
  const answer = simulate([...files, scenario], { scenario: scenario.path });
  assert.ok(answer.ok, answer.ok ? '' : answer.problem);
  // An election ends within a minute, even if no leader has moved away first.
  const points = answer.result.unavailable;
  return points.some(
    ({ tMs, share }, index) => share > 0 && (points[index + 1]?.tMs ?? Infinity) - tMs > minute,
  );
}

const raisedDownTime = ({ waves }: MaintenanceResult) =>
  /set max-store-down-time (\d+m)/.exec(JSON.stringify(waves[0]?.steps ?? []))?.[1];

describe('the laws of maintenance', () => {
  it('put every machine into one wave, or call it blocked or down', () => {
    fc.assert(
      fc.property(clusters, (files) => {
        const { waves, blocked, down } = planned(files);
        const all = new Set(
          descriptionOf(files).nodes.map(({ kubernetesNode, machineName }) => kubernetesNode ?? machineName),
        );
        const placed = [
          ...waves.flatMap(({ machines }) => machines),
          ...blocked.map(({ machine }) => machine),
          ...down,
        ];
        assert.deepEqual(placed.sort(), [...all].sort());
      }),
      { ...costlyRuns(1000, 4), examples: [[small]] },
    );
  });

  it('call each part of a safe wave safe', () => {
    fc.assert(
      fc.property(clusters, fc.nat(), fc.nat(), (files, pick, bits) => {
        const { waves, outcome } = planned(files);
        const wave = waves[pick % waves.length];
        const part =
          wave?.machines.filter(
            (_, index) => index === pick % wave.machines.length || (bits >> index) % 2 === 1,
          ) ?? [];
        fc.pre(wave !== undefined && wave.status !== 'unknown' && outcome.status !== 'unknown');
        for (const machines of [wave.machines, part]) {
          const answer = together(files, machines);
          // No stop is called safe from a file that is refused and partly unread, but its other conditions must still hold.
          const [open, ...others] = answer.outcome.conditions.filter(
            ({ status }) => status === 'failed' || status === 'unknown',
          );
          const isOnlyRefused = open?.what === 'files' && open.status === 'failed' && others.length === 0;
          assert.equal(
            answer.together?.answer,
            isOnlyRefused ? 'unknown' : 'safe',
            `${machines}: ${answer.outcome.headline} ${answer.outcome.reason}`,
          );
        }
      }),
      { ...costlyRuns(1000, 3), examples: [[small, 0, 0b101]] },
    );
  });

  it('leave no two waves that could be one', () => {
    fc.assert(
      fc.property(clusters, (files) => {
        const waves = planned(files).waves.slice(0, 6);
        for (const [index, one] of waves.entries())
          for (const other of waves.slice(index + 1)) {
            const { together: both, outcome } = together(files, [...one.machines, ...other.machines]);
            const isBusy = outcome.conditions.some(
              ({ what, status, guess }) => what === 'load' && status !== 'ok' && !guess,
            );
            assert.ok(both?.answer !== 'safe' || isBusy, `${one.machines} and ${other.machines}`);
          }
      }),
      { ...costlyRuns(600, 2), examples: [[small]] },
    );
  });

  it('give the hover on a machine the mark of its stop', () => {
    fc.assert(
      fc.property(clusters, fc.nat(), (files, pick) => {
        const described = descriptionOf(files);
        const node = described.nodes[pick % described.nodes.length];
        const hover = node && toEnd(judgingTakeDowns(described, [], 'en')).get(node.id);
        const { outcome } = together(files, [node?.machineName ?? '']);
        // The hover leaves errors in the files and a present outage to the findings.
        fc.pre(
          hover !== undefined && !['files', 'now', 'replicas', 'pods'].includes(outcome.decidedBy ?? ''),
        );
        assert.equal(hover.status, outcome.status);
      }),
      { ...costlyRuns(600, 3), examples: [[small, 0]] },
    );
  });

  it('take no data offline if the waves are played with their settings', () => {
    fc.assert(
      fc.property(
        questions.map(({ files }) => files),
        fc.constantFrom(10, 45),
        (files, minutes) => {
          const result = planned(files, { forMs: minutes * minute });
          fc.pre(result.waves.length > 0 && result.waves.every(({ status }) => status !== 'unknown'));
          assert.equal(takesDataOffline(files, result, raisedDownTime(result)), false);
        },
      ),
      { ...costlyRuns(300, 2), examples: [[small, 45]] },
    );
  });

  // Without isolation-level, PD rebuilds the replicas of a stopped zone in the other two.
  it('need the higher max-store-down-time for that', () => {
    const files = filesOf({ plan: { workload: { data: '2 TB' }, hardware: { default: { disk: '2 TB' } } } });
    const result = planned(files, { forMs: 45 * minute });
    assert.deepEqual(
      [takesDataOffline(files, result, undefined), takesDataOffline(files, result, raisedDownTime(result))],
      [true, false],
    );
  });
});
