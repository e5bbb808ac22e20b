/** Describes the instances behind a cut: those that are cut off, and each TiDB that cannot reach all that it needs. */

import { type Format, tr } from '../../base/messages/message';
import { type Absence, absenceKinds, idsIn } from '../../model/results/absences';
import type { CutResult, SiteReach } from '../../model/results/network/cut-result';
import { statusMarks } from '../../model/results/outcome';
import { likelySites } from '../../model/results/simulation/likely';
import { width } from '../../model/results/width';
import type { MarkedRun } from './until-step';

const messages = {
  cutOff: tr('✕ cut off from the majority'),
  keepsRunning: tr('It keeps running, but cannot reach the majority of the cluster.'),
  errors: tr('Its clients get the error {errors}.'),
  worstLeader: tr('This is the worst case, with PD’s leader in {site}.'),
  knownLeader: tr('PD’s leader is in {site}.'),
  guessed: tr('Some locations are unknown.'),
};

/** The widest text that a line shows. A longer cause is only in the hover. */
const maxColumns = 40;

/** What a cut does to one instance. Its line is never dimmed like that of a node which is down. */
export interface CutOutcome {
  readonly state: 'full' | 'filling' | 'same' | 'met';
  readonly text: string;
  readonly detail: string;
  /** `off` if the instance is cut off from the majority, and `partly` if it is a TiDB that lacks something else. */
  readonly cut?: 'off' | 'partly';
}

/** Returns the ids of the nodes that are cut off at the end of a run, and have not failed in another way. */
export function idsCutOff(absences: readonly Absence[]): Set<string> {
  const silences = absences.filter(({ why, toMs }) => toMs === null && absenceKinds[why] === 'failed');
  const ids = new Set(silences.map(({ id }) => id));
  for (const { id, why } of silences) if (why !== 'partition') ids.delete(id);
  return ids;
}

/** Returns the outcomes by id. They include each TiDB that serves all queries while a link is cut. */
export function cutOutcomes(run: MarkedRun, format: Format): Map<string, CutOutcome> {
  const { absences, cut } = run;
  const outcomes = new Map<string, CutOutcome>();
  const lasts = (wanted: Absence['why']) => absences.some(({ why, toMs }) => why === wanted && toMs === null);
  const silent = idsIn(absences, 'failed', Number.POSITIVE_INFINITY);
  // Beside a partition, even a TiDB that lacks nothing waits for the elections.
  const isShown = ({ lacks }: SiteReach) => lacks !== 'everything' && (lacks !== 'nothing' || lasts('cut'));
  // The guess is named once for the whole file, so a line has the mark that holds if the guess is right.
  const sites = likelySites(run);
  if (cut !== undefined && (lasts('cut') || lasts('partition')))
    // A TiDB without a location is at several sites, and the worst of them counts.
    for (const site of sites.filter(isShown).sort((a, b) => a.failing.mid - b.failing.mid))
      for (const id of site.servers) if (!silent.has(id)) outcomes.set(id, serverOutcome(site, cut, format));
  const [text, detail] = [format(messages.cutOff), format(messages.keepsRunning)];
  for (const id of idsCutOff(absences)) outcomes.set(id, { state: 'full', text, detail, cut: 'off' });
  return outcomes;
}

function serverOutcome(
  { lacks, status, cause, effect, errors }: SiteReach,
  { pdLeader }: CutResult,
  format: Format,
): CutOutcome {
  const whole = `${statusMarks[status]} ${cause}`;
  const text = width(whole) > maxColumns ? `${statusMarks[status]} ${effect}` : whole;
  const leader = pdLeader?.standing === 'known' ? messages.knownLeader : messages.worstLeader;
  const detail = [
    whole,
    ...(errors.length > 0 ? [format(messages.errors, { errors: errors.join(' / ') })] : []),
    ...(pdLeader ? [format(leader, { site: pdLeader.site })] : []),
    ...(status === 'unknown' ? [format(messages.guessed)] : []),
  ].join('  \n');
  if (lacks === 'nothing') return { state: status === 'ok' ? 'met' : 'same', text, detail };
  return { state: status === 'failed' ? 'full' : 'filling', text, detail, cut: 'partly' };
}

/** Returns true if an absence is worth a mark. An end of a cut link loses nothing, unless it is a TiDB that lacks something. */
export function isNoticed({ id, why }: Absence, cut: CutResult | undefined): boolean {
  return (
    why !== 'cut' ||
    (cut?.sites.some(({ servers, lacks }) => lacks !== 'nothing' && servers.includes(id)) ?? false)
  );
}
