/** Builds the lines of `simulate` on the network: what is cut, what each site cannot reach, and longer waits. */

import { groupBy } from '../../../base/collections/maps';
import { formatIn, type Language, type Message, message, tr } from '../../../base/messages/message';
import { listOf } from '../../../base/messages/punctuation';
import { printDuration, printShare } from '../../../base/units/print';
import type { CutResult } from '../../../model/results/network/cut-result';
import type { SimulateResult } from '../../../model/results/results';
import type { Statement } from '../../summary';
import { statementsOf } from '../parts';

const messages = {
  lasting: tr('{failure} for {time}'),
  failing: tr('{share} of the requests fail'),
  failingRange: tr('{low} to {high} of the requests fail'),
  fewFailing: tr('{share} of queries fail'),
  fewFailingRange: tr('{low} to {high} of queries fail'),
  site: tr('TiDB in {sites} {cause}'),
  servers: tr('TiDB {sites} {cause}'),
  withError: tr('{what}, and returns error {error}.'),
  plain: tr('{what}.'),
  worst: tr(
    'PD’s leader is assumed to be in {site}, which is the worst case.<cli> To choose another site, add --pd-leader.</cli>',
  ),
  known: tr('The answer holds while PD’s leader is in {site}.'),
  schema: tr(
    'If a TiDB cannot reach the Region that holds the schema, it also refuses all writes with error 8027.',
  ),
  noRoute: tr('The network is assumed to find no other route around the cut.'),
};

/** Returns what is cut, and for how long. */
export function cutTitle({ title }: CutResult, healsMs: number | undefined, language: Language): string {
  return healsMs === undefined
    ? title
    : formatIn(language)(messages.lasting, { failure: title, time: printDuration(healsMs) });
}

/** Returns the share of the requests that fail at the end. Behind a cut, it depends on where the leaders are. */
export function failingNote({ cut, client, healsMs }: SimulateResult, isShort = false): Message {
  const share = client.errors.at(-1)?.share ?? 1;
  const range =
    cut && healsMs === undefined && cut.failing.high > 0 && cut.failing.high >= share
      ? cut.failing
      : undefined;
  const [low, high] = [printShare(range?.low ?? share), printShare(range?.high ?? share)];
  return low.text === high.text
    ? message(isShort ? messages.fewFailing : messages.failing, { share: low })
    : message(isShort ? messages.fewFailingRange : messages.failingRange, { low, high });
}

/** Says why the cluster does or does not fail over, what each site cannot reach, and how much longer requests wait. */
export function networkStatements({ cut, client, outage, outcome }: SimulateResult): Statement[] {
  // A worse trouble makes it irrelevant who is still served.
  const isAboutCut = outcome.status !== 'failed' || outcome.decidedBy === 'requests';
  return [
    ...statementsOf({ id: 'cut', topic: 'links', part: 'why', rank: 'vital' }, isAboutCut && cut?.sentence),
    // If data is offline, the outage explains more than the sites would.
    ...(cut && outage === undefined ? siteStatements(cut) : []),
    ...statementsOf(
      { id: 'detour', topic: 'links:detour', part: 'also', rank: 'vital' },
      cut?.busyDetour?.sentence,
    ),
    ...statementsOf(
      {
        id: 'cut-repair',
        topic: 'repair:cut',
        part: 'also',
        rank: cut?.repair?.startsMs ? 'main' : 'detail',
      },
      cut?.repair?.sentence,
    ),
    ...statementsOf(
      { id: 'slowdown', topic: 'latency', part: 'also', rank: 'vital' },
      client.slowdown?.sentence,
    ),
  ];
}

/** Returns a statement for each group of sites that lose the same, the worst first, and what they rest on. */
function siteStatements({ sites, pdLeader, cutOff, links }: CutResult): Statement[] {
  const isPartial = sites.some(({ lacks }) => lacks !== 'nothing' && lacks !== 'everything');
  const shown = isPartial ? sites : sites.filter(({ lacks }) => lacks === 'everything');
  const groups = groupBy(
    shown.toSorted((a, b) => b.failing.mid - a.failing.mid),
    ({ cause }) => cause,
  );
  const bySite = [...groups.values()].map((alike, index): Statement => {
    const [{ site, cause, status, errors }] = alike;
    const [error] = errors;
    const names = site === '' ? alike.flatMap(({ servers }) => servers) : alike.map((one) => one.site);
    const what = message(site === '' ? messages.servers : messages.site, { sites: listOf(names), cause });
    return {
      id: 'site',
      topic: `requests:${index}`,
      part: 'why',
      rank: isPartial ? 'vital' : 'main',
      text:
        error === undefined
          ? message(messages.plain, { what })
          : message(messages.withError, { what, error }),
      // A site that the application does not use gets no mark, because the verdict does not count it.
      status: alike.some(({ isUsed }) => isUsed) ? status : undefined,
    };
  });
  const assumed = { part: 'assumed', rank: 'main' } as const;
  return [
    ...bySite,
    ...statementsOf(
      { id: 'schema', topic: 'requests:schema', part: 'also', rank: 'main' },
      sites.some(({ errors }) => errors.length > 1) && message(messages.schema),
    ),
    ...statementsOf(
      { id: 'pd-leader', topic: 'pd:leader', ...assumed },
      pdLeader?.site && message(messages[pdLeader.standing], { site: pdLeader.site }),
    ),
    ...statementsOf(
      { id: 'no-route', topic: 'links:route', ...assumed },
      (isPartial || cutOff.length === 0 || links.length > 0) && message(messages.noRoute),
    ),
  ];
}

/** Returns the failure domains that do not respond. A single partition may hit the other side than the one that is named. */
export function failedDomains({ cut, scenario, failure }: SimulateResult): readonly string[] {
  return cut && scenario === undefined ? cut.domains : failure.split(',');
}
