/**
 * Builds the summary of the `why` command, which explains PD's scheduling. The result has one of `overall` (the whole
 * cluster), `store` and `region`, depending on the question.
 */

import { formatIn, type Language, message, tr } from '../../base/messages/message';
import { joinList } from '../../base/messages/punctuation';
import { naturalByteFamily, printBytes } from '../../base/units/print';
import { partName } from '../../model/results/names';
import type { RegionWhy, StoreWhy, WhyResult } from '../../model/results/why-result';
import type { Summary, Table } from '../summary';
import { diskContentsTable } from './disk-contents/account';
import { leftColumn, type SummaryOptions, summaryOf } from './parts';
import { whySections } from './why/sections';
import { whyStatements } from './why/statements';
import { storesTable } from './why/symptoms';

const messages = {
  without: tr('without {failed}'),
  causes: tr('the list of possible causes'),
  cluster: tr('what each scheduler does'),
  scores: tr('the scores of all stores'),
  attempts: tr('what PD tries'),
  store: tr('Store'),
  peer: tr('Peer'),
  state: tr('State of the store'),
};

/** Returns the answer for the cluster, store or Region in question. */
export function whySummary(result: WhyResult, options: SummaryOptions): Summary {
  const { language } = options;
  const { cluster, failed, question, overall, store, region, symptoms = [] } = result;
  const failedNames = joinList(
    failed.map((path) => partName(path)),
    language,
  );
  const more = [
    ...(symptoms.length > 0 ? [messages.causes] : []),
    ...(store ? [messages.scores] : region ? [messages.attempts] : []),
    ...(symptoms.length === 0 && overall?.schedulers.length ? [messages.cluster] : []),
  ];
  return summaryOf(result, options, {
    subject: [
      cluster,
      ...(failed.length > 0 ? [formatIn(language)(messages.without, { failed: failedNames })] : []),
      ...(store ? storeFacts(store) : region ? [question] : []),
    ],
    table: tableOf(result, language),
    statements: whyStatements(result, options),
    more: more.length > 0 ? more.map((template) => message(template)) : undefined,
    isUrgent: true,
    sections: () => whySections(result, language),
  });
}

function tableOf(result: WhyResult, language: Language): Table | undefined {
  const { region, now, overall, diskContents, symptoms = [] } = result;
  if (region) return peerTable(region, language);
  if (now || !overall) return undefined;
  const parts =
    diskContents && showsDiskParts(result) ? diskContentsTable(diskContents, language) : undefined;
  // Where another problem leads, only a store that stands out is worth a comparison.
  const compares =
    symptoms.some(({ subject }) => subject !== 'cluster') || result.outcome.decidedBy !== 'scheduling';
  return parts ?? (symptoms.length > 0 && compares ? storesTable(result, language) : undefined);
}

/** Returns true if no store stands out, so that the parts of a disk say more than a comparison of the stores. */
export function showsDiskParts({ diskContents, overall, symptoms: [worst] = [] }: WhyResult): boolean {
  return Boolean(diskContents?.seen && overall) && (worst === undefined || worst.what === 'disk-use');
}

function storeFacts({
  address,
  id,
  isIdAssumed,
  state,
  capacityBytes,
  availableBytes,
  reservedBytes = 0,
}: StoreWhy): string[] {
  const family = naturalByteFamily(capacityBytes);
  const disk = `${printBytes(capacityBytes - availableBytes - reservedBytes, family)} / ${printBytes(capacityBytes, family)}`;
  return [address, ...(isIdAssumed ? [] : [`id ${id}`]), state, ...(capacityBytes === 0 ? [] : [disk])];
}

function peerTable({ peers }: RegionWhy, language: Language): Table {
  const format = formatIn(language);
  return {
    columns: [messages.store, messages.peer, messages.state].map((heading) => leftColumn(format(heading))),
    rows: peers.map(({ address, role, isLeader, isDown, isPending, storeState }) => [
      address,
      {
        // These are PD's own terms, so they are not translated.
        text: [role, isLeader && 'leader', isDown && 'down', isPending && 'pending']
          .filter(Boolean)
          .join(', '),
        status: isDown ? 'failed' : isPending ? 'warning' : undefined,
      },
      storeState,
    ]),
  };
}
