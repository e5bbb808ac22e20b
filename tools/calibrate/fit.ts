/**
 * The coefficients that explain some runs best. Each environment, and each benchmark in it, gets factors of its own, so
 * that an environment with many reports has no more say than one with few.
 */
import { leastSquares, type Term } from './least-squares';
import { type Coefficients, general, type Local, type Modelled, modelOf, priors } from './model';
import type { Run, Setup } from './points';

export interface Fit {
  readonly coefficients: Coefficients;
  /** With the factors of the environment, if the fit has seen it. */
  readonly model: (setup: Setup) => Modelled;
}

/** Deviations of the logarithm: of a measurement, and of the local factors. */
const noise = 0.1;
const spread: Local = { tidb: 0.12, tikv: 0.12, time: 0.25, queueing: 0.4, tail: 0.25 };

const names = Object.keys(priors) as (keyof Coefficients)[];
const factors = Object.keys(general) as (keyof Local)[];

/** Least squares of the logarithms. A peak also counts as a measurement of the capacity. */
export function fitTo(runs: readonly Run[]): Fit {
  const groups = [...new Set(runs.flatMap(groupsOf))];
  const offsetsOf = (setup: Setup) =>
    groups.flatMap((group, i) =>
      groupsOf(setup).includes(group) ? [names.length + i * factors.length] : [],
    );
  const terms = groups.flatMap((group): Term[] => {
    const own = runs.filter((run) => groupsOf(run)[1] === group).map((run) => ({ run, model: modelOf(run) }));
    if (own[0] === undefined) return [];
    const offsets = offsetsOf(own[0].run);
    const residuals = (x: Float64Array) => {
      const [coefficients, local] = [coefficientsAt(x), localAt(x, offsets)];
      const all: number[] = [];
      for (const { run, model } of own) addResiduals(all, run, model(coefficients, local));
      return all;
    };
    return [
      { unknowns: [...names.keys(), ...offsets.flatMap((at) => factors.map((_, i) => at + i))], residuals },
    ];
  });
  const best = leastSquares(names.length + groups.length * factors.length, terms);
  const coefficients = coefficientsAt(best);
  return { coefficients, model: (setup) => modelOf(setup)(coefficients, localAt(best, offsetsOf(setup))) };
}

function groupsOf({ environment, benchmark }: Setup): string[] {
  return [environment, `${environment}: ${benchmark}`];
}

function addResiduals(all: number[], { throughput, p95, cpu, isPeak }: Run, modelled: Modelled): void {
  if (p95 !== undefined) all.push(Math.log(modelled.p95 / p95) / noise);
  if (cpu !== undefined) all.push(Math.log(modelled.cpu / cpu) / noise);
  if (throughput === undefined) return;
  all.push(Math.log(modelled.throughput / throughput) / noise);
  if (isPeak) all.push(Math.log(modelled.capacity / throughput) / noise);
}

const start = Object.fromEntries(names.map((name) => [name, Number(priors[name][0])])) as Coefficients;

function coefficientsAt(x: Float64Array): Coefficients {
  const values = { ...start };
  names.forEach((name, i) => {
    values[name] *= Math.exp(priors[name][1] * (x[i] ?? 0));
  });
  return values;
}

function localAt(x: Float64Array, offsets: readonly number[]): Local {
  const values = { ...general };
  factors.forEach((name, i) => {
    for (const at of offsets) values[name] *= Math.exp(spread[name] * (x[at + i] ?? 0));
  });
  return values;
}
