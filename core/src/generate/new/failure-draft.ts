/** Writes a simulated failure as a scenario that expects the same outcome or a better one. */

import { formatIn, type Language, tr } from '../../base/messages/message';
import { partName } from '../../model/results/names';
import type { SimulateResult } from '../../model/results/results';
import { hasOnlySlowDisks } from '../../model/results/simulation/downtime';
import { shareAt } from '../../simulator/simulation/shares';
import type { ScenarioDraft } from './scenario-drafts';
import { scenarioScalar } from './write-drafts';

const messages = {
  title: tr('Failure of {parts}'),
  link: tr('the link between {one} and {other}'),
  expected: tr('The limits are the outcome on the day when this file was saved.'),
  back: tr('Service returns only when the parts come back.'),
  slow: tr('Writes are slow until the disks recover.'),
  fails: tr('The scenario fails although these limits hold: {headline}'),
};

export interface SimulatedFailure {
  /** The paths of the failure domains that fail at time 0, such as `zone=z1`. */
  readonly parts: readonly string[];
  /** The kind of failure, as in `--how`. Default: `crash`. */
  readonly how?: string | undefined;
  /** True if the plan's writes ran during the simulation. */
  readonly writes?: boolean | undefined;
  /**
   * True if the user did not ask for the domains to come back, but the simulation healed them because service would
   * not return otherwise.
   */
  readonly isHealAdded: boolean;
  readonly result: SimulateResult;
}

/** Returns the scenario. `file` is the path of the topology, relative to the scenario's folder. */
export function failureDraft(failure: SimulatedFailure, file: string, language: Language): ScenarioDraft {
  const { parts, writes, isHealAdded, result } = failure;
  const isLink = (path: string) => /^link=.+:/.test(path);
  // A scenario spells `slow-disk` as `slowDisk`. Links alone can only be cut.
  const how = parts.every(isLink) ? 'crash' : (failure.how ?? 'crash').replace('-disk', 'Disk');
  const { healsMs: healAtMs, seed, verdict, outcome } = result;
  const format = formatIn(language);
  // An editor would flag the dash of a link's usual name as an ambiguous character.
  const nameOf = (path: string) => {
    const [one = '', other = ''] = path.slice('link='.length).split(':');
    return isLink(path) ? format(messages.link, { one, other }) : partName(path, { withLevel: true });
  };
  const title = format(messages.title, { parts: parts.map(nameOf).join(', ') });
  const failedDomains = scenarioScalar(parts.join(','));
  const lines = [
    comment(title),
    `topology: ${scenarioScalar(file)}`,
    ...(seed === 1 ? [] : [`seed: ${seed}`]),
    ...(writes ? ['writes: plan', `until: ${duration(result.horizonMs)}`] : []),
    'events:',
    `  - { at: 0 s, fail: ${failedDomains}${how === 'crash' ? '' : `, how: ${how}`} }`,
    ...(isHealAdded
      ? [`  ${comment(format(hasOnlySlowDisks(result) ? messages.slow : messages.back))}`]
      : []),
    ...(healAtMs === undefined ? [] : [`  - { at: ${duration(healAtMs)}, heal: ${failedDomains} }`]),
    comment(format(messages.expected)),
    ...(verdict.ok ? [] : [comment(format(messages.fails, { headline: outcome.headline }))]),
    'expect:',
    ...expectations(failure).map((expectation) => `  - { ${expectation} }`),
  ];
  const names = parts.slice(0, maxNamedDomains).map((path) => path.slice(path.lastIndexOf('=') + 1));
  const ending =
    parts.every(isLink) || how === 'partition' ? 'cut' : how.endsWith('Disk') ? failure.how : 'down';
  const name = `${names.join('-').replace(/[^\w.-]+/g, '-')}-${ending}`;
  return { name, title, text: `${lines.join('\n')}\n` };
}

/** The maximum number of failure domains in the file's name. */
const maxNamedDomains = 3;

/** Returns the expectations as upper limits, so that a better cluster passes too. */
function expectations({ result, isHealAdded }: SimulatedFailure): string[] {
  const { lost, unavailable, client, healsMs: healAtMs = 0, curve } = result;
  // If the simulation added a heal, the outage is over at the end. So the unavailable Regions are also checked
  // halfway to the heal.
  const beforeHealMs = healAtMs / 2;
  return [
    `lost: ${shareLimit(lost)}`,
    ...(isHealAdded
      ? [`unavailable: ${shareLimit(shareAt(unavailable, beforeHealMs))}, at: ${duration(beforeHealMs)}`]
      : []),
    `unavailable: ${shareLimit(unavailable.at(-1)?.share ?? 0)}, at: end`,
    ...(client.longestMs === null ? [] : [`downtime: "<= ${duration(client.longestMs)}"`]),
    ...(curve.at(-1)?.underReplicated === 0 ? ['degraded: "= 0", at: end'] : []),
  ];
}

/** Formats a fraction as an upper limit, rounded up to a tenth of a percent. */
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
