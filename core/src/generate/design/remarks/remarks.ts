/** Lists the remarks on a design. A new remark is one row here. */

import { speedNotes } from '../../../answers/conditions/disk-speed';
import { type Language, type Message, message, render, tr } from '../../../base/messages/message';
import { paragraph } from '../../../base/messages/punctuation';
import { rendered } from '../../../base/messages/rendered';
import type { AnswerOutcome } from '../../../model/results/outcome';
import {
  type Part,
  type Rank,
  type Remark,
  type RemarkRow,
  remarksFrom,
} from '../../../model/results/statements/remark';
import { scaledSizeNotes } from '../../../model/sizing/data-unit';
import type { DesignNoteKind, FoundDesign, Rejection } from '../attempt';
import { trafficNotes } from '../bill/assumptions';
import { closeReadsNotes, usesCloseReads } from '../bill/close-reads';
import { relativeCostsNote } from '../catalogue';
import { leaderNotes } from '../leaders';
import { doubtsOf, isUnusedKey, shortRiskOf } from '../outcome';
import { catalogueNotes } from '../price-notes';
import { unacceptedGradeProblems } from '../recommend/grades';
import { moreMemoryAdvice } from '../recommend/more-memory';
import { linkNotes } from '../sites/links';
import { twoSiteNotes } from '../sites/two-sites';
import { catalogueListOf, type Wish } from '../wish';
import { countReasons, loadSentence, shortageReason } from './count-reasons';
import { refusalReason } from './refusal';

const messages = {
  generic: tr('The machines are usual sizes, and not those of any vendor.'),
  checkSpeed: tr(
    'Before you buy, check the speed of TiKV’s disks, and set their `bandwidth` and `iops` in the plan file.',
  ),
  twoSites: tr('With two sites, a failover is always by hand, and you can choose between two layouts.'),
};

/** What the searches after the recommendation have found. The reason of an answer never depends on it. */
export interface Options {
  readonly fewerStores?: readonly Message[];
  readonly sharedMachines?: readonly Message[];
  readonly further?: readonly Message[];
  readonly instead?: readonly Message[];
}

/** The place of each kind of note that a search makes. */
const notePlaces: Readonly<Record<DesignNoteKind, readonly [Part, Rank]>> = {
  'shared-machines': ['also', 'main'],
  'scaled-load': ['assumed', 'main'],
  'measured-disks': ['assumed', 'main'],
  'like-today': ['why', 'detail'],
  'missing-price': ['also', 'main'],
  'graceful-wait': ['todo', 'main'],
  'unused-keys': ['also', 'main'],
  'dropped-keys': ['also', 'detail'],
  monitoring: ['also', 'detail'],
  analytics: ['also', 'main'],
  'one-tiflash-replica': ['also', 'vital'],
  pods: ['why', 'detail'],
  'compute-pods': ['also', 'main'],
};

function row(id: string, part: Part, rank: Rank, texts: RemarkRow['texts']): RemarkRow {
  return { id, topic: `cause:${id}`, part, rank, texts };
}

