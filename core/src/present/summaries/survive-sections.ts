/** Builds the folded sections of `survive`: all failures of each level, and the smallest sets that stop the service. */

import { formatIn, type Language, type Message, message, render, tr } from '../../base/messages/message';
import { joinList, punctuation } from '../../base/messages/punctuation';
import { printShare } from '../../base/units/print';
import { levelWord, partName } from '../../model/results/names';
import { overloadMessage } from '../../model/results/overload';
import type { CutResult, FailureResult, LevelResult, SurviveResult } from '../../model/results/results';
import { recoveryOf } from '../../model/results/state';
import type { Cell, Section } from '../summary';
import { repairCell, repairNote, serviceCell } from './failure-cells';
import { left, right } from './parts';

const messages = {
  level: tr('Failures by {level} ({count})'),
  failures: tr('every failure'),
  fails: tr('Fails'),
  count: tr('Cases'),
  service: tr('Service'),
  repair: tr('Repair'),
  unavailable: tr('Unavailable'),
  lost: tr('Lost'),
  degraded: tr('Degraded'),
  range: tr('{share} ({range})'),
  quorum: tr('quorum'),
  noQuorum: tr('no quorum'),
  unknown: tr('unknown'),
  cuts: tr('The smallest failures that stop the service'),
  data: tr('Data under {names}: {count} voters'),
  policies: tr('the data under each policy or rule'),
  terms: tr('Terms'),
  meanings: tr(
    'Unavailable Regions have no quorum. Lost Regions have no copy left, and count as unavailable too. Degraded Regions have a quorum, but are missing copies.',
  ),
};

const pdStates = { quorum: messages.quorum, lost: messages.noQuorum, unknown: messages.unknown };

/** Returns the sections for the default placement, and then for each class of data that has its own rules. */
export function surviveSections(result: SurviveResult, language: Language): Section[] {
  const format = formatIn(language);
  const tables = ({ levels, cuts }: Pick<SurviveResult, 'levels' | 'cuts'>, owner?: string): Section[] =>
    [...levels.map((level) => levelSection(level, language)), cutSection(cuts, language)].map((section) =>
      owner === undefined
        ? section
        : { ...section, title: owner + punctuation(language).colon + section.title },
    );
  const classes = (result.classes ?? []).flatMap((data): Section[] => {
    const names = joinList(data.names, language);
    const own = data.assumptions.filter((one) => !result.assumptions.includes(one));
    const title = format(messages.data, { names, count: data.replicas });
    const contents = format(messages.policies);
    return [
      { id: 'data', title, contents, text: data.verdict, items: [...data.rules, ...own] },
      ...tables(data, names),
    ];
  });
  const terms = { id: 'terms', title: format(messages.terms), text: format(messages.meanings) };
  return [...tables(result), ...classes, ...(result.levels.length > 0 ? [terms] : [])];
}

function levelSection({ level, count, failures }: LevelResult, language: Language): Section {
  const format = formatIn(language);
  return {
    id: 'failures',
    title: format(messages.level, { level: levelWord(level), count }),
    contents: format(messages.failures),
    table: {
      columns: [
        left(format(messages.fails)),
        right(format(messages.count)),
        left(format(messages.service)),
        right(format(messages.unavailable)),
        right(format(messages.degraded)),
        right('TiDB'),
        left(format(messages.repair)),
      ],
      rows: failures.map((failure) => failureRow(failure, language)),
    },
  };
}

function failureRow(failure: FailureResult, language: Language): Cell[] {
  const { domains, count, unavailable, degraded, range, overloaded, healing } = failure;
  const share = printShare(unavailable);
  const bounds = shareRange(range.low, range.high);
  const service = serviceCell(failure, language);
  const load = overloaded
    .map((one) => render(overloadMessage(one), language))
    .filter((text) => !service.text.endsWith(text));
  // Show the load only if the service stays up or fails from overload.
  const showsLoad = load.length > 0 && (service.status !== 'failed' || service.note !== undefined);
  const isPlain =
    healing.outcome === 'not-needed' || (healing.outcome === 'full' && recoveryOf(failure) === 'back');
  return [
    together(domains),
    String(count),
    { ...service, note: showsLoad ? load.join(punctuation(language).comma) : undefined },
    render(printShare(range.low), language) === render(printShare(range.high), language)
      ? render(share, language)
      : formatIn(language)(messages.range, { share, range: bounds }),
    render(printShare(degraded), language),
    tidbLeft(failure, language),
    { ...repairCell(failure, language), note: repairNote(failure, isPlain, language) },
  ];
}

function together(domains: readonly string[]): string {
  return domains.map((path) => partName(path)).join(' + ');
}

/** Formats the share of TiDB servers left. It is a range if the location of some servers is unknown. */
function tidbLeft({ service: { tidb, tidbUnknown = 0 } }: CutResult, language: Language): string {
  return render(shareRange(tidb, tidb + tidbUnknown), language);
}

/** Formats the bounds of a share, or one value if they are equal. */
function shareRange(low: number, high: number): Message {
  return low === high
    ? printShare(low)
    : message(tr('{low} to {high}'), { low: printShare(low), high: printShare(high) });
}

function cutSection(cuts: readonly CutResult[], language: Language): Section {
  const format = formatIn(language);
  return {
    id: 'cuts',
    title: format(messages.cuts),
    table: {
      columns: [
        left(format(messages.fails)),
        ...[messages.count, messages.unavailable, messages.lost].map((head) => right(format(head))),
        left('PD'),
        right('TiDB'),
      ],
      rows: cuts.map((cut) => [
        together(cut.domains),
        String(cut.count),
        render(printShare(cut.unavailable), language),
        render(printShare(cut.lost), language),
        format(pdStates[cut.service.pd]),
        tidbLeft(cut, language),
      ]),
    },
  };
}
