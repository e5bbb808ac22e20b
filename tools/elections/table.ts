/** The questions whose answers ship as a table, because nearly every simulation asks them. */
import { questionKey, simulateElections } from '#core/engines/elections/election-times';
import { hangTimers } from '#core/engines/elections/hang';
import { pdElection } from '#core/engines/elections/pd-leader';
import type { ElectionQuestion } from '#core/engines/elections/questions';
import { raftstoreDefaults } from '#core/engines/raft/tikv/settings';

export const tablePath = 'core/src/engines/elections/generated/default-times.ts';

const losses = ['crash', 'silence', 'power'] as const;

/** The default of `raftstore.inspect-interval` in ms since v8.1, and before. */
const inspections = [100, 500];

/** Voters, those that keep running, and those that return. */
const returns = [
  [3, 1, 1],
  [3, 1, 2],
  [3, 0, 3],
] as const;

/** With TiKV's defaults of a version, and with those of PD. */
export function usualQuestions(version: string): ElectionQuestion[] {
  const settings = raftstoreDefaults(version);
  return [
    ...losses.map((how) => ({ settings, voters: 3, survivors: 2, how })),
    ...inspections.flatMap((inspectMs) =>
      [0, 1].map((idleShare) => ({
        settings,
        voters: 3,
        survivors: 2,
        how: 'hang' as const,
        hang: hangTimers(version, inspectMs),
        idleShare,
      })),
    ),
    ...[3, 4].map((survivors) => ({ settings, voters: 5, survivors, how: 'crash' as const })),
    ...returns.map(([voters, survivors, returning]) => ({ settings, voters, survivors, returning })),
    ...[3, 5].map((members) => pdElection({ tickMs: 500, electionMs: 3000, leaseMs: 0 }, members)),
  ];
}

/** The source of the table, from the Raft engine. */
export function tableSource(version: string): string {
  const rows = usualQuestions(version).map(
    (question) => `  '${questionKey(question)}':\n    '${simulateElections(question).samples.join(' ')}',\n`,
  );
  return [
    '// Written by `npm run elections` from the Raft engine. Do not edit.\n',
    '/** Times in ms without a leader, ascending, by the key of the question. */\n',
    `export const defaultTimes: Readonly<Record<string, string>> = {\n${rows.join('')}};\n`,
  ].join('');
}
