/** Builds the lines of `simulate` on the network: what is cut, what each site cannot reach, and longer waits. */

import { groupBy } from '../../../base/collections/maps';
import { formatIn, type Language, tr } from '../../../base/messages/message';
import { joinList } from '../../../base/messages/punctuation';
import { printDuration, printShare } from '../../../base/units/print';
import type { CutResult } from '../../../model/results/network/cut-result';
import type { SimulateResult } from '../../../model/results/results';
import type { Value } from '../../summary';

const messages = {
  lasting: tr('{failure} for {time}'),
  failing: tr('{share} of the requests fail'),
  failingRange: tr('{low} to {high} of the requests fail'),
  site: tr('TiDB in {sites} {cause}'),
  servers: tr('TiDB {sites} {cause}'),
  withError: tr('{what}: error {error}.'),
  plain: tr('{what}.'),
  worst: tr('PD’s leader is unknown, so this is the worst case: {site}. Choose with --pd-leader.'),
  known: tr('This holds while PD’s leader is in {site}.'),
  schema: tr('A TiDB that cannot reach the schema’s Region refuses all writes: error 8027.'),
  noRoute: tr('Assumes that the network finds no other route.'),
};

/** Returns what is cut, and for how long. */
export function cutTitle({ title }: CutResult, healsMs: number | undefined, language: Language): string {
  return healsMs === undefined
    ? title
    : formatIn(language)(messages.lasting, { failure: title, time: printDuration(healsMs) });
}

/** Returns the share of the requests that fail at the end. Behind a cut, it depends on where the leaders are. */
export function failingNote({ cut, client, healsMs }: SimulateResult, language: Language): string {
  const format = formatIn(language);
  const share = client.errors.at(-1)?.share ?? 1;
  const range =
    cut && healsMs === undefined && cut.failing.high > 0 && cut.failing.high >= share
      ? cut.failing
      : undefined;
  const [low, high] = [printShare(range?.low ?? share), printShare(range?.high ?? share)];
  return low.text === high.text
    ? format(messages.failing, { share: low })
    : format(messages.failingRange, { low, high });
}

/** Returns a line for each group of sites that lose the same, the worst first, and one on longer waits. */
export function networkNotes({ cut, client, outage }: SimulateResult, language: Language): Value[] {
  const format = formatIn(language);
  const slowdown: Value[] = client.slowdown ? [{ text: client.slowdown.sentence, isEssential: true }] : [];
  // If data is offline, the outage explains more than the sites would.
  if (cut === undefined || outage !== undefined) return slowdown;
  const isPartial = cut.sites.some(({ lacks }) => lacks !== 'nothing' && lacks !== 'everything');
  const shown = isPartial ? cut.sites : cut.sites.filter(({ lacks }) => lacks === 'everything');
  const groups = [
    ...groupBy(
      shown.toSorted((a, b) => b.failing.mid - a.failing.mid),
      ({ cause }) => cause,
    ).values(),
  ];
  const lines = groups.map((alike): Value => {
    const [
      {
        site,
        cause,
        status,
        errors: [error],
      },
    ] = alike;
    const sites = joinList(
      site === '' ? alike.flatMap(({ servers }) => servers) : alike.map((one) => one.site),
      language,
    );
    const what = format(site === '' ? messages.servers : messages.site, { sites, cause });
    const text =
      error === undefined ? format(messages.plain, { what }) : format(messages.withError, { what, error });
    // A site that the application does not use gets no mark, because the verdict does not count it.
    return { text, isEssential: isPartial, ...(alike.some(({ isUsed }) => isUsed) && { status }) };
  });
  const { pdLeader } = cut;
  const hasLinkCut = isPartial || cut.cutOff.length === 0;
  return [
    ...lines,
    ...slowdown,
    ...(pdLeader?.site ? [{ text: format(messages[pdLeader.standing], { site: pdLeader.site }) }] : []),
    ...(cut.sites.some(({ errors }) => errors.length > 1) ? [{ text: format(messages.schema) }] : []),
    ...(hasLinkCut || cut.links.length > 0 ? [{ text: format(messages.noRoute), isCaveat: true }] : []),
  ];
}

/** Returns why the cluster does or does not fail over, unless the headline is about a worse trouble. */
export function cutExplanation({ cut, outcome }: SimulateResult): string | undefined {
  return (outcome.status !== 'failed' || outcome.decidedBy === 'requests' ? cut?.sentence : '') || undefined;
}

/** Returns the failure domains that do not respond. A single partition may hit the other side than the one that is named. */
export function failedDomains({ cut, scenario, failure }: SimulateResult): readonly string[] {
  return cut && scenario === undefined ? cut.domains : failure.split(',');
}
