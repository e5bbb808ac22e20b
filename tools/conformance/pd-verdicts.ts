/** Whole verdicts against what PD's own code did to the same clusters. `measurements/README.md` has the format and the margins. */

import { parseDocument } from 'yaml';
import { needsSampleOf, repairAfterNamedLoss } from '#core/answers/judge/losses';
import { survivalModels } from '#core/answers/judge/model';
import { judgeOf } from '#core/answers/survive/survive';
import { groupBy } from '#core/base/collections/maps';
import { sum } from '#core/base/collections/sum';
import { type InputFile, simulate } from '#core/index';
import { usesOf } from '#core/model/budgets/uses';
import { repairingInPlace } from '#core/model/capacity/losses/repair-way';
import { type Description, describeCluster } from '#core/model/description/describe';
import { resolveFailure } from '#core/model/description/failures/failure-domain';
import { toFailureDomain } from '#core/model/description/failures/levels';
import { isPlanName } from '#core/workspace/neighbours';
import { openWorkspace } from '#core/workspace/workspace';
import { quantile } from '../calibrate/errors';
import type { Suite } from './suite';

/** One figure for each of PD's three runs. */
type Runs = readonly number[];

interface Loss {
  readonly domain: string;
  readonly offline: readonly Runs[];
  readonly tiflashOffline?: Runs;
  readonly after?: {
    readonly short: readonly Runs[];
    readonly together: readonly Runs[];
    readonly tiflashShort?: Runs;
    readonly fullest: Runs;
    readonly missing: Runs;
    readonly restless?: boolean;
  };
}

interface Recorded {
  readonly id: string;
  readonly files: readonly InputFile[];
  readonly policies: readonly string[];
  readonly regions: readonly number[];
  readonly fullest: Runs;
  readonly losses: readonly Loss[];
}

interface Comparison {
  readonly kind: string;
  readonly isWrong: boolean;
  /** The distance of a figure from PD's middle run. */
  readonly error?: number;
}

/** A row of the table of `survive`. */
type Row = ReturnType<ReturnType<typeof judgeOf>>;

const margin = { few: 0.01, share: 0.1, fill: 0.05 };
const lowSpace = 0.8;
const maxMismatchShare = 0.01;

const least = (runs: Runs) => Math.min(...runs);
const most = (runs: Runs) => Math.max(...runs);
const middle = (runs: Runs) => quantile(runs, 0.5);

function figure(kind: string, ours: number, runs: Runs, allowed: number): Comparison {
  const isWrong = !(ours >= least(runs) - allowed && ours <= most(runs) + allowed);
  return { kind, isWrong, error: Math.abs(ours - middle(runs)) };
}

/** Compares one loss. `rows` has the answer for each class of data. */
function* compareLoss(
  { regions, fullest }: Recorded,
  { offline, tiflashOffline, after }: Loss,
  rows: readonly Row[],
): Generator<Comparison> {
  const breachOf = (what: string) =>
    rows.flatMap(({ breaches }) => breaches).find((breach) => breach.what === what);
  const shares = (counts: Runs | undefined, index: number) =>
    (counts ?? []).map((count) => count / (regions[index] ?? 1));
  const worst = [0, 1, 2].map((run) => most(offline.map((runs, index) => shares(runs, index)[run] ?? 0)));
  const [quorum, tiflash, repair] = ['quorums', 'tiflash', 'repair'].map(breachOf);
  if (middle(worst) >= margin.few) yield { kind: 'false tick: quorum', isWrong: !quorum };
  if (most(worst) === 0) yield { kind: 'false alarm: quorum', isWrong: quorum !== undefined };
  if (tiflashOffline && middle(tiflashOffline) > 0) yield { kind: 'false tick: TiFlash', isWrong: !tiflash };
  if (tiflashOffline && most(tiflashOffline) === 0)
    yield { kind: 'false alarm: TiFlash', isWrong: tiflash !== undefined };
  for (const [index, { unavailable }] of rows.entries()) {
    const runs = shares(offline[index], index);
    if (unavailable + most(runs) > 0) yield figure('offline share', unavailable, runs, margin.share);
  }
  if (after === undefined || most(worst) > 0 || quorum?.status === 'failed') return;
  if (!after.restless && least(after.fullest) >= lowSpace && most(fullest) < lowSpace - margin.few)
    yield { kind: 'false tick: room', isWrong: !repair };
  if (most(after.fullest) < lowSpace - margin.fill && most(after.missing) === 0)
    yield { kind: 'false alarm: room', isWrong: repair !== undefined };
  yield* compareHeals(regions, after, rows, '');
}

