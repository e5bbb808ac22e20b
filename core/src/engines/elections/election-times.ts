/** Finds how long Regions have no leader: from a table for default settings, otherwise by running the Raft engine. */

import { type RaftstoreSettings, raftstoreDefaults } from '../raft/tikv/settings';
import { comebackTimes } from './comeback';
import { type ElectionTimes, timesOf } from './distribution';
import { failoverTimes } from './failover';
import { defaultTimes } from './generated/default-times';
import type { ElectionQuestion, Question } from './questions';

const defaults = raftstoreDefaults('');

/** Matches the settings that do not affect elections. `lossKey` adds the store heartbeat if it matters. */
const unrelated = /^log|^(?:maxApplyUnpersisted|maxPeerDownMs|storeHeartbeatMs)$/;

const known = new Map<string, ElectionTimes>();
const knownMost = 64;

/** Returns the times in ms until Regions serve again after stores fail or return. Caches the results. */
export function electionTimes(question: Question): ElectionTimes {
  const key = keyOf(question);
  const before = known.get(key);
  if (before !== undefined) return before;
  const row = defaultTimes[key];
  const times = row === undefined ? simulateElections(question) : timesOf(row.split(' ').map(Number));
  const [oldest] = known.keys();
  if (known.size >= knownMost && oldest !== undefined) known.delete(oldest);
  known.set(key, times);
  return times;
}

/** Returns the cache key of a question. The key names only the settings that differ from the defaults. */
export function keyOf(question: Question): string {
  const { settings, voters, survivors } = question;
  const event =
    'how' in question
      ? `${lossKey(question)}, ${question.quietShare ?? 0.5} quiet, ${question.latencyMs ?? 1} ms`
      : `${question.returning ?? 1} return${question.isPowerCut === true ? ' after a power cut' : ''}`;
  const changed = (Object.keys(defaults) as (keyof RaftstoreSettings)[])
    .filter((name) => settings[name] !== defaults[name] && !unrelated.test(name))
    .map((name) => `${name} ${settings[name]}`);
  return [`${survivors} of ${voters} left`, event, ...changed].join(', ');
}

function lossKey({ how, hang, settings }: ElectionQuestion): string {
  if (hang === undefined) return how === 'pause' ? 'silence' : how;
  return `${how}, asked at ${hang.requestMs}, slow at ${hang.slowMs}, heard within ${settings.storeHeartbeatMs}`;
}

/** Answers a question by simulating Raft groups, without the table or the cache. */
export function simulateElections(question: Question): ElectionTimes {
  return 'how' in question ? failoverTimes(question) : comebackTimes(question);
}
