/** Published runs that resemble a setup. */
import { parseVersion } from '#core/base/facts/versions';
import type { Measure, Run, Setup } from './points';

/** 0 for equal setups; about 1 for twice the threads or cores, or for the next major release. */
export function distance(a: Setup, b: Setup): number {
  const doublings = (of: (setup: Setup) => number) => Math.abs(Math.log2(of(a) / of(b)));
  return (
    doublings(({ threads }) => threads) +
    doublings(({ tidbNodes, tidbCores }) => tidbNodes * tidbCores) +
    doublings(({ tikvNodes, tikvCores }) => tikvNodes * tikvCores) +
    Math.abs(releaseOf(a) - releaseOf(b)) +
    (a.environment === b.environment ? 0 : 3)
  );
}

/** The version as one number. A major release changes more than the minor ones before it. */
export function releaseOf({ version }: Setup): number {
  const { major = 0, minor = 0 } = parseVersion(version) ?? {};
  return major + minor / 10;
}

/** What a reader would look up: the figure of the most similar run of the same benchmark. */
export function nearestFigure(runs: readonly Run[], setup: Setup, measure: Measure): number | undefined {
  const alike = runs.filter((run) => run.benchmark === setup.benchmark && run[measure] !== undefined);
  return alike.sort((a, b) => distance(a, setup) - distance(b, setup))[0]?.[measure];
}
