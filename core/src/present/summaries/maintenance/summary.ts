/** Builds the summary of `maintenance`: its waves as a table, and the steps of each. */

import { levelOfWaves } from '../../../answers/maintenance/findings';
import { machineCounts } from '../../../answers/maintenance/outcome';
import { overviewId } from '../../../answers/maintenance/overview';
import { roleName } from '../../../base/facts/roles';
import { formatIn, type Language, message, render, type Template, tr } from '../../../base/messages/message';
import { abbreviatedList } from '../../../base/messages/name-lists';
import { punctuation } from '../../../base/messages/punctuation';
import { printDuration, printShare } from '../../../base/units/print';
import type { MachineKind, MaintenanceResult, Wave } from '../../../model/results/maintenance-result';
import { partName } from '../../../model/results/names';
import { statusMarks } from '../../../model/results/outcome';
import { busyShare } from '../../../model/results/overload';
import { remarksOf } from '../../../model/results/statements/remark';
import type { KeyFigure } from '../../key-figure';
import type { Statement, Summary, Table, Value } from '../../summary';
import { leftColumn, rightColumn, type SummaryOptions, stepStatements, summaryOf } from '../parts';

const columnTitles: Readonly<Record<MachineKind, Template>> = {
  machine: tr('Machines'),
  node: tr('Nodes'),
  pod: tr('Pods'),
};

const messages = {
  wave: tr('Wave'),
  waves: tr('Waves'),
  takes: tr('Takes about'),
  total: tr('Total'),
  moreWaves: tr('{count} more waves'),
  waveHas: tr('Wave {number} has {names}.'),
  inWave: tr('Wave {number}: {step}'),
  commands: tr('the commands of each wave'),
  onlyCommands: tr('the commands'),
  withWaits: tr('with the waits'),
  downtime: tr('Downtime'),
  none: tr('None'),
  oneEach: tr('one for each {level:term}'),
  inWaves: tr('in these waves'),
  cpu: tr('{role}’s CPU'),
  upFrom: tr('up from {before}'),
  estimated: tr('estimated, up from {before}'),
  blocked: tr('Cannot stop'),
  blockedTitle: tr('Machines that cannot stop'),
  why: tr('Why'),
};

/** A first screen shows this many waves, and this many machines of each. */
const maxWaves = 12;
const maxMachines = 8;

export function maintenanceSummary(result: MaintenanceResult, options: SummaryOptions): Summary {
  const { language } = options;
  const format = formatIn(language);
  const { waves, blocked, outcome, together, next } = result;
  const remarks = remarksOf(result).map(
    (one): Statement => (one.id === overviewId ? { ...one, isDigest: true } : one),
  );
  const steps = waves.flatMap((wave, index) =>
    wave.steps.map((step) =>
      // A step without nodes, such as the setup, serves all waves.
      waves.length === 1 || step.nodes === undefined
        ? step
        : { ...step, title: format(messages.inWave, { number: index + 1, step: step.title }) },
    ),
  );
  // One wave of named machines would only repeat the question.
  const isPlain =
    together !== null &&
    waves.length === 1 &&
    blocked.length === 0 &&
    waves[0]?.machines.length === result.stop.length;
  const hasWaves = waves.length > 0;
  return summaryOf(result, options, {
    subject: [result.cluster],
    isUrgent: true,
    hasOverview: hasWaves && result.now === undefined,
    keyFigures: () => keyFiguresOf(result),
    table: hasWaves && !isPlain ? waveTable(result, language, maxWaves, maxMachines) : undefined,
    wholeTable: hasWaves ? () => waveTable(result, language, Infinity, Infinity) : undefined,
    statements: [
      ...stepStatements(
        'cure-obstacle',
        next.filter(({ when }) => when === 'now'),
      ),
      ...stepStatements(
        'settle',
        next.filter(({ isVital }) => !isVital),
        outcome.status === 'unknown' ? 'vital' : 'detail',
      ),
      ...remarks,
      ...stepStatements('wave', steps, 'detail'),
      ...stepStatements(
        'leftover',
        next.filter(({ isVital, when }) => isVital && when === undefined),
      ),
    ],
    more: hasWaves ? [message(waves.length === 1 ? messages.onlyCommands : messages.commands)] : undefined,
    sections: () => [
      {
        id: 'blocked',
        title: format(messages.blockedTitle),
        table: {
          columns: [leftColumn(format(columnTitles[result.kind])), leftColumn(format(messages.why))],
          rows: blocked.length > 1 ? blocked.map(({ machine, reason }) => [machine, reason]) : [],
        },
      },
    ],
  });
}

