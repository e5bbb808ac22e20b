/** Writes a simulated failure as a scenario that expects the same outcome or a better one. */

import { formatIn, type Language, tr } from '../../base/messages/message';
import { partName } from '../../model/results/names';
import type { SimulateResult } from '../../model/results/results';
import { shareAt } from '../../simulator/simulation/shares';
import type { ScenarioDraft } from './scenario-drafts';
import { scalar } from './write-drafts';

const messages = {
  title: tr('Failure of {parts}'),
  expected: tr('The limits are the outcome on the day when this file was saved.'),
  back: tr('Service returns only when the parts come back.'),
  fails: tr('The scenario fails although these limits hold: {headline}'),
};

export interface SimulatedFailure {
  /** Failure domains that fail at time 0. */
  readonly parts: readonly string[];
  readonly how?: string | undefined;
  readonly writes?: boolean | undefined;
  /** True if the parts are healed only because service would not return otherwise. */
  readonly isHealAdded: boolean;
  readonly result: SimulateResult;
}

/** Returns the scenario. `file` is the path of the topology, relative to the scenario's folder. */
export function failureDraft(failure: SimulatedFailure, file: string, language: Language): ScenarioDraft {
  const { parts, how = 'crash', writes, isHealAdded, result } = failure;
  const { healsMs, seed, verdict, outcome } = result;
  const format = formatIn(language);
  const title = format(messages.title, {
    parts: parts.map((path) => partName(path, { withLevel: true })).join(', '),
  });
  const subject = scalar(parts.join(','));
  const lines = [
    comment(title),
    `topology: ${scalar(file)}`,
    ...(seed === 1 ? [] : [`seed: ${seed}`]),
    ...(writes ? ['writes: plan', `until: ${duration(result.horizonMs)}`] : []),
    'events:',
    `  - { at: 0 s, fail: ${subject}${how === 'crash' ? '' : `, how: ${how}`} }`,
    ...(isHealAdded ? [`  ${comment(format(messages.back))}`] : []),
    ...(healsMs === undefined ? [] : [`  - { at: ${duration(healsMs)}, heal: ${subject} }`]),
    comment(format(messages.expected)),
    ...(verdict.ok ? [] : [comment(format(messages.fails, { headline: outcome.headline }))]),
    'expect:',
    ...expectations(failure).map((expectation) => `  - { ${expectation} }`),
  ];
  const names = parts.slice(0, namedMost).map((path) => path.slice(path.lastIndexOf('=') + 1));
  const name = `${names.join('-').replace(/[^\w.-]+/g, '-')}-down`;
  return { name, title, text: `${lines.join('\n')}\n` };
}

/** The most parts that appear in the file's name. */
const namedMost = 3;

/** Returns the expectations as upper limits, so that a better cluster passes too. */
function expectations({ result, isHealAdded }: SimulatedFailure): string[] {
  const { lost, unavailable, client, healsMs = 0, curve } = result;
  const lastingMs = healsMs / 2;
  return [
    `lost: ${shareLimit(lost)}`,
    ...(isHealAdded
      ? [`unavailable: ${shareLimit(shareAt(unavailable, lastingMs))}, at: ${duration(lastingMs)}`]
      : []),
    `unavailable: ${shareLimit(unavailable.at(-1)?.share ?? 0)}, at: end`,
    ...(client.longestMs === null ? [] : [`downtime: "<= ${duration(client.longestMs)}"`]),
    ...(curve.at(-1)?.underReplicated === 0 ? ['degraded: "= 0", at: end'] : []),
  ];
}

function shareLimit(share: number): string {
  return share === 0 ? '"= 0"' : `"<= ${Math.min(1000, Math.ceil(share * 1000)) / 10} %"`;
}

/** Formats a duration, rounded up to a second. */
function duration(ms: number): string {
  const seconds = Math.ceil(ms / 1000);
  return seconds > 0 && seconds % 60 === 0 ? `${seconds / 60} min` : `${seconds} s`;
}

/** Returns a one-line comment. Whitespace is collapsed, because a name from a file may contain a line break. */
function comment(text: string): string {
  return `# ${text.replace(/\s+/g, ' ')}`;
}
