/** Judges a cluster a second time, at the measured QPS, if the plan's QPS is well below that. */

import { remembered } from '../../base/collections/remembered';
import { type Message, message, tr } from '../../base/messages/message';
import type { Plan } from '../../input/formats/plan/plan';
import { type Description, describeCluster } from '../../model/description/describe';
import type { LoadResult } from '../../model/results/results';
import { type Check, trouble } from '../../model/results/verdict';
import { higherQpsOf } from '../../model/sizing/measured/higher-qps';
import { clauseOf } from './guesses';

const messages = {
  at: tr('At the measured {qps} QPS, {harm}'),
  short: { ...tr('The nodes are too few for the measured {qps} QPS'), short: tr('Too few for {qps} QPS') },
};

/** Returns the cluster at the measured QPS, or undefined if the planned QPS is not well below that. */
export const atMeasuredQps = remembered(({ source: { cluster, plan } }: Description) => {
  const higher = higherQpsOf(plan);
  // The copy of the cluster keeps this description from replacing the cached one.
  return higher && describeCluster({ ...cluster }, higher.plan);
});

/** Returns the warning for a harm that only the measured QPS causes. `harms` are its headlines, longest first. */
export function measuredLoadCheck(
  plan: Plan | undefined,
  harms: readonly (Message | string)[],
  weight = 0,
): Check {
  const qps = higherQpsOf(plan)?.qps ?? '';
  const headlines = [
    ...harms.map((harm) => message(messages.at, { qps, harm: clauseOf(harm) })),
    message(messages.short, { qps }),
  ];
  return { what: 'query-load', trouble: { ...trouble('warning', ...headlines), weight } };
}

/** Returns that warning if a simulated peak of the CPU would be above 100 % at the measured QPS. */
export function peakLoadCheck(plan: Plan | undefined, loads: readonly LoadResult[]): Check | undefined {
  const { factor = 0 } = higherQpsOf(plan) ?? {};
  const isOver = loads.some(
    ({ scope, resource, peak }) =>
      resource === 'cpu' && (scope === 'tidb' || scope === 'tikv') && peak * factor > 1,
  );
  return isOver ? measuredLoadCheck(plan, []) : undefined;
}
