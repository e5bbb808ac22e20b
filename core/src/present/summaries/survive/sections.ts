/**
 * Builds the folded sections of the `survive` command: all failures of each level, and the cuts. A cut is a smallest
 * set of failures that stops the service.
 */

import { roleName } from '../../../base/facts/roles';
import { formatIn, type Language, type Message, message, render, tr } from '../../../base/messages/message';
import { joinList, punctuation } from '../../../base/messages/punctuation';
import { printShare } from '../../../base/units/print';
import { levelWord, partName } from '../../../model/results/names';
import { type Overload, overloadMessage } from '../../../model/results/overload';
import type {
  FailureResult,
  FatalLossResult,
  LevelResult,
  SurviveResult,
} from '../../../model/results/results';
import { recoveryOf, serviceBreach } from '../../../model/results/state';
import type { Cell, Section } from '../../summary';
import { repairCell, repairNote, serviceCell, withFileDoubt } from '../failure-cells';
import { leftColumn, rightColumn } from '../parts';

const messages = {
  meanFill: tr('the {role} disks are {share} full on average'),
  level: tr('Failures by {level} ({count})'),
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
  terms: tr('Terms'),
  meanings: tr(
    'Unavailable Regions have no quorum. Lost Regions have no replica left, and count as unavailable too. Degraded Regions have a quorum, but are missing replicas.',
  ),
};

const pdStates = { quorum: messages.quorum, lost: messages.noQuorum, unknown: messages.unknown };

/** Returns the sections for the default placement, and then for each class of data that has its own rules. */
export function surviveSections(result: SurviveResult, language: Language): Section[] {
  const format = formatIn(language);
  const failureSections = (
    { levels, cuts }: Pick<SurviveResult, 'levels' | 'cuts'>,
    dataClassName?: string,
  ): Section[] =>
    [...levels.map((level) => levelSection(level, result, language)), cutSection(cuts, language)].map(
      (section) =>
        dataClassName === undefined
          ? section
          : { ...section, title: dataClassName + punctuation(language).colon + section.title },
    );
  const dataClassSections = (result.classes ?? []).flatMap((dataClass): Section[] => {
    const names = joinList(dataClass.names, language);
    const extraAssumptions = dataClass.assumptions.filter(
      (assumption) => !result.assumptions.includes(assumption),
    );
    const title = format(messages.data, { names, count: dataClass.replicas });
    return [
      {
        id: 'data',
        title,
        text: dataClass.verdict,
        items: [...dataClass.rules, ...extraAssumptions],
      },
      ...failureSections(dataClass, names),
    ];
  });
  const terms = { id: 'terms', title: format(messages.terms), text: format(messages.meanings) };
  return [...failureSections(result), ...dataClassSections, ...(result.levels.length > 0 ? [terms] : [])];
}

function levelSection(
  { level, count, failures }: LevelResult,
  result: SurviveResult,
  language: Language,
): Section {
  const format = formatIn(language);
  return {
    id: 'failures',
    title: format(messages.level, { level: levelWord(level), count }),
    table: {
      columns: [
        leftColumn(format(messages.fails)),
        rightColumn(format(messages.count)),
        leftColumn(format(messages.service)),
        rightColumn(format(messages.unavailable)),
        rightColumn(format(messages.degraded)),
        rightColumn('TiDB'),
        leftColumn(format(messages.repair)),
      ],
      rows: failures.map((failure) => failureRow(failure, result, language)),
    },
  };
}

/** The disk space of a whole component is the mean of its remaining disks. */
function isMeanFill({ scope, resource, at }: Overload): boolean {
  return resource === 'disk-space' && at <= 1 && (scope === 'tikv' || scope === 'tiflash');
}

function loadMessage(overload: Overload): Message {
  return isMeanFill(overload)
    ? message(messages.meanFill, { role: roleName(overload.scope), share: printShare(overload.at) })
    : overloadMessage(overload);
}

function failureRow(failure: FailureResult, result: SurviveResult, language: Language): Cell[] {
  const { domains, count, unavailable, degraded, range: unavailableRange, overloaded, healing } = failure;
  const share = printShare(unavailable);
  const bounds = shareRange(unavailableRange.low, unavailableRange.high);
  const service = withFileDoubt(serviceCell(failure, language), result, language);
  // The cell of a busy service names the busiest resource already, unless the note gives it as a mean.
  const isBusy = serviceBreach(failure)?.cause === 'busy';
  const busiest = isBusy && overloaded.find(({ guess }) => guess === undefined);
  const overloadTexts = overloaded
    .filter((overload) => overload !== busiest || isMeanFill(overload))
    .map((overload) => render(loadMessage(overload), language));
  // Hide the overloads if the service fails for another reason. The cell of a failed service has a `note` only if an
  // overload is the cause.
  const showsLoad = overloadTexts.length > 0 && (service.status !== 'failed' || service.note !== undefined);
  // The repair is routine if none is needed, or if PD rebuilds every copy on a machine of its own.
  const isRepairRoutine =
    healing.outcome === 'not-needed' || (healing.outcome === 'full' && recoveryOf(failure) === 'back');
  return [
    joinDomainNames(domains),
    String(count),
    { ...service, note: showsLoad ? overloadTexts.join(punctuation(language).comma) : undefined },
    render(printShare(unavailableRange.low), language) === render(printShare(unavailableRange.high), language)
      ? render(share, language)
      : formatIn(language)(messages.range, { share, range: bounds }),
    render(printShare(degraded), language),
    tidbLeft(failure, language),
    { ...repairCell(failure, language), note: repairNote(failure, isRepairRoutine, language) },
  ];
}

function joinDomainNames(domains: readonly string[]): string {
  return domains.map((path) => partName(path)).join(' + ');
}

/**
 * Formats the share of the TiDB servers that are still up. It is a range if the location of some servers is unknown.
 */
function tidbLeft({ service: { tidb, tidbUnknown = 0 } }: FatalLossResult, language: Language): string {
  return render(shareRange(tidb, tidb + tidbUnknown), language);
}

/** Formats the bounds of a share, or one value if they are equal. */
function shareRange(low: number, high: number): Message {
  return low === high
    ? printShare(low)
    : message(tr('{low} to {high}'), { low: printShare(low), high: printShare(high) });
}

function cutSection(cuts: readonly FatalLossResult[], language: Language): Section {
  const format = formatIn(language);
  return {
    id: 'cuts',
    title: format(messages.cuts),
    table: {
      columns: [
        leftColumn(format(messages.fails)),
        ...[messages.count, messages.unavailable, messages.lost].map((heading) =>
          rightColumn(format(heading)),
        ),
        leftColumn('PD'),
        rightColumn('TiDB'),
      ],
      rows: cuts.map((cut) => [
        joinDomainNames(cut.domains),
        String(cut.count),
        render(printShare(cut.unavailable), language),
        render(printShare(cut.lost), language),
        format(pdStates[cut.service.pd]),
        tidbLeft(cut, language),
      ]),
    },
  };
}
