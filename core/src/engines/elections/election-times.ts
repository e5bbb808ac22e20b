/**
 * Finds how long Regions have no leader: from a precomputed table for default settings, otherwise by running the Raft
 * engine. An `ElectionQuestion` with the field `how` describes a failure of stores. One without it describes their restart.
 */

import { type RaftstoreSettings, raftstoreDefaults } from '../raft/tikv/settings';
import { comebackTimes } from './comeback';
import { type ElectionTimes, timesFromSamples } from './distribution';
import { failoverTimes } from './failover';
import { defaultTimes } from './generated/default-times';
import { type ElectionQuestion, type FailoverQuestion, isSilent } from './questions';

/** The default settings of the newest TiKV. An empty version means the newest. */
const defaultSettings = raftstoreDefaults('');

/**
 * Matches the settings that do not affect elections, so the cache key omits them. `storeHeartbeatMs` matters only when
 * a store hangs, and `lossKey` adds it in that case.
 */
const irrelevantSettings = /^log|^(?:maxApplyUnpersisted|maxPeerDownMs|storeHeartbeatMs)$/;

const timesCache = new Map<string, ElectionTimes>();
const maxCacheSize = 64;

/** Returns the times in ms until Regions serve again after stores fail or return. Caches the results. */
export function electionTimes(question: ElectionQuestion): ElectionTimes {
  const key = questionKey(question);
  const cachedTimes = timesCache.get(key);
  if (cachedTimes !== undefined) return cachedTimes;
  const precomputedRow = defaultTimes[key];
  const times =
    precomputedRow === undefined
      ? simulateElections(question)
      : timesFromSamples(precomputedRow.split(' ').map(Number));
  const [oldestKey] = timesCache.keys();
  if (timesCache.size >= maxCacheSize && oldestKey !== undefined) timesCache.delete(oldestKey);
  timesCache.set(key, times);
  return times;
}

/** Returns the key of a question in the cache and in the table. It names only the settings that differ from the defaults. */
export function questionKey(question: ElectionQuestion): string {
  const { settings, voters, survivors } = question;
  const eventKey =
    'how' in question
      ? `${lossKey(question)}, ${question.idleShare ?? 0.5} quiet, ${question.latencyMs ?? 1} ms`
      : `${question.returning ?? 1} return${question.isPowerCut === true ? ' after a power cut' : ''}`;
  const waitsForPings = 'how' in question && isSilent(question.how);
  const changedSettings = (Object.keys(defaultSettings) as (keyof RaftstoreSettings)[])
    .filter((name) => settings[name] !== defaultSettings[name] && !irrelevantSettings.test(name))
    .filter((name) => waitsForPings || !name.startsWith('keepalive'))
    .map((name) => `${name} ${settings[name]}`);
  return [`${survivors} of ${voters} left`, eventKey, ...changedSettings].join(', ');
}

/**
 * Returns the part of the key that says how stores fail. A paused store gets the same key as a store that has gone
 * silent, because the other stores cannot tell the two apart.
 */
function lossKey({ how, hang, settings }: FailoverQuestion): string {
  if (hang === undefined) return how === 'pause' ? 'silence' : how;
  return `${how}, asked at ${hang.requestMs}, slow at ${hang.slowMs}, heard within ${settings.storeHeartbeatMs}`;
}

/** Answers a question by simulating Raft groups, without the table or the cache. */
export function simulateElections(question: ElectionQuestion): ElectionTimes {
  return 'how' in question ? failoverTimes(question) : comebackTimes(question);
}