/** Compares `heals` for each class of data. `objective` ends the names of the kinds. */
function* compareHeals(
  regions: Recorded['regions'],
  after: NonNullable<Loss['after']>,
  rows: readonly Row[],
  objective: string,
): Generator<Comparison> {
  const isWarned = rows.some(lacksRepair);
  for (const [index, { heals, healing }] of rows.entries()) {
    const together = healing.outcome === 'not-needed' ? [] : after.together[index];
    const harm = (after.short[index] ?? []).map(
      (count, run) =>
        Math.max(count + (after.tiflashShort?.[run] ?? 0), together?.[run] ?? 0) / (regions[index] ?? 1),
    );
    if (least(harm) >= margin.few)
      yield { kind: (isWarned ? 'heals under a warning' : 'false tick: heals') + objective, isWrong: heals };
    if (most(harm) === 0)
      yield {
        kind: `false alarm: heals${objective}`,
        isWrong: !heals && (healing.lacking ?? 1) >= margin.few,
      };
  }
}

function lacksRepair({ breaches }: Row): boolean {
  return breaches.some(({ what }) => what === 'repair');
}

/** Returns a row for each class of data. It asks the judge of `survive`, because the command would judge all pairs of losses too. */
function rowsOf({ policies }: Recorded, described: Description, { domain }: Loss): Row[] {
  const { main, others } = survivalModels(described);
  const failed = resultOf(resolveFailure(described, domain)).map((one) => toFailureDomain(main.byRole, one));
  return policies.map((name) =>
    judgeOf([others.find(({ dataClass }) => dataClass.names.includes(name)) ?? main])(failed, [failed]),
  );
}

/** Compares every loss under `in-place`. The default objective differs only where that has a breach of `repair`. */
function* compareLosses(recorded: Recorded, described: Description): Generator<Comparison> {
  for (const loss of recorded.losses) {
    const rows = rowsOf(recorded, repairingInPlace(described), loss);
    yield* compareLoss(recorded, loss, rows);
    if (rows.some(lacksRepair)) yield* compareAnywhere(recorded, described, loss);
  }
}

/** Compares a loss that lacks room under `in-place` with the default objective, which only asks that the repair ends. */
function* compareAnywhere(recorded: Recorded, described: Description, loss: Loss): Generator<Comparison> {
  const { domain, offline, after } = loss;
  if (after === undefined || most(offline.flat()) > 0) return;
  const rows = rowsOf(recorded, described, loss);
  yield* compareHeals(recorded.regions, after, rows, ' anywhere');
  const repair = repairAfterNamedLoss(described, resultOf(resolveFailure(described, domain)));
  const waitsByRule = rows.some(
    ({ healing }) => healing.outcome === 'blocked' && healing.lacking === undefined,
  );
  if (least(after.missing) >= margin.few && least(after.fullest) >= lowSpace && !waitsByRule)
    yield { kind: 'false tick: room anywhere', isWrong: !repair };
  if (most(after.missing) === 0) yield { kind: 'false alarm: room anywhere', isWrong: repair !== undefined };
}