/** Returns the remarks on a design, and the reason for its verdict. */
export function designRemarks(
  wish: Wish,
  found: FoundDesign,
  outcome: AnswerOutcome,
  options: Options,
  isRecommended: boolean,
) {
  const { horizon, onlyCheapest, language } = wish.options;
  const { design, described, findings, notes } = found;
  const { decidedBy } = outcome;
  const doubt = (id: string, decides: boolean, texts: RemarkRow['texts']): RemarkRow => ({
    ...row(id, decides ? 'reason' : 'also', 'vital', texts),
    status: 'warning',
  });
  const [unfit, ...alsoUnfit] = onlyCheapest ? [] : unacceptedGradeProblems(wish, found);
  const shortRisk = onlyCheapest ? [] : shortRiskOf(wish, found);
  const isShort = decidedBy === 'lasts';
  const rows = [
    doubt('unfit', decidedBy === 'production', [unfit?.reason]),
    doubt(
      'also-unfit',
      false,
      alsoUnfit.map(({ reason }) => reason),
    ),
    // If that risk decides the mark, the headline has its figure.
    { ...doubt('may-run-short', false, shortRisk), rank: isShort ? 'detail' : 'vital' } as const,
    row('shortage', 'reason', 'vital', [isShort && shortageReason(wish, found)]),
    ...doubtsOf(found).map(({ what, texts }) => doubt(`doubt-${what}`, what === decidedBy, texts)),
    row('load', 'reason', 'vital', [loadSentence(wish, found, outcome, isRecommended)]),
    ...countReasons(wish, found).map(({ id, text }) => row(id, 'why', 'main', [text])),
    row('fewer-stores', 'todo', 'detail', options.fewerStores ?? []),
    row('shared-layout', 'todo', 'main', options.sharedMachines ?? []),
    row('further-option', 'todo', 'detail', options.further ?? []),
    row('instead', 'todo', 'main', options.instead ?? []),
    row('scaled-size', 'assumed', 'main', scaledSizeNotes(described.demand)),
    row('more-memory', 'also', 'main', moreMemoryAdvice(found, horizon)),
    row('relative-costs', 'assumed', 'detail', [
      design.costUnit === 'relative' && message(relativeCostsNote),
    ]),
    row('generic-machines', 'assumed', 'detail', [isGeneric(wish) && message(messages.generic)]),
    row('traffic', 'assumed', 'detail', trafficNotes(wish, found, horizon)),
    row(
      'disk-speed',
      'also',
      decidedBy === 'disk-speed' ? 'detail' : 'main',
      speedNotes(described, horizon).texts,
    ),
    row('check-speed', 'todo', 'main', [decidedBy === 'disk-speed' && message(messages.checkSpeed)]),
    ...notes.map(({ kind, text }) => row(kind, ...notePlaces[kind], [text])),
    row('leaders', design.leaders ? 'todo' : 'assumed', 'main', leaderNotes(design, described)),
    row('links', 'assumed', 'detail', linkNotes(wish.plan, described)),
    row('close-reads', readsClose(wish, found) ? 'todo' : 'also', 'main', closeReadsNotes(wish, found)),
    ...catalogueNotes(wish, found).map(({ id, rank, text }) => row(id, 'also', rank, [text])),
    row(
      'idle-keys',
      'also',
      'main',
      findings.filter(isUnusedKey).map((finding) => finding.message),
    ),
  ];
  const fields = fieldsOf(rows, language);
  const reasons = fields.statements.flatMap(({ part, text }) => (part === 'reason' ? text : []));
  return { ...fields, reason: render(paragraph(reasons), language) };
}

/** Returns the remarks of an answer without a design. `instead` are the changes that would allow one. */
export function noDesignRemarks(wish: Wish, rejected: readonly Rejection[], instead: readonly Message[]) {
  const layouts = twoSiteNotes(wish);
  const rows = [
    row('ruled-out', 'reason', 'vital', [refusalReason(wish, rejected)]),
    row('two-sites', 'why', 'main', [layouts.length > 0 && message(messages.twoSites)]),
    ...layouts.map((layout, index) => row(`two-sites-${index + 1}`, 'why', 'main', [layout])),
    row('instead', 'todo', 'main', instead),
  ];
  return fieldsOf(rows, wish.options.language);
}

function fieldsOf(rows: readonly RemarkRow[], language: Language) {
  const statements = rendered<readonly Remark[]>(remarksFrom(rows), language);
  const instead = statements.flatMap(({ id, text }) => (id === 'instead' ? text : []));
  return { statements, instead: [...new Set(instead)] };
}

function isGeneric(wish: Wish): boolean {
  return !catalogueListOf(wish) && wish.plan.catalogue.length === 0;
}

/** A design in one zone drops `replicaRead` from its plan file. */
function readsClose(wish: Wish, { described }: FoundDesign): boolean {
  return usesCloseReads(wish) && described.demand.subject.plan?.workload.replicaRead !== undefined;
}