function waveTable(
  { waves, kind, totalMs }: MaintenanceResult,
  language: Language,
  rowCount: number,
  nameCount: number,
): Table {
  const format = formatIn(language);
  const timeOf = (ms: number) => render(printDuration(ms), language);
  const namesOf = ({ machines, domain }: Wave, index: number): Value => {
    const names = render(abbreviatedList(machines, nameCount), language);
    const place = domain ? punctuation(language).remark(partName(domain)) : '';
    const narrow = {
      text: format(machineCounts[kind], { count: machines.length }) + place,
      sentence: format(messages.waveHas, { number: index + 1, names }),
    };
    return { text: names + place, ...(machines.length > 1 && { narrow }) };
  };
  // A mark on every wave would tell nothing.
  const isMixed = new Set(waves.map(({ status }) => status)).size > 1;
  const numberOf = ({ status }: Wave, index: number) =>
    isMixed && status !== 'ok' ? { text: `${index + 1} ${statusMarks[status]}`, status } : `${index + 1}`;
  const shown = waves.slice(0, rowCount);
  return {
    columns: [
      leftColumn(format(messages.wave)),
      leftColumn(format(columnTitles[kind])),
      rightColumn(format(messages.takes)),
    ],
    rows: [
      ...shown.map((wave, index) => [numberOf(wave, index), namesOf(wave, index), timeOf(wave.ms)]),
      ...(shown.length < waves.length
        ? [['…', format(messages.moreWaves, { count: waves.length - shown.length }), '']]
        : []),
      ...(waves.length > 1 ? [[format(messages.total), '', timeOf(totalMs)]] : []),
    ],
  };
}

function keyFiguresOf({ waves, blocked, totalMs }: MaintenanceResult): KeyFigure[] {
  const [cpu] = waves.flatMap((wave) => wave.cpu ?? []).sort((a, b) => b.at - a.at);
  const isProved = waves.every(({ status }) => status === 'ok');
  const level = levelOfWaves(waves.map(({ domain }) => domain));
  const rises = cpu && Math.round(cpu.at * 100) > Math.round(cpu.before * 100);
  const figures: (KeyFigure | false | undefined)[] = [
    blocked.length > 0 && {
      id: 'blocked',
      label: message(messages.blocked),
      value: `${blocked.length}`,
      status: 'failed',
      note: abbreviatedList(
        blocked.map(({ machine }) => machine),
        1,
      ),
    },
    waves.length > 0 && {
      id: 'waves',
      label: message(messages.waves),
      value: `${waves.length}`,
      note: level ? message(messages.oneEach, { level }) : undefined,
    },
    waves.length > 0 && {
      id: 'duration',
      label: message(messages.takes),
      value: printDuration(totalMs),
      note: message(messages.withWaits),
    },
    waves.length > 0 &&
      blocked.length === 0 &&
      isProved && {
        id: 'downtime',
        label: message(messages.downtime),
        value: message(messages.none),
        note: message(messages.inWaves),
        status: 'ok',
      },
    rises && {
      id: 'cpu',
      label: message(messages.cpu, { role: roleName(cpu.role) }),
      value: printShare(cpu.at, 'rough'),
      note: message(cpu.isGuess ? messages.estimated : messages.upFrom, {
        before: printShare(cpu.before, 'rough'),
      }),
      status: cpu.at > busyShare ? 'warning' : undefined,
      assumedKeys: cpu.isGuess ? [`observed.${cpu.role}Cpu`] : undefined,
    },
  ];
  return figures.flatMap((figure) => figure || []);
}
