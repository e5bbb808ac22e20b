/**
 * Translates an SQL placement policy with the options PRIMARY_REGION, REGIONS and SCHEDULE into drafts of PD's
 * placement rules. A region here is a geographic region. Source: pingcap/tidb, pkg/ddl/placement/bundle.go,
 * NewBundleFromSugarOptions.
 */

import { majority } from '../../../base/facts/majority';
import type { Finding } from '../../../base/findings/finding';
import { nearest } from '../../../base/findings/nearest';
import type { Place } from '../../../base/text/tree/node';
import type { PlacedWord } from '../../cluster/placement';
import type { PolicyConstraint } from './constraint';
import { splitWord, trimWord } from './constraint-list';
import type { DraftRule } from './draft';
import { messages, policyFinding, replaceTextFix } from './messages';
import { defaultPolicyFollowers, schedules } from './options';
import type { PolicySettings, TextOption } from './settings';

export interface TranslatedPolicy {
  readonly drafts: readonly DraftRule[];
  readonly findings: readonly Finding[];
}

/**
 * Returns the draft rules of a policy. Each rule and each count points to the option that it comes from, or else to the
 * policy's name, `policyNameAt`.
 */
export function translateRegionOptions(settings: PolicySettings, policyNameAt: Place): TranslatedPolicy {
  const followers = settings.counts.get('FOLLOWERS');
  const replicas = (followers?.value ?? defaultPolicyFollowers) + 1;
  const countAt = followers?.count.at ?? policyNameAt;
  const primary = trimmedValue(settings.texts.get('PRIMARY_REGION'));
  const regionsOption = settings.texts.get('REGIONS');
  const regionsText = trimmedValue(regionsOption);
  const regions = regionsText === undefined ? [] : splitWord(regionsText, ',');
  const schedule = settings.texts.get('SCHEDULE');
  if (primary === undefined && regions.length === 0) {
    const findings =
      schedule === undefined
        ? []
        : [policyFinding(['useless-schedule', 'warning'], schedule.name.at, messages.scheduleAlone)];
    return {
      drafts: [{ role: 'voter', count: replicas, constraints: [], at: policyNameAt, countAt }],
      findings,
    };
  }
  const errors = [...checkPrimary(primary, regions, settings), ...checkSchedule(schedule)];
  if (primary === undefined || errors.length > 0) return { drafts: [], findings: errors };
  // The default schedule, EVEN, spreads the replicas evenly over the regions.
  const replicasInPrimary = isMajorityInPrimary(schedule)
    ? majority(replicas)
    : Math.ceil(replicas / regions.length);
  const otherRegions = regions.filter(
    (_, index) => index !== regions.findIndex(({ text }) => text === primary.text),
  );
  const primaryConstraints = inRegions([primary]);
  const primaryDraft = { at: primary.at, countAt, constraints: primaryConstraints };
  const otherDraft = { at: otherRegions[0]?.at ?? primary.at, countAt, constraints: inRegions(otherRegions) };
  return {
    drafts: [
      { ...primaryDraft, role: 'leader', count: 1 },
      { ...primaryDraft, role: 'voter', count: replicasInPrimary - 1 },
      { ...otherDraft, role: 'voter', count: replicas - replicasInPrimary },
    ],
    findings: checkMajority(primary, replicasInPrimary, replicas),
  };
}

/** Reports a primary region that holds the majority. If that region fails, the other regions have no quorum. */
function checkMajority(primary: PlacedWord, replicasInPrimary: number, replicas: number): Finding[] {
  if (replicasInPrimary === replicas || replicasInPrimary < majority(replicas)) return [];
  const args = { primary: primary.text, atHome: replicasInPrimary, replicas };
  return [policyFinding(['majority-in-primary', 'information'], primary.at, messages.majority, { args })];
}

/** Returns an option's value without the white space around it. */
function trimmedValue(option: TextOption | undefined): PlacedWord | undefined {
  return option && trimWord(option.literal);
}

function isMajorityInPrimary(schedule: TextOption | undefined): boolean {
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
  const suggestion = nearest(primary.text, names);
  const args = { primary: primary.text, regions: names.join(', ') };
  const fixes = suggestion === undefined ? [] : [replaceTextFix(primary.at, suggestion)];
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
  const suggestion = nearest(text, schedules);
  const at = schedule.literal.at;
  const fixes = suggestion === undefined ? [] : [replaceTextFix(at, suggestion)];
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