/** Compares today's fullest store, and simulates the loss without an outage after which a store is fullest. */
function* compareFills({ files, fullest, losses }: Recorded, described: Description): Generator<Comparison> {
  // These are the `uses` of `size`, without its search for counts and remedies.
  const disks = usesOf(described, 0, needsSampleOf(described)).find(
    ({ component, resource }) => component === 'tikv' && resource === 'disk-space',
  );
  yield figure('fullest store in size', disks?.use ?? 0, fullest, margin.fill);
  const [loss] = losses
    .flatMap(({ domain, offline, after }) =>
      after && most(offline.flat()) === 0 ? { domain, ...after } : [],
    )
    .sort((a, b) => (b.fullest[0] ?? 0) - (a.fullest[0] ?? 0));
  if (loss === undefined) return;
  const { stores, failed } = resultOf(simulate(files, { fail: loss.domain, untilMs: 30 * 86_400_000 }));
  const tikv = stores.filter(({ role }) => role === 'tikv');
  const left = tikv.filter(({ address }) => !failed.includes(address));
  const fills = left.map(({ after, capacityBytes }) => after.usedBytes / (capacityBytes ?? 0));
  yield figure('fullest store in simulate', most(fills), loss.fullest, margin.fill);
  const missing = 1 - sum(left.map(({ after }) => after.peers)) / sum(tikv.map(({ before }) => before.peers));
  yield figure('missing copies in simulate', missing, loss.missing, margin.fill);
}

/** PD's mock stores have no file system, so nothing is reserved on their disks. The plan files must state that. */
function withoutFileSystem(recorded: Recorded): Recorded {
  const files = recorded.files.map((file) => {
    if (!isPlanName(file.path)) return file;
    const plan = parseDocument(file.text);
    plan.setIn(['observed', 'otherFiles'], 0);
    return { ...file, text: String(plan) };
  });
  return { ...recorded, files };
}

function descriptionOf(recorded: Recorded): Description {
  const {
    clusters: [cluster],
    plans,
  } = openWorkspace(recorded.files, {});
  if (cluster === undefined) throw new Error(`${recorded.id} has no cluster`);
  return describeCluster(cluster, plans.get(cluster));
}

function resultOf<T>(answer: { ok: true; result: T } | { ok: false; problem: unknown }): T {
  if (!answer.ok) throw new Error(JSON.stringify(answer.problem));
  return answer.result;
}

export const pdVerdicts: Suite = {
  kind: 'aims',
  endings: ['.jsonl'],
  run: (files) => {
    const all = files
      .flatMap(({ text }) => text.trim().split('\n'))
      .flatMap((line) => {
        const recorded = withoutFileSystem(JSON.parse(line));
        const described = descriptionOf(recorded);
        return [...compareLosses(recorded, described), ...compareFills(recorded, described)].map((one) => ({
          ...one,
          id: recorded.id,
        }));
      });
    if (all.length === 0) return [];
    const notes = [...groupBy(all, ({ kind }) => kind)].map(([kind, own]) => {
      const ids = own.flatMap(({ isWrong, id }) => (isWrong ? id : []));
      const errors = own.flatMap(({ error }) => error ?? []);
      const median = errors.length === 0 ? '' : `, median error ${(100 * middle(errors)).toFixed(1)} points`;
      return { note: `${kind}: ${ids.length} of ${own.length}${median} ${[...new Set(ids)].join(' ')}` };
    });
    const wrong = all.filter(({ isWrong }) => isWrong);
    const ticks = wrong.filter(({ kind }) => kind.startsWith('false tick')).length;
    const others = wrong.length - ticks;
    return [
      ...notes,
      { name: 'false ticks', wanted: 'none', got: `${ticks}`, ok: ticks === 0 },
      {
        name: 'other mismatches',
        wanted: `at most ${100 * maxMismatchShare} %`,
        got: `${others} of ${all.length}`,
        ok: others <= maxMismatchShare * all.length,
      },
    ];
  },
};
