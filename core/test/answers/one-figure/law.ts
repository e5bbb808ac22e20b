/** The law of one figure for one fact: it collects what each command says on a topic, and lists the differences. */

import { cached } from '#core/base/collections/maps';
import { check, compare, type Outcome, simulate, survive } from '#core/index';
import type { PurchaseLine } from '#core/model/results/remedy';
import type { FailureResult, SimulateResult, SurviveResult } from '#core/model/results/results';
import { diskFill } from '#core/model/results/simulation/disk-fill';
import type { SizeResult } from '#core/model/results/size-result';
import { isWorse } from '#core/model/results/verdict';
import type { InputFile } from '#core/workspace/files';
import { size } from '../../lazy-size/library';

/** What the commands say on one topic, by the place that says it. Undefined is silence, which contradicts nothing. */
interface Topic {
  readonly topic: string;
  readonly said: Readonly<Record<string, number | string | null | undefined>>;
  readonly tolerance?: number;
}

/** Two percentage points. */
const shareTolerance = 0.02;

const resultOf = <T>(answer: Outcome<T>) => (answer.ok ? answer.result : undefined);

/** Returns a line for each topic on which the commands differ. Each of `picks` chooses a loss to simulate. */
export function disagreements(files: readonly InputFile[], today: string, ...picks: number[]): string[] {
  const options = { today };
  const sized = resultOf(size(files, options));
  const survived = resultOf(survive(files, { ...options, all: true }));
  if (sized === undefined || survived === undefined) return [];
  const losses = survived.levels.flatMap(({ failures }) =>
    failures.filter((one) => one.domains.length === 1),
  );
  const known = new Map<string, Outcome<SimulateResult>>();
  const simulated = (fail: string) =>
    resultOf(cached(known, fail, () => simulate(files, { ...options, fail, seed: 1 })));
  const ofLosses = picks.flatMap((pick) => {
    const loss = losses[pick % losses.length];
    const run = loss && simulated(loss.domains.join());
    return run ? [...todaysUses(sized, run), ...afterLoss(loss, run, survived)] : [];
  });
  const deciding = sized.curve?.resource === 'disk-space' && sized.curve.component === 'tikv' && sized.curve;
  const topics = [
    ...ofLosses,
    ...(deciding !== false && deciding.failure ? fullestAfterLoss(sized, simulated(deciding.failure)) : []),
    ...orders(sized, files, options),
  ];
  return [...topics.flatMap(differenceIn), ...milderWholes(losses)];
}

function differenceIn({ topic, said, tolerance = 0 }: Topic): string[] {
  const entries = Object.entries(said).filter(([, value]) => value !== undefined);
  const values = entries.map(([, value]) => value);
  const agrees = values.every((value) => typeof value === 'number')
    ? Math.max(...values) - Math.min(...values) <= tolerance
    : new Set(values).size === 1;
  const printed = (value: unknown) => (typeof value === 'number' ? Number(value.toFixed(3)) : value);
  return agrees
    ? []
    : [`${topic}: ${entries.map(([place, value]) => `${place} ${printed(value)}`).join(', ')}`];
}

function fullestDisk({ stores, failed }: SimulateResult, moment: 'before' | 'after'): number | undefined {
  const tikv = stores.filter(
    ({ role, address }) => role === 'tikv' && (moment === 'before' || !failed.includes(address)),
  );
  return tikv.length === 0 ? undefined : Math.max(...tikv.map((store) => diskFill(store, moment)));
}

/** The load of each component and the fullest disk, with all nodes up. */
function todaysUses({ uses, profile }: SizeResult, run: SimulateResult): Topic[] {
  return uses.flatMap(({ component, scope, resource, use }): Topic[] => {
    if (resource === 'cpu') {
      const simulated = run.load.find(
        (one) => one.resource === 'cpu' && one.scope === scope && (one.component ?? component) === component,
      )?.before;
      return [
        { topic: `CPU of ${scope}`, said: { size: use, simulate: simulated }, tolerance: shareTolerance },
      ];
    }
    // A simulation fills no disk beyond its size, and assumes an amount of data where none is known.
    // The textbook's formulas give the space to provide, and not what is on a disk.
    if (
      profile === 'textbook' ||
      resource !== 'disk-space' ||
      component !== 'tikv' ||
      use > 1 ||
      !run.lowSpaceRatio
    )
      return [];
    const said = { size: use, simulate: fullestDisk(run, 'before') };
    return [{ topic: 'the fullest disk', said, tolerance: shareTolerance }];
  });
}

