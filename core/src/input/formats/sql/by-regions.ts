/**
 * Translates a policy with region options into placement rules. Source: pingcap/tidb, pkg/ddl/placement/bundle.go,
 * NewBundleFromSugarOptions.
 */

import { majority } from '../../../base/facts/majority';
import type { Finding } from '../../../base/findings/finding';
import { nearest } from '../../../base/findings/nearest';
import type { Place } from '../../../base/text/tree/node';
import type { PlacedWord } from '../../cluster/placement';
import type { PolicyConstraint } from './constraint';
import { split } from './constraint-list';
import type { Draft } from './draft';
import { messages, policyFinding, writeFix } from './messages';
import { followersDefault, schedules } from './options';
import type { PolicySettings, TextOption } from './settings';

export interface Translated {
  readonly drafts: readonly Draft[];
  readonly findings: readonly Finding[];
}

/** Returns the draft rules of a policy. `head` is the place of the policy's name. */
export function byRegions(settings: PolicySettings, head: Place): Translated {
  const followers = settings.counts.get('FOLLOWERS');
  const replicas = (followers?.value ?? followersDefault) + 1;
  const countAt = followers?.count.at ?? head;
  const primary = trimmed(settings.texts.get('PRIMARY_REGION'));
  const regionsOption = settings.texts.get('REGIONS');
  const written = trimmed(regionsOption);
  const regions = written === undefined ? [] : split(written, ',');
  const schedule = settings.texts.get('SCHEDULE');
  if (primary === undefined && regions.length === 0) {
    const findings =
      schedule === undefined
        ? []
        : [policyFinding(['useless-schedule', 'warning'], schedule.name.at, messages.scheduleAlone)];
    return { drafts: [{ role: 'voter', count: replicas, constraints: [], at: head, countAt }], findings };
  }
  const wrong = [...checkPrimary(primary, regions, settings), ...checkSchedule(schedule)];
  if (primary === undefined || wrong.length > 0) return { drafts: [], findings: wrong };
  const atHome = isMajority(schedule) ? majority(replicas) : Math.ceil(replicas / regions.length);
  const others = regions.filter((_, at) => at !== regions.findIndex(({ text }) => text === primary.text));
  const home = inRegions([primary]);
  const draft = { at: primary.at, countAt, constraints: home };
  const away = { at: others[0]?.at ?? primary.at, countAt, constraints: inRegions(others) };
  return {
    drafts: [
      { ...draft, role: 'leader', count: 1 },
      { ...draft, role: 'voter', count: atHome - 1 },
      { ...away, role: 'voter', count: replicas - atHome },
    ],
    findings: checkMajority(primary, atHome, replicas),
  };
}

/** Reports a primary region that holds the majority. If that region fails, the other regions have no quorum. */
function checkMajority(primary: PlacedWord, atHome: number, replicas: number): Finding[] {
  if (atHome === replicas || atHome < majority(replicas)) return [];
  const args = { primary: primary.text, atHome, replicas };
  return [policyFinding(['majority-in-primary', 'information'], primary.at, messages.majority, { args })];
}

function trimmed(option: TextOption | undefined): PlacedWord | undefined {
  return option && split(option.literal, '\n')[0];
}

function isMajority(schedule: TextOption | undefined): boolean {
  return schedule?.literal.text.toLowerCase() === 'majority_in_primary';
}

function checkPrimary(
  primary: PlacedWord | undefined,
  regions: readonly PlacedWord[],
  { texts }: PolicySettings,
): Finding[] {
  const names = regions.map(({ text }) => text);
  const option = texts.get('REGIONS') ?? texts.get('PRIMARY_REGION');
  if (primary === undefined || regions.length === 0) {
    if (option === undefined) return [];
    const template = primary === undefined ? messages.primaryMissing : messages.regionsMissing;
    const args = { primary: primary?.text ?? '' };
    return [policyFinding(['primary-not-in-regions', 'error'], option.name.at, template, { args })];
  }
  if (names.includes(primary.text)) return [];
  const near = nearest(primary.text, names);
  const args = { primary: primary.text, regions: names.join(', ') };
  const fixes = near === undefined ? [] : [writeFix(primary.at, near)];
  return [
    policyFinding(['primary-not-in-regions', 'error'], primary.at, messages.primaryNotInRegions, {
      args,
      fixes,
    }),
  ];
}

function checkSchedule(schedule: TextOption | undefined): Finding[] {
  if (schedule === undefined) return [];
  const { text } = schedule.literal;
  if (schedules.some((known) => known === text.toUpperCase())) return [];
  const near = nearest(text, schedules);
  const at = schedule.literal.at;
  const fixes = near === undefined ? [] : [writeFix(at, near)];
  return [policyFinding(['bad-schedule', 'error'], at, messages.schedule, { args: { text }, fixes })];
}

/** Returns the constraint for a list of regions. An empty list gives no constraint, so the replicas may be anywhere. */
function inRegions(regions: readonly PlacedWord[]): PolicyConstraint[] {
  const [first] = regions;
  if (first === undefined) return [];
  return [
    {
      text: `+region=${regions.map(({ text }) => text).join(',')}`,
      constraint: { key: 'region', op: 'in', values: regions.map(({ text }) => text) },
      places: { at: first.at, key: first.at, values: regions.map(({ at }) => at) },
    },
  ];
}