/** The load and the share that is offline after one loss. */
function afterLoss(loss: FailureResult, run: SimulateResult, { classes }: SurviveResult): Topic[] {
  const name = loss.domains.join();
  const loads = loss.overloaded
    .filter(({ resource }) => resource === 'cpu')
    .map(({ scope, at, component }) => ({
      topic: `CPU of ${scope} without ${name}`,
      said: {
        survive: at,
        simulate: run.load.find(
          (one) =>
            one.scope === scope &&
            one.resource === 'cpu' &&
            (one.component ?? component) === (component ?? one.component),
        )?.peak,
      },
      tolerance: shareTolerance,
    }));
  const offline = {
    topic: `offline without ${name}`,
    // With placement policies, each table of `survive` is about one class of data.
    said: { survive: classes ? undefined : loss.unavailable, simulate: run.unavailable.at(-1)?.share },
    tolerance: 1e-3 + (loss.spread ?? 0),
  };
  return [...loads, offline];
}

/** The curve of `size` starts at the fill that the simulation of its loss ends with, if that repair has room. */
function fullestAfterLoss({ curve }: SizeResult, run: SimulateResult | undefined): Topic[] {
  const use = curve?.points[0]?.use.mid;
  if (!curve || !run?.lowSpaceRatio || use === undefined || use > curve.limit || !run.repair?.endsMs)
    return [];
  const said = { size: use, simulate: fullestDisk(run, 'after') };
  return [{ topic: `the fullest disk without ${curve.failure}`, said, tolerance: shareTolerance }];
}

/** The count of each component, the cause of its first delivery, and the date. */
function orders(
  sized: SizeResult,
  files: readonly InputFile[],
  options: { readonly today: string },
): Topic[] {
  const short = sized.needs.filter(
    (need) => need.short && need.count.mid > need.present && !need.outOfService,
  );
  const remedy = sized.remedies.find(({ kind }) => kind === 'nodes');
  if (short.length === 0 || remedy === undefined) return [];
  const fixes = resultOf(check(files, options))
    ?.files.flatMap(({ findings }) => findings)
    .flatMap((finding) => finding.fixes)
    .map(({ title }) => title)
    .filter((title) => title.endsWith(' to the topology'));
  const [compared] = resultOf(compare(files, [], options))?.options ?? [];
  const firstDay = Math.min(...sized.needs.flatMap((need) => need.short?.daysLeft ?? []));
  const date = {
    topic: 'the days until the first shortage',
    said: { size: firstDay, compare: compared?.daysLeft },
  };
  const ofComponents = short.flatMap(({ component, present, count, short: shortage, because }): Topic[] => {
    const purchases = remedy.purchases.filter((one) => one.component === component);
    const countIn = (text = '') =>
      new RegExp(`(\\d+) ${component}\\b(?! )`, 'i').exec(text.replace(/ to .*/, ''));
    const changed = remedy.changes.find(({ key }) => key === component)?.value;
    const fixed = fixes?.map(countIn).find(Boolean);
    return [
      {
        topic: `${component} to add`,
        said: {
          needs: count.mid - present,
          changes: typeof changed === 'number' ? changed - present : undefined,
          purchases: mostAtOnce(purchases),
          check: fixed ? Number(fixed[1]) : undefined,
        },
      },
      {
        topic: `the first cause for ${component}`,
        said: {
          needs: because === 'failures' ? undefined : (shortage?.resource ?? because),
          purchases: purchases[0]?.resource,
          curve:
            sized.curve?.component === component && because !== 'failures' ? sized.curve.resource : undefined,
          compare: compared?.shortage?.component === component ? compared.shortage.resource : undefined,
        },
      },
      {
        topic: `the days until ${component} is needed`,
        said: { needs: shortage?.daysLeft, purchases: purchases[0]?.daysLeft },
      },
    ];
  });
  return [date, ...ofComponents];
}

/** Returns the most new nodes that run on one day. Those that are given back may be bought again. */
function mostAtOnce(purchases: readonly PurchaseLine[]): number {
  const runningOn = (day: string) =>
    purchases
      .filter(({ neededBy, until }) => (neededBy ?? '') <= day && (until === null || until > day))
      .reduce((sum, { count }) => sum + count, 0);
  return Math.max(0, ...purchases.map(({ neededBy }) => runningOn(neededBy ?? '')));
}

/** Returns the losses that are milder than a part of them. The answer may explain that, as by a repair of the part. */
function milderWholes(losses: readonly FailureResult[]): string[] {
  return losses.flatMap((part) => {
    const [path = ''] = part.domains;
    const wholes = losses.filter(({ domains: [whole] }) => path.startsWith(`${whole}/`));
    return wholes.flatMap((whole) => [
      ...(whole.unavailable < part.unavailable - (part.spread ?? 0) - (whole.spread ?? 0) - 1e-9
        ? [`less is offline without ${whole.domains} than without ${path}`]
        : []),
      ...part.breaches.flatMap(({ what, status, reason }) => {
        const isMilder = whole.breaches.every((other) => isWorse(status, other.status));
        // A link carries nothing once the site at one of its ends is lost.
        const isExplained =
          what === 'repair' ||
          what === 'links' ||
          /rebuil|repair|all nodes up|application uses/i.test(reason);
        return isMilder && status !== 'unknown' && !isExplained
          ? `losing ${whole.domains} is milder than losing ${path}, where ${reason}`
          : [];
      }),
    ]);
  });
}
